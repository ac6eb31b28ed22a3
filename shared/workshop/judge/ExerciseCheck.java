package workshop.judge;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Explanations;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.ProcessRunner;
import bench.check.Run;
import bench.check.StopRule;
import bench.check.Subject;
import bench.check.Target;
import bench.checker.Symptom;
import bench.explain.ExplanationText;
import bench.explain.Investigation.Found;
import bench.explain.Obstacles;
import bench.explain.graph.EventGraph;
import bench.launch.Executable;
import bench.plan.Mode;
import bench.plan.SeedChoice;
import bench.regression.TestFile;
import bench.report.RunOrigin;
import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.report.html.Reports;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import workshop.exercise.Exercise;
import workshop.sandbox.ClassFileAudit;
import workshop.sandbox.GradingWarning;

/**
 * Judges one version of an exercise in this JVM, and keeps the result for an explanation, a report or a test. To judge
 * code that may damage the JVM, use a {@link WarmJudge}.
 */
public final class ExerciseCheck {
    private static final int FORBIDDEN_USES_SHOWN = 5;

    private final Consumer<JudgeEvent> listener;
    private Optional<CheckResult> result = Optional.empty();
    private Optional<OwnThreads> threads = Optional.empty();
    private boolean mayHaveDamagedJvm;

    /** @param listener is called from any thread */
    public ExerciseCheck(Consumer<JudgeEvent> listener) {
        this.listener = listener;
    }

    /** Judges {@code file} as a solution of {@code exercise}. */
    public static Judgement judge(Exercise exercise, Path file) {
        try {
            return new ExerciseCheck(_ -> {}).judge(Submission.of(exercise, NodeSource.read(file)));
        } catch (SourceProblem e) {
            return new Judgement.NotRunnable(e.getMessage());
        }
    }

    /** Judges a Java node: in the simulator, or as processes if it has threads of its own. */
    public Judgement judge(Submission submission) {
        return judge(submission, Optional.empty());
    }

    /**
     * Begins with the run that an earlier version failed. That is one of the exercise's own runs, so the verdict is the
     * same, but a bug that is still there shows at once.
     */
    Judgement judge(Submission submission, Optional<FailedSeed> lastFailure) {
        NodeSource source = submission.source();
        var target =
                new Target(String.valueOf(source.file().getFileName()), source.file(), Stage.find(submission.stage()));
        listener.accept(new JudgeEvent.Progressed(Step.COMPILE, 0, 1));
        try {
            threads = OwnThreads.in(source);
            List<String> forbidden = submission.isHandedIn()
                    ? ClassFileAudit.forbiddenUses(source, target.trials(submission.options()))
                    : List.of();
            if (!forbidden.isEmpty()) {
                String uses = forbidden.stream().limit(FORBIDDEN_USES_SHOWN).collect(Collectors.joining(", "));
                return new Judgement.Aborted(uses, Judgement.Aborted.Cause.FORBIDDEN_USE);
            }
            warnIfAssigned(target, submission);
            threads.ifPresent(found -> listener.accept(new JudgeEvent.RunsAsProcesses(found.note())));
            Subject built = threads.isPresent() ? buildExecutable(target, submission) : load(target, source);
            Subject subject = built.withJBangNote(source, false);
            Plan plan = Plan.of(request(subject, target.words(), submission.options())
                    .with(new SeedChoice.From(submission.firstSeed()))
                    .within(submission.limits()));
            return lastFailure
                    .filter(_ -> threads.isEmpty())
                    .flatMap(last -> recheck(plan, last))
                    .orElseGet(() -> run(plan));
        } catch (SourceProblem e) {
            return new Judgement.NotRunnable(e.getMessage());
        } catch (IOException e) {
            return new Judgement.Aborted("The node's executable cannot be written: " + UserError.reason(e));
        }
    }

    private void warnIfAssigned(Target target, Submission submission) throws SourceProblem {
        if (submission.assignedIn().isEmpty()) {
            return;
        }
        Path workspace = Path.of(submission.assignedIn().get());
        List<String> warning =
                GradingWarning.about(submission.source(), target.trials(submission.options()), workspace);
        if (!warning.isEmpty()) {
            listener.accept(new JudgeEvent.WouldGetNoMark(warning));
        }
    }

    private Subject load(Target target, NodeSource source) throws SourceProblem {
        mayHaveDamagedJvm = true; // Loading runs the node's constructor, which may never return.
        Subject subject = Subject.simulated(target, source);
        mayHaveDamagedJvm = !subject.simulator().orElseThrow().nodes().hazards().isEmpty();
        return subject;
    }

    private static Subject buildExecutable(Target target, Submission submission) throws SourceProblem, IOException {
        // A sandbox has little room, so each of a learner's executables replaces the one before.
        Path file = submission.isHandedIn() ? target.file().resolveSibling("HandedIn.java") : target.file();
        List<String> command = Executable.command(
                submission.source(), Target.executableOf(file).toAbsolutePath());
        List<String> hazards = submission.source().hazardsAsProcess();
        List<Trial> trials = target.trials(submission.options());
        return new Subject(target, ProcessRunner.of(command, hazards, Optional::empty, trials));
    }

    /**
     * Strictness changes a verdict only if an assignment asks for another workload than the task. Otherwise it saves
     * the rest of a run that has broken a step rule.
     *
     * @param arguments name the node to {@code check}, and are quoted for a shell
     */
    static CheckRequest request(Subject subject, String arguments, List<String> options) {
        String replayed = subject.target().hasTask(options) ? arguments : arguments + " --strict";
        return CheckRequest.of(subject.replayedBy(run -> run.command(replayed)), options)
                .strict()
                .with(Mode.EXERCISE)
                .until(StopRule.When.RUN_FAILS);
    }

