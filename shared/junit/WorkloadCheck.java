package junit;

import bench.check.NodeCheck;
import bench.check.SeedPlan;
import bench.check.Target;
import bench.checker.Anomaly;
import bench.report.StageResult;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Stress;
import bench.run.StressStyle;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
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
    private final Trial trial;
    private final int seedCount;
    private final List<Long> pinnedSeeds;

    private WorkloadCheck(NodeSource source, Trial trial, int seedCount, List<Long> pinnedSeeds) {
        this.source = source;
        this.trial = trial;
        this.seedCount = seedCount;
        this.pinnedSeeds = pinnedSeeds;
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

    private static WorkloadCheck of(NodeSource source, Workload<?> workload) {
        var trial = new Trial(workload, Arguments.parse("", List.of()), Limits.NONE);
        return new WorkloadCheck(source, trial, Settings.DEFAULT_SEEDS, List.of());
    }

    /**
     * Sets the size of a run and its faults, in place of any earlier options.
     *
     * @param line Maelstrom's options as {@code check} takes them, such as {@code --node-count 3 --faults crash}
     * @throws IllegalArgumentException if an option is unknown or out of range
     */
    public WorkloadCheck options(String line) {
        List<String> words = line.isBlank() ? List.of() : List.of(line.strip().split("\\s+"));
        if (words.stream().anyMatch(word -> word.equals("-w") || word.startsWith("--workload"))) {
            throw new IllegalArgumentException(
                    "remove --workload from the options: WorkloadCheck.of sets the workload");
        }
        return adjust(current -> current.with(Arguments.parse("", words)));
    }

    /** Treats warnings as failures. */
    public WorkloadCheck strict() {
        return adjust(Trial::strict);
    }

    /** Fails a run that sends more messages, or takes longer, than this. */
    public WorkloadCheck limits(Limits limits) {
        return adjust(current -> current.with(limits));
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
     * Fails a stress run, instead of warning, if the nodes do not serve clients again after its faults.
     *
     * @throws IllegalStateException if {@link #stress} has not been called
     */
    public WorkloadCheck requireRecovery() {
        return adjustStress(old -> new Stress(old.seed(), old.pace(), old.faultsEnd(), true, old.style()));
    }

    private WorkloadCheck adjustStress(UnaryOperator<Stress> change) {
        Stress current = trial.stress()
                .orElseThrow(
                        () -> new IllegalStateException("this setting is for stress runs; call stress(seed) first"));
        return adjust(stressed -> stressed.with(change.apply(current)));
    }

    /** Changes the run in a way that has no option, for example to give it a script of operations. */
    public WorkloadCheck adjust(UnaryOperator<Trial> change) {
        return new WorkloadCheck(source, change.apply(trial), seedCount, pinnedSeeds);
    }

    /** Runs the seeds from 1 to {@code count}, instead of 20. */
    public WorkloadCheck seeds(int count) {
        return new WorkloadCheck(source, trial, count, List.of());
    }

    /** Runs only this seed. */
    public WorkloadCheck seed(long seed) {
        return new WorkloadCheck(source, trial, seedCount, List.of(seed));
    }

    /** Returns the run of one seed, to which a test can add single operations and faults. */
    public Scenario scenario(long seed) {
        return new Scenario(target(), source, trial, seed);
    }

    private Target target() {
        return new Target(String.valueOf(source.file().getFileName()), source.file(), Optional.empty());
    }

    /**
     * Runs the seeds in order, until one fails.
     *
     * @throws WorkloadFailure if a run fails
     * @throws AssertionError if the node cannot be compiled or constructed, or if every run is vacuous
     */
    public void assertPasses() {
        assertPasses(TestId.ofCaller(), Settings.SYSTEM);
    }

    void assertPasses(TestId test, Settings settings) {
        var plan = SeedPlan.untilFirstFailure(settings.seeds(seedCount, pinnedSeeds));
        Target target = target();
        try {
            NodeCheck check = NodeCheck.simulated(target, source, List.of(trial));
            StageResult result = check.run(plan, () -> {});
            List<Outcome> outcomes = result.runs().getFirst();
            for (Outcome outcome : outcomes) {
                if (outcome.verdict() == Verdict.FAIL) {
                    throw new FailedCheck(check, new Failure(trial, outcome), test).explain(settings);
                }
            }
            if (result.showsNothing()) {
                throw new AssertionError(target.name() + ": every run was vacuous, so this test proves nothing: "
                        + result.vacuous() + ". Try more seeds, a longer --time-limit or a higher --rate.");
            }
            printFirstWarnings(target, outcomes);
        } catch (SourceProblem e) {
            throw new AssertionError(e.getMessage());
        }
    }

    private static void printFirstWarnings(Target target, List<Outcome> passed) {
        passed.stream()
                .filter(outcome -> !outcome.anomalies().isEmpty())
                .limit(1)
                .forEach(outcome -> {
                    for (Anomaly warning : outcome.anomalies()) {
                        System.err.println("Warning: " + FailedCheck.describe(target, outcome, warning));
                    }
                });
    }
}
