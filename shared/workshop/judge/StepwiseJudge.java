package workshop.judge;

import bench.check.DecisiveRun;
import bench.check.NodeCheck;
import bench.check.Reports;
import bench.check.SeedPlan;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation;
import bench.explain.Investigation.Found;
import bench.explain.Obstacles;
import bench.explain.graph.EventGraph;
import bench.regression.TestFile;
import bench.report.Excerpt;
import bench.report.html.HtmlReport;
import bench.report.html.ReportedRun;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import tools.score.Cost;
import workshop.exercise.Exercise;

/**
 * Judges one submission in this JVM, in {@linkplain Step steps}, and stops at the first failure. Warnings count as
 * failures. To judge code that may damage the JVM, use a {@link WarmJudge}.
 */
public final class StepwiseJudge {
    private static final String NO_EXPLANATION = "No explanation: ";

    private final Consumer<JudgeEvent> progress;
    private final Target target;
    private final Map<RunPlan, List<Outcome>> outcomes = new LinkedHashMap<>();
    private Candidate candidate;
    private NodeCheck check;
    private Optional<FailedRun> failedRun = Optional.empty();
    private Optional<ShownRun> shownRun = Optional.empty();
    private Optional<Found> explained = Optional.empty();
    private boolean mayHaveDamagedJvm;

    /** The run that a report shows: the one that failed, or else the first official run. */
    private record ShownRun(RunPlan plan, Outcome outcome) {}

    private record FailedRun(Step step, RunPlan plan, Outcome outcome) {}

    /** @param progress called from any thread */
    public StepwiseJudge(Submission submission, Consumer<JudgeEvent> progress) {
        this(new JavaCandidate(submission), progress);
    }

    StepwiseJudge(Candidate candidate, Consumer<JudgeEvent> progress) {
        this.candidate = candidate;
        this.progress = progress;
        this.target = candidate.target();
    }

    /** Judges {@code file} as a solution of {@code exercise}. */
    public static Judgement judge(Exercise exercise, Path file) {
        try {
            return new StepwiseJudge(Submission.of(exercise, NodeSource.read(file)), _ -> {}).judge();
        } catch (SourceProblem e) {
            return new Judgement.NotRunnable(e.getMessage());
        }
    }

    /** Call this once. */
    public Judgement judge() {
        List<RunPlan> plans = candidate.plans();
        progress.accept(new JudgeEvent.Progressed(Step.COMPILE, 0, 1));
        try {
            candidate = candidate.chooseBackend();
            candidate
                    .ownThreads()
                    .ifPresent(threads -> progress.accept(new JudgeEvent.RunsAsProcesses(threads.note())));
            check = candidate.build();
        } catch (SourceProblem e) {
            return new Judgement.NotRunnable(e.getMessage());
        }
        failedRun = runVaried(Step.SMALL_RUN, candidate.smallRuns())
                .or(() -> runStep(Step.OFFICIAL_RUN, plans))
                .or(() -> runStep(Step.MORE_SEEDS, plans))
                .or(() -> runVaried(Step.MORE_SEEDS, candidate.stressRuns()));
        return failedRun.map(this::failed).orElseGet(() -> passedOrInconclusive(plans));
    }

    /** Whether the node may have left a thread running or the heap full. */
    boolean mayHaveDamagedJvm() {
        return mayHaveDamagedJvm || candidate.mayHaveDamagedJvm();
    }

    /** The run that {@link #judge} found to fail, if there is one. */
    Optional<Failure> failure() {
        return failedRun.map(run -> new Failure(run.plan().trial(), run.outcome()));
    }

