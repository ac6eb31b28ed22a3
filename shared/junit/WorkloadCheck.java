package junit;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Explanations;
import bench.check.Monitor;
import bench.check.Run;
import bench.check.Subject;
import bench.check.Target;
import bench.checker.linearizable.StateMachine;
import bench.plan.Mode;
import bench.plan.SeedChoice;
import bench.plan.StressRuns;
import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Stage;
import bench.run.StageWorkload;
import bench.run.Stress;
import bench.run.StressStyle;
import bench.run.Trial;
import bench.source.CompiledNode;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import bench.workload.MachineWorkload;
import bench.workload.Turn;
import bench.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import node.Node;
import sim.runtime.NodeOutput;

/**
 * Judges a node from a test, as {@code ./jbang check} does: clients run a workload under random faults, and a checker
 * reads their history. A failing run is shrunk and explained, and gets an HTML report.
 *
 * {@snippet :
 * WorkloadCheck.of(BroadcastNode.class, Workloads.named("broadcast"))
 *         .options("--node-count 5 --rate 10 --time-limit 20 --nemesis partition")
 *         .assertPasses();
 * }
 *
 * <p>A check is immutable. Each method that configures it returns a new one.
 */
public final class WorkloadCheck {
    static {
        // Shrinking makes hundreds of runs, so what a node prints goes to its log. Other output passes through.
        System.setOut(NodeOutput.stdoutOver(System.out));
        System.setErr(NodeOutput.stderrOver(System.err));
    }

    private static final Duration DEFAULT_FAULT_PACE = Duration.ofSeconds(1);
    private static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

    private final NodeSource source;
    private final Runs runs;
    private final SeedChoice seeds;

    /** The parts of a {@link CheckRequest} that say which runs to make. */
    private record Runs(Target target, List<Trial> trials, List<String> options, Mode mode) {}

    private WorkloadCheck(NodeSource source, Runs runs, SeedChoice seeds) {
        this.source = source;
        this.runs = runs;
        this.seeds = seeds;
    }

    /**
     * Returns a check of a node on the test's class path. The class needs a constructor without parameters. The judge
     * loads its own copy of it, so the test does not see that copy's static fields.
     */
    public static WorkloadCheck of(Class<? extends Node> node, Workload<?> workload) {
        try {
            return of(NodeSource.of(node), workload);
        } catch (SourceProblem e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }

    /** As {@link #of(Class, Workload)}, but the rules of a stage's task judge each run. */
    public static WorkloadCheck of(Class<? extends Node> node, StageWorkload posed) {
        return of(node, posed.workload()).posedAs(posed);
    }

    /** Returns a check that sends the generator's requests, and requires linearizable replies. */
    public static <Q> WorkloadCheck of(
            Class<? extends Node> node, StateMachine<?, Q> machine, Function<Turn, ? extends Q> generator) {
        return of(node, new MachineWorkload<>(machine.getClass().getName(), machine, generator));
    }

    /**
     * Returns a check of the node in a source file, which the judge compiles.
     *
     * @throws IllegalArgumentException if the file cannot be read
     */
    public static WorkloadCheck of(Path file, Workload<?> workload) {
        try {
            return of(NodeSource.read(file), workload);
        } catch (SourceProblem e) {
            throw new IllegalArgumentException(
                    e.getMessage() + ". The test runs in " + Path.of("").toAbsolutePath());
        }
    }

    /** As {@link #of(Path, Workload)}, but the rules of a stage's task judge each run. */
    public static WorkloadCheck of(Path file, StageWorkload posed) {
        return of(file, posed.workload()).posedAs(posed);
    }

    private WorkloadCheck posedAs(StageWorkload posed) {
        return withTrials(trial -> trial.with(posed.task(), posed.isAudited()), runs.mode());
    }

    private static WorkloadCheck of(NodeSource source, Workload<?> workload) {
        var trial = new Trial(workload, Arguments.parse("", List.of()), Limits.NONE);
        var runs = new Runs(Target.of(source.file()), List.of(trial), List.of(), Mode.DEFAULT);
        return new WorkloadCheck(source, runs, new SeedChoice.Default());
    }

    /**
     * Judges the node as a solution of a stage, with the runs of {@code check STAGE FILE}. Call this first, because
     * it replaces all earlier settings.
     *
     * @throws IllegalArgumentException if there is no such stage, or if it has another workload
     */
    public WorkloadCheck stage(String id) {
        Stage stage = Stage.find(id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no simulated stage \"" + id + "\"; name one such as 3c"));
        var target = new Target(runs.target().name(), source.file(), Optional.of(stage));
        List<Trial> official = target.trials(List.of());
        String workload = official.getFirst().workload().name();
        if (!workload.equals(firstTrial().workload().name())) {
            throw new IllegalArgumentException(
                    "stage " + id + " needs the workload " + workload + "; pass it to WorkloadCheck.of");
        }
        return new WorkloadCheck(source, new Runs(target, official, List.of(), Mode.DEFAULT), new SeedChoice.Default());
    }

