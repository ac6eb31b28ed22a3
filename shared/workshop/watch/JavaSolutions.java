package workshop.watch;

import bench.source.Fingerprint;
import bench.source.NodeSource;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import workshop.Status;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;
import workshop.judge.Submission;
import workshop.judge.WarmJudge;

/** The Java files of a workspace, one per exercise. */
public final class JavaSolutions implements Solutions {
    private final Workspace workspace;
    private final WarmJudge judge;
    private final Map<Exercise, SaveWatcher> otherWatchers = new LinkedHashMap<>();
    private final PlayProcess play = new PlayProcess();
    private SaveWatcher watcher;
    private Optional<Submission> latest = Optional.empty();

    public JavaSolutions(Workspace workspace, WarmJudge judge) {
        this.workspace = workspace;
        this.judge = judge;
    }

    @Override
    public Path file(Exercise exercise) {
        return workspace.file(exercise);
    }

    @Override
    public String instruction(Exercise exercise) {
        return "Edit " + file(exercise) + ". Every save is judged.";
    }

    @Override
    public void watch(Exercise exercise) {
        watcher = new SaveWatcher(file(exercise));
        for (Exercise other : workspace.catalog().all()) {
            otherWatchers.put(other, new SaveWatcher(file(other)));
        }
        otherWatchers.remove(exercise);
    }

    @Override
    public List<Exercise> pollOthers() {
        var saved = new ArrayList<Exercise>();
        otherWatchers.forEach((other, otherWatcher) -> {
            boolean hasChanged = otherWatcher.poll();
            if (hasChanged && Files.exists(file(other))) {
                saved.add(other);
            }
        });
        return saved;
    }

    @Override
    public boolean poll() {
        return watcher.poll();
    }

    @Override
    public String submit(Exercise exercise, Consumer<JudgeEvent> listener) {
        try {
            NodeSource source = workspace.read(exercise);
            watcher.follow(source);
            Submission submission = Submission.of(exercise, source);
            boolean hasAssignment = workspace.catalog().assignment().isPresent();
            latest = Optional.of(hasAssignment ? submission.assignedIn(workspace.folder()) : submission);
            judge.submit(latest.get(), true, listener);
            return Fingerprint.of(source);
        } catch (IOException e) {
            judge.cancel();
            latest = Optional.empty();
            boolean isMissing = workspace.status(exercise) == Status.MISSING;
            String remedy = isMissing ? "\nTo get the starter back, run: " + workspace.launcher() + " start" : "";
            listener.accept(new JudgeEvent.Judged(new Judgement.NotRunnable(UserError.reason(e) + remedy)));
            return "";
        }
    }

    /** The report goes in {@code store}, which the workspace's {@code .gitignore} lists. */
    @Override
    public void writeReport(Exercise exercise, Consumer<JudgeEvent> listener) {
        Path file = workspace.folder().resolve("store").resolve("report-" + exercise.id() + ".html");
        latest.ifPresentOrElse(
                submission -> judge.writeReport(submission, file, listener),
                () -> listener.accept(new JudgeEvent.NotWritten("The node has not run.")));
    }

    @Override
    public void play(Exercise exercise, Consumer<String> listener) {
        play.show(exercise.stage().id(), file(exercise)).thenAccept(listener);
    }

    @Override
    public void saveTest(Path file, Consumer<JudgeEvent> listener) {
        judge.saveTest(latest.orElseThrow(), file, listener);
    }
}