    private Optional<FailedRun> runVaried(Step step, List<VariedRuns> groups) {
        Runnable afterEachRun = begin(
                step, groups.stream().mapToInt(runs -> runs.seeds().size()).sum());
        for (VariedRuns runs : groups) {
            for (Outcome outcome : runs.run(nextCheck(), seedPlan(runs.seeds()), afterEachRun)
                    .runs()
                    .getFirst()) {
                if (!outcome.anomalies().isEmpty()) {
                    return Optional.of(fail(step, RunPlan.of(runs, outcome.seed()), outcome));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<FailedRun> runStep(Step step, List<RunPlan> plans) {
        Runnable afterEachRun = begin(
                step,
                plans.stream()
                        .mapToInt(plan -> candidate.seeds(step, plan).size())
                        .sum());
        for (RunPlan plan : plans) {
            for (Outcome outcome : run(plan, candidate.seeds(step, plan), afterEachRun)) {
                if (!outcome.anomalies().isEmpty()) {
                    return Optional.of(fail(step, plan, outcome));
                }
                if (shownRun.isEmpty()) {
                    shownRun = Optional.of(new ShownRun(plan, outcome));
                }
                outcomes.computeIfAbsent(plan, _ -> new ArrayList<>()).add(outcome.withoutHistory());
            }
        }
        return Optional.empty();
    }

    /** Reports that a step has begun, unless it has no runs. Returns what to call after each run. */
    private Runnable begin(Step step, int runs) {
        if (runs > 0) {
            progress.accept(new JudgeEvent.Progressed(step, 0, runs));
        }
        var runsDone = new AtomicInteger();
        return () -> progress.accept(new JudgeEvent.Progressed(step, runsDone.incrementAndGet(), runs));
    }

    private FailedRun fail(Step step, RunPlan plan, Outcome outcome) {
        mayHaveDamagedJvm |= outcome.hasNodeFailure();
        shownRun = Optional.of(new ShownRun(plan, outcome));
        return new FailedRun(step, plan, outcome);
    }

    private List<Outcome> run(RunPlan plan, List<Long> seeds, Runnable afterEachRun) {
        if (seeds.isEmpty()) {
            return List.of();
        }
        return nextCheck()
                .with(List.of(plan.trial()))
                .run(seedPlan(seeds), afterEachRun)
                .runs()
                .getFirst();
    }

    /**
     * Only the first small run and the first official run are made twice, to check that the node is deterministic.
     * Two runs of a few operations often agree by luck.
     */
    private NodeCheck nextCheck() {
        return shownRun.isEmpty() ? check : check.withoutFirstSeedChecks();
    }

    private SeedPlan seedPlan(List<Long> seeds) {
        boolean isSimulated = check.simulated().isPresent();
        return new SeedPlan(
                seeds, true, isSimulated ? SeedPlan.Histories.OF_FAILURES : SeedPlan.Histories.OF_DECISIVE_RUNS);
    }

    private Judgement failed(FailedRun run) {
        List<Judgement.Problem> problems = run.outcome().anomalies().stream()
                .map(anomaly -> new Judgement.Problem(anomaly.type(), anomaly.count(), Excerpt.shown(anomaly.text())))
                .toList();
        String description = run.plan().describe() + ", seed " + run.outcome().seed();
        return new Judgement.Failed(run.step(), description, problems, replay(run), log(run.outcome()));
    }

    private Judgement passedOrInconclusive(List<RunPlan> plans) {
        var descriptions = new ArrayList<String>();
        for (RunPlan plan : plans) {
            List<Outcome> seeds = outcomes.get(plan);
            List<Outcome> conclusive = seeds.stream()
                    .filter(outcome -> outcome.verdict() == Verdict.PASS)
                    .toList();
            if (conclusive.isEmpty()) {
                Outcome official = seeds.getFirst();
                return new Judgement.Inconclusive(official.opinion().vacuous(), log(official));
            }
            descriptions.add(describe(plan, conclusive, seeds.size() - conclusive.size()));
        }
        List<Outcome> measured = outcomes.get(plans.getFirst()).subList(0, Figure.SEEDS);
        return new Judgement.Passed(descriptions, Figure.of(Cost.of(measured)), log(measured.getFirst()));
    }

    private static String describe(RunPlan plan, List<Outcome> conclusive, int inconclusive) {
        long operations = conclusive.stream()
                .mapToLong(outcome -> outcome.stats().invocations())
                .sum();
        String text = String.format(
                Locale.ROOT, "%s: %d seeds, %,d operations", plan.describe(), conclusive.size(), operations);
        return inconclusive == 0 ? text : text + " (and " + inconclusive + " inconclusive)";
    }

    private static List<String> log(Outcome outcome) {
        return outcome.log().stream()
                .flatMap(entry -> Excerpt.shown(entry).lines())
                .toList();
    }

    private String replay(FailedRun run) {
        return replay(run.plan(), run.outcome().seed());
    }

    private String replay(RunPlan plan, long seed) {
        var words = new ArrayList<>(List.of("--strict"));
        words.addAll(plan.options());
        words.addAll(List.of("--seed", Long.toString(seed)));
        return Repository.launcher() + " check " + candidate.words() + " "
                + String.join(" ", words.stream().map(Shell::quoted).toList());
    }

    /**
     * Shrinks the run that {@link #judge} found to fail, and explains it. Paragraphs are not wrapped.
     *
     * @throws java.util.NoSuchElementException if no run failed
     */
    public List<String> explain() {
        FailedRun run = failedRun.orElseThrow();
        Outcome outcome = run.outcome();
        Optional<String> obstacle = Obstacles.of(outcome);
        if (obstacle.isPresent()) {
            return List.of(NO_EXPLANATION + obstacle.get() + ".");
        }
        try {
            Found found = check.investigator(() -> {})
                    .investigate(target.name(), new Failure(run.plan().trial(), outcome), replay(run))
                    .orElseThrow();
            explained = Optional.of(found);
            return ExplanationText.unwrapped(found.explanation());
        } catch (Investigation.Unrepeatable e) {
            Nodes nodes = check.simulated().orElseThrow().nodes();
            return List.of(NO_EXPLANATION
                    + Simulation.notDeterministic("outcomes", nodes).text() + ".");
        } catch (SourceProblem e) {
            return List.of(NO_EXPLANATION + e.getMessage());
        }
    }

    /** Returns the log of the run that {@link #explain} has explained, if it has. */
    Optional<List<String>> explainedLog() {
        return explained.map(found -> TimedLog.of(EventGraph.of(found.outcome().history(), found.trace())));
    }

    /** Writes the HTML report of the verdict, with the explanation if {@link #explain} has found one. */
    JudgeEvent writeReport(Path file) {
        if (shownRun.isEmpty()) {
            return new JudgeEvent.NotWritten("The node has not run.");
        }
        try {
            ReportedRun run = reportedRun(shownRun.get());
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
        if (failedRun.isEmpty()) {
            return new JudgeEvent.NotWritten("No run has failed.");
        }
        if (candidate.ownThreads().isPresent()) {
            return new JudgeEvent.NotWritten(candidate.ownThreads().get().refusalOf("A saved test"));
        }
        FailedRun run = failedRun.get();
        var original = new Failure(run.plan().trial(), run.outcome());
        Nodes nodes = check.simulated().orElseThrow().nodes();
        try {
            return new TestFile(file)
                    .save(target.file(), nodes, original, explained.map(Found::failure))
                    .<JudgeEvent>map(obstacle -> new JudgeEvent.NotWritten(sentence(obstacle + ".")))
                    .orElseGet(JudgeEvent.TestSaved::new);
        } catch (UserError e) {
            return new JudgeEvent.NotWritten(sentence(e.getMessage()));
        }
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private ReportedRun reportedRun(ShownRun run) throws SourceProblem {
        String replay = replay(run.plan(), run.outcome().seed());
        if (check.simulated().isEmpty()) {
            Explanation explanation = explained.map(Found::explanation).orElse(null);
            return Reports.ofRecorded(target.name(), run.outcome(), explanation, replay);
        }
        NodeCheck.Simulated node = check.simulated().get();
        return explained.isPresent()
                ? Reports.ofExplained(node, explained.get())
                : Reports.ofSimulated(
                        target.name(), node, new DecisiveRun(run.plan().trial(), run.outcome()), replay);
    }
}