    /**
     * Sets the size of a run and its faults, in place of any earlier options.
     *
     * @param line options as {@code check} takes them, such as {@code --node-count 3 --faults crash --stress}
     * @throws IllegalArgumentException if an option is unknown or out of range
     */
    public WorkloadCheck options(String line) {
        List<String> words = line.isBlank() ? List.of() : List.of(line.strip().split("\\s+"));
        if (words.stream().anyMatch(word -> word.equals("-w") || word.startsWith("--workload"))) {
            throw new IllegalArgumentException(
                    "remove --workload from the options: WorkloadCheck.of sets the workload");
        }
        List<String> runOptions =
                words.stream().filter(word -> !word.equals(StressRuns.OPTION)).toList();
        Mode mode = words.contains(StressRuns.OPTION) ? Mode.STRESS : Mode.DEFAULT;
        var changed = new Runs(runs.target(), trials(runOptions), Arguments.normalised(runOptions), mode);
        return new WorkloadCheck(source, changed, seeds);
    }

    private List<Trial> trials(List<String> options) {
        if (runs.target().stage().isEmpty()) {
            return List.of(firstTrial().with(Arguments.parse("", options)));
        }
        try {
            boolean hasOwnLimits = !firstTrial()
                    .limits()
                    .equals(runs.target().trials(runs.options()).getFirst().limits());
            return runs.target().trials(Arguments.normalised(options)).stream()
                    .map(official -> withTaskOf(official)
                            .with(official.options())
                            .with((hasOwnLimits ? firstTrial() : official).limits()))
                    .toList();
        } catch (UserError e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }

    /** Options can turn the audit on, or end the task. A test that has its own workload keeps it. */
    private Trial withTaskOf(Trial official) {
        if (firstTrial().task().isEmpty()) {
            return firstTrial();
        }
        Trial plain = firstTrial().with(official.workload());
        return official.task()
                .map(task -> plain.with(task, official.isAudited()))
                .orElse(plain);
    }

    private Trial firstTrial() {
        return runs.trials().getFirst();
    }

    /**
     * Gives one of the nodes n0, n1 and so on another class. Prefer low numbers, because stress runs and shrunk runs may
     * have fewer nodes.
     *
     * @throws IllegalStateException if this is a check of a source file
     */
    public WorkloadCheck node(String id, Class<? extends Node> type) {
        if (source.compiled().isEmpty()) {
            throw new IllegalStateException(
                    "a source file has one node class; pass a class to WorkloadCheck.of instead");
        }
        try {
            return new WorkloadCheck(source.with(id, type), runs, seeds);
        } catch (SourceProblem e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }

    private void requireNamedNodes() {
        List<String> ids = firstTrial().options().nodeIds();
        for (String id : source.compiled().map(CompiledNode::namedNodes).orElse(Set.of())) {
            if (!ids.contains(id)) {
                throw new IllegalArgumentException("there is no node \"" + id + "\"; the nodes are " + ids
                        + ". Name one of them, or raise --node-count");
            }
        }
    }

    /** Also fails a run for a probable bug, which is otherwise a note. A stage's task needs no such call. */
    public WorkloadCheck strict() {
        return withTrials(Trial::strict, runs.mode());
    }

    /** Fails a run that sends more messages, or takes longer, than this. Small runs and stress runs are exempt. */
    public WorkloadCheck limits(Limits limits) {
        return withTrials(current -> current.with(limits), runs.mode());
    }

    /**
     * Makes this a stress run: it is judged only on safety and recovery, and its random faults are denser.
     *
     * @param seed chooses the constants that the node offers to vary, how long clients wait, and the style of the faults
     */
    public WorkloadCheck stress(long seed) {
        return stress(seed, StressStyle.of(seed));
    }

    /** As {@link #stress(long)}, in another style than the seed would choose. */
    public WorkloadCheck stress(long seed, StressStyle style) {
        return adjust(current -> current.with(new Stress(seed, DEFAULT_FAULT_PACE, NEVER, false, style)));
    }

    /**
     * Sets the mean length of a stress run's random faults, and of the gaps between them, instead of one second.
     *
     * @throws IllegalStateException if {@link #stress} has not been called
     */
    public WorkloadCheck faultPace(Duration pace) {
        return adjustStress(old -> new Stress(old.seed(), pace, old.faultsEnd(), old.requiresRecovery(), old.style()));
    }

    /**
     * Ends a stress run's random faults before the time limit.
     *
     * @throws IllegalStateException if {@link #stress} has not been called
     */
    public WorkloadCheck faultsEndAt(Duration time) {
        return adjustStress(old -> new Stress(old.seed(), old.pace(), time, old.requiresRecovery(), old.style()));
    }

    /**
     * Fails a stress run, instead of adding a note, if the nodes do not serve clients again after its faults.
     *
     * @throws IllegalStateException if {@link #stress} has not been called
     */
    public WorkloadCheck requireRecovery() {
        return adjustStress(old -> new Stress(old.seed(), old.pace(), old.faultsEnd(), true, old.style()));
    }

    private WorkloadCheck adjustStress(UnaryOperator<Stress> change) {
        if (runs.mode() == Mode.STRESS) {
            throw new IllegalStateException(
                    "--stress chooses this setting for each seed; remove it, and call stress(seed)");
        }
        Stress current = firstTrial()
                .stress()
                .orElseThrow(
                        () -> new IllegalStateException("this setting is for stress runs; call stress(seed) first"));
        return adjust(stressed -> stressed.with(change.apply(current)));
    }

    /**
     * Changes the run in a way that has no option, for example to give it a script of operations. As with an option,
     * a stage then makes only that run, without its small runs and stress runs.
     */
    public WorkloadCheck adjust(UnaryOperator<Trial> change) {
        return withTrials(change, runs.mode() == Mode.STRESS ? Mode.STRESS : Mode.OFFICIAL);
    }

    private WorkloadCheck withTrials(UnaryOperator<Trial> change, Mode mode) {
        List<Trial> trials = runs.trials().stream().map(change).toList();
        return new WorkloadCheck(source, new Runs(runs.target(), trials, runs.options(), mode), seeds);
    }

    /** Runs up to this many seeds, as {@code check --test-count} does. */
    public WorkloadCheck seeds(int count) {
        return new WorkloadCheck(source, runs, new SeedChoice.First(count));
    }

    /** Runs only this seed. */
    public WorkloadCheck seed(long seed) {
        return new WorkloadCheck(source, runs, SeedChoice.only(seed));
    }

    /** Returns the run of one seed, to which a test can add single operations and faults. */
    public Scenario scenario(long seed) {
        if (runs.mode() == Mode.STRESS) {
            throw new IllegalStateException("a scenario is a single run; remove --stress, and call stress(seed)");
        }
        requireNamedNodes();
        return new Scenario(runs.target(), source, firstTrial(), seed);
    }

    /**
     * Runs the seeds in order, until one fails.
     *
     * @throws WorkloadFailure if a run fails. Outside a stage, an uncaught exception in a node fails it too.
     * @throws AssertionError if the node cannot be compiled or constructed, if every run is vacuous, or if a state
     *     machine leaves a run undecided
     */
    public void assertPasses() {
        assertPasses(TestId.ofCaller(), Settings.SYSTEM);
    }

    void assertPasses(TestId test, Settings settings) {
        requireNamedNodes();
        SeedChoice choice = settings.seeds(seeds);
        try {
            Subject subject = Subject.simulated(runs.target(), source).replayedBy(test::replayCommand);
            CheckResult result = Checks.run(CheckRequest.of(subject, runs.trials(), runs.options())
                    .with(runs.mode())
                    .with(choice));

            switch (result.verdict()) {
                case FAIL ->
                    throw new FailedCheck(Explanations.of(result, Monitor.silent()), test, settings).explained();
                case VACUOUS -> throw vacuous(result.firstOfVacuousSeries().orElseThrow());
                case PASS -> {
                    Optional<CheckResult> threw = UncaughtExceptions.asFailure(result);
                    if (threw.isPresent()) {
                        throw new FailedCheck(threw.get(), test, settings).unexplained();
                    }
                    printFirstNotes(result);
                }
            }
        } catch (SourceProblem e) {
            throw new AssertionError(e.getMessage());
        }
    }

    private AssertionError vacuous(Run run) {
        if (run.isUndecided()) {
            return new AssertionError(runs.target().name() + ", seed " + run.seed() + ": "
                    + run.outcome().opinion().findings().vacuous() + ". " + RecordedHistory.UNDECIDED_ADVICE);
        }
        return new AssertionError(runs.target().name() + ": every run was vacuous, so this test proves nothing: "
                + run.outcome().opinion().vacuous() + ". Try more seeds, a longer --time-limit or a higher --rate.");
    }

    private static void printFirstNotes(CheckResult passed) {
        passed.runs()
                .filter(run -> !run.outcome().anomalies().isEmpty())
                .limit(1)
                .flatMap(run -> FailedCheck.describe(passed, run).stream())
                .forEach(note -> System.err.println("Note: " + note));
    }
}
