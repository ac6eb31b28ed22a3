package workshop.judge;

import bench.check.Plan;
import bench.check.ProcessRunner;
import bench.check.Program;
import bench.check.Subject;
import bench.check.Target;
import bench.source.SourceProblem;
import bench.store.ResultsFolder;
import bench.store.Store;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import workshop.exercise.Exercise;

/**
 * Builds and judges one version of a {@link Project} at a time, on a thread of its own. A version starts only after the
 * processes of the previous one are gone, so the build can overwrite the program.
 */
public final class ProgramJudge implements AutoCloseable {
    /** Checks that a program can be run, and returns the command that starts it. */
    @FunctionalInterface
    public interface Launcher {
        List<String> command(Path program) throws SourceProblem;
    }

    private final Launcher launcher;
    private final Store store;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("program-judge").factory());
    private Future<?> running = CompletableFuture.completedFuture(null);

    private volatile Optional<ResultsFolder> latestResults = Optional.empty();

    /** The judge of those results, once it has a verdict. Used on {@link #thread} only. */
    private Optional<ExerciseCheck> finished = Optional.empty();

    /** @param store gets the logs and histories of the newest version; this judge deletes its earlier ones */
    public ProgramJudge(Launcher launcher, Store store) {
        this.launcher = launcher;
        this.store = store;
    }

    /**
     * Cancels the previous submission, and judges this one.
     *
     * @param listener is called from any thread; after a cancellation it may still hear of an aborted run
     */
    public void submit(Exercise exercise, Project project, Consumer<JudgeEvent> listener) {
        running.cancel(true);
        running = thread.submit(() -> {
            try {
                finished = Optional.empty();
                listener.accept(new JudgeEvent.Progressed(Step.COMPILE, 0, 1));
                judge(build(exercise, project), listener);
            } catch (SourceProblem | UserError e) {
                listener.accept(new JudgeEvent.Judged(new Judgement.NotRunnable(e.getMessage())));
            } catch (IOException e) {
                listener.accept(aborted("The results cannot be kept: " + UserError.reason(e)));
            } catch (RuntimeException | OutOfMemoryError e) {
                listener.accept(aborted("The judge stopped: " + e));
            }
            listener.accept(new JudgeEvent.Finished());
        });
    }

    private Plan build(Exercise exercise, Project project) throws SourceProblem {
        if (project.buildCommand().isPresent()) {
            Build.run(project.buildCommand().get(), Path.of(""));
        }
        Program program = project.program();
        var command = new ArrayList<>(launcher.command(program.path()));
        command.addAll(program.arguments());
        var target = new Target(exercise.stage().id(), program.path(), Optional.of(exercise.stage()));
        var runner = ProcessRunner.of(command, List.of(), () -> latestResults, target.trials(exercise.options()));
        return Plan.of(ExerciseCheck.request(
                new Subject(target, runner), target.words() + " " + program.asOptions(), exercise.options()));
    }

    private void judge(Plan plan, Consumer<JudgeEvent> listener) throws IOException {
        latestResults.ifPresent(ResultsFolder::delete);
        var results = new ResultsFolder(store, plan.request().trials());
        latestResults = Optional.of(results);
        var judge = new ExerciseCheck(listener);
        Judgement judgement = judge.run(plan);
        finished = Optional.of(judge);
        judge.failure().ifPresent(run -> results.promote(run.trial(), run.seed()));
        Path latest = results.markAsLatest();
        listener.accept(new JudgeEvent.Judged(judgement));
        if (judgement instanceof Judgement.Failed) {
            JudgeEvent.Explained explained = judge.explain();
            var lines = new ArrayList<>(explained.lines());
            lines.add("");
            lines.add(results.problem()
                    .map(problem -> "The logs of this run were not written completely: " + UserError.reason(problem))
                    .orElse("The logs and the history of this run are in " + latest + "."));
            lines.add("A replay of processes is not exact, so it may pass.");
            listener.accept(new JudgeEvent.Explained(lines, explained.log()));
        }
    }

    /** Adds the HTML report to the results of the latest submission, once that has been judged. */
    public void writeReport(Consumer<JudgeEvent> listener) {
        thread.execute(() -> listener.accept(finished.map(judge ->
                        judge.writeReport(latestResults.orElseThrow().path().resolve("report.html")))
                .orElse(new JudgeEvent.NotWritten("No run has finished."))));
    }

    private static JudgeEvent aborted(String message) {
        return new JudgeEvent.Judged(new Judgement.Aborted(message));
    }

    /** Cancels the current submission, and waits until its processes are gone. */
    @Override
    public void close() {
        running.cancel(true);
        thread.close();
    }
}