    /** Returns the verdict if the seed fails again. Otherwise the whole check decides, so only a pass is announced. */
    private Optional<Judgement> recheck(Plan plan, FailedSeed last) {
        listener.accept(new JudgeEvent.Progressed(Step.LAST_FAILURE, 0, 1));
        Plan single = plan.only(last.phase(), last.seed(), last.hasFlawedSource());
        if (single.batches().isEmpty()) {
            return Optional.empty();
        }
        CheckResult again = run(single, Monitor.silent());
        if (again.firstFailure().isPresent()) {
            result = Optional.of(again);
            return Optional.of(Judgements.of(again));
        }
        CheckResult replayed = again.runs().anyMatch(Run::isMain) ? again : replay(single, last.seed());
        if (replayed.verdict() == Verdict.PASS) {
            listener.accept(new JudgeEvent.Rechecked("The run that failed last time passes now."));
        }
        return Optional.empty();
    }

    /** A check ignores what a small run cannot prove, but a run that shows any of that has not passed. */
    private CheckResult replay(Plan single, long seed) {
        List<Trial> trials = single.batches().stream()
                .map(batch -> batch.series().trial(seed).strict())
                .toList();
        return run(
                Plan.of(CheckRequest.exactly(single.request().subject(), trials, SeedChoice.only(seed))),
                Monitor.silent());
    }

    Judgement run(Plan plan) {
        var monitor = new Monitor(progress -> listener.accept(
                new JudgeEvent.Progressed(Step.of(progress.phase()), (int) progress.done(), (int) progress.total())));
        CheckResult checked = run(plan, monitor);
        if (checked.isInterrupted()) {
            return new Judgement.Aborted("The judge was interrupted.");
        }
        result = Optional.of(checked);
        return Judgements.of(checked);
    }

    /** A broken invariant or a full disk ends its run cleanly, so the JVM can be used again. */
    private CheckResult run(Plan plan, Monitor monitor) {
        CheckResult checked = Checks.run(plan, monitor);
        mayHaveDamagedJvm |= checked.outcomes()
                .filter(outcome -> outcome.verdict() == Verdict.FAIL) // Load can turn a node's failure into a note.
                .filter(Outcome::hasNodeFailure)
                .map(Outcome::gravest)
                .anyMatch(failure -> !failure.breaksInvariant() && !failure.has(Symptom.FullDisk.class));
        return checked;
    }

    /** Whether the node may have left a thread running or the heap full. */
    boolean mayHaveDamagedJvm() {
        return mayHaveDamagedJvm;
    }

    Optional<Run> failure() {
        return result.flatMap(CheckResult::firstFailure);
    }

    /** Shrinks and explains the failure. Call this only after one. */
    public JudgeEvent.Explained explain() {
        Outcome failed = failure().orElseThrow().outcome();
        if (failed.failsFor(Obstacles.MISSED_LIMIT)) {
            return new JudgeEvent.Explained(MessageTable.of(failed.stats()), Optional.empty());
        }
        try {
            result = Optional.of(Explanations.of(result.orElseThrow(), Monitor.silent()));
        } catch (SourceProblem e) {
            return unexplained(e.getMessage());
        }
        if (result.get().explanation().isEmpty()) {
            String advice = failure().orElseThrow().outcome().anomalies().stream()
                    .filter(anomaly -> anomaly.type().equals(Simulation.NOT_DETERMINISTIC))
                    .map(anomaly -> " " + sentence(anomaly.text()) + ".")
                    .collect(Collectors.joining());
            return unexplained(result.get().obstacle().orElseThrow() + "." + advice);
        }
        Found found = result.get().explanation().get();
        List<String> log = TimedLog.of(EventGraph.of(found.outcome().history(), found.trace()));
        boolean isSimulated = result.get().request().subject().simulator().isPresent();
        return new JudgeEvent.Explained(
                ExplanationText.unwrapped(found.explanation(), RunOrigin.afterSeed(result.get())),
                Optional.of(log),
                isSimulated);
    }

    private static JudgeEvent.Explained unexplained(String reason) {
        return new JudgeEvent.Explained(List.of("No explanation: " + reason), Optional.empty());
    }

    /** Writes the HTML report of the verdict, with the explanation if {@link #explain} has found one. */
    JudgeEvent writeReport(Path file) {
        if (result.isEmpty()) {
            return new JudgeEvent.NotWritten("The node has not run.");
        }
        try {
            ReportedRun run = Reports.of(result.get());
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (OutputStream out = Files.newOutputStream(file)) {
                HtmlReport.write(run, out);
            }
            return new JudgeEvent.ReportWritten(
                    file.toAbsolutePath().normalize().toString());
        } catch (SourceProblem e) {
            return new JudgeEvent.NotWritten(e.getMessage());
        } catch (IOException e) {
            return new JudgeEvent.NotWritten(file + " cannot be written: " + UserError.reason(e));
        }
    }

    /** Saves the failure of a simulated node as a JUnit test, shrunk if {@link #explain} has done that. */
    JudgeEvent saveTest(Path file) {
        if (failure().isEmpty()) {
            return new JudgeEvent.NotWritten("No run has failed.");
        }
        if (threads.isPresent()) {
            return new JudgeEvent.NotWritten(threads.get().refusalOf("A saved test"));
        }
        try {
            return new TestFile(file)
                    .save(result.orElseThrow())
                    .<JudgeEvent>map(obstacle -> new JudgeEvent.NotWritten(sentence(obstacle + ".")))
                    .orElseGet(JudgeEvent.TestSaved::new);
        } catch (UserError e) {
            return new JudgeEvent.NotWritten(sentence(e.getMessage()));
        }
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
