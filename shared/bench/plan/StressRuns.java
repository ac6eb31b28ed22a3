package bench.plan;

import bench.run.Limits;
import bench.run.ProcessFaults;
import bench.run.RunOptions;
import bench.run.Stage;
import bench.run.StageRuns;
import bench.run.Stress;
import bench.run.StressStyle;
import bench.run.Trial;
import bench.workload.Options;
import bench.workload.Options.LatencyDist;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.fault.Chance;
import sim.fault.Fault;
import sim.runtime.Randomness;

/**
 * The runs of {@code --stress}. Each seed draws a cluster, clients, latency, and some of the allowed faults at a pace of
 * their own. Whatever the user has set with an option stays as it is.
 */
public final class StressRuns {
    public static final String OPTION = "--stress";

    /** The limits of what a backend can run. */
    enum Backend {
        SIMULATOR(0.01, 40),

        /** Processes run in real time, and need time to restart. */
        PROCESSES(0.3, 10);

        private final double minPaceSeconds;
        private final double maxFaultSeconds;

        Backend(double minPaceSeconds, double maxFaultSeconds) {
            this.minPaceSeconds = minPaceSeconds;
            this.maxFaultSeconds = maxFaultSeconds;
        }
    }

    private static final double MAX_PACE_SECONDS = 5;

    /** The faults go on for this many times their pace, but at least long enough for nodes to get going. */
    private static final double MIN_PACES = 8;

    private static final double MAX_PACES = 80;
    private static final double MIN_FAULT_SECONDS = 6;

    private static final double MIN_OPERATIONS = 30;
    private static final double MAX_OPERATIONS = 600;

    /** Longer than nodes may take to recover. */
    private static final Duration CALM_PERIOD = Duration.ofSeconds(16);

    /** Enough to ask each node for each type of operation several times in the calm period, or in an ambush. */
    private static final double STEADY_RATE = 20;

    /** A stage keeps its own runs only if the user has set nothing else. */
    private static final Set<String> LATENCY_OPTIONS = Set.of("--latency", "--latency-dist");

    private static final double MIN_LATENCY_MILLIS = 1;

    private final Trial base;
    private final RunOptions given;
    private final Backend backend;
    private final List<Fault> allowed;
    private final Optional<StageRuns> ofStage;

    /** @param official the last official run, with the given options applied */
    StressRuns(PlanRequest request, RunOptions given, Trial official) {
        this.base = official.audited();
        this.given = given;
        this.backend = request.isSimulated() ? Backend.SIMULATOR : Backend.PROCESSES;
        this.allowed = allowedFaults(request.stage()).stream()
                .filter(fault -> backend == Backend.SIMULATOR || ProcessFaults.isPossible(fault))
                .toList();
        this.ofStage = request.stage().flatMap(Stage::stressRuns);
    }

    /** Without a stage, nothing says that the nodes should survive a crash. */
    private Set<Fault> allowedFaults(Optional<Stage> stage) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        if (given.has("--faults") || given.has("--nemesis")) {
            faults.addAll(base.options().faults());
            if (base.options().partition()) {
                faults.add(Fault.PARTITION);
            }
        } else if (stage.isPresent()) {
            faults.addAll(stage.get().faultsToSurvive());
        } else {
            faults.addAll(Fault.STANDARD);
            faults.remove(Fault.CRASH);
        }
        return faults;
    }

    Trial trial(long seed) {
        RandomGenerator random = new Randomness(seed).stream("stress run");
        var draw = new StageRuns.Draw(seed, base, allowed, random, () -> chooseLatencyMillis(random));
        boolean isOnlyLatencyGiven =
                given.options().stream().map(RunOptions.Option::name).allMatch(LATENCY_OPTIONS::contains);
        return ofStage.filter(_ -> isOnlyLatencyGiven)
                .flatMap(runs -> runs.trial(draw))
                .orElseGet(() -> drawn(seed, random));
    }

    private Trial drawn(long seed, RandomGenerator random) {
        StressStyle style = StressStyle.of(seed);
        Options official = base.options();
        boolean hasCalmPeriod = style == StressStyle.RECOVERY;
        Duration calm = hasCalmPeriod ? CALM_PERIOD : Duration.ZERO;

        double paceSeconds = Chance.logUniform(backend.minPaceSeconds, MAX_PACE_SECONDS, random);
        double pacedSeconds = Math.clamp(
                paceSeconds * Chance.logUniform(MIN_PACES, MAX_PACES, random),
                MIN_FAULT_SECONDS,
                backend.maxFaultSeconds);
        double faultSeconds = style.isPaced() ? pacedSeconds : backend.maxFaultSeconds;
        double operations = Chance.logUniform(MIN_OPERATIONS, MAX_OPERATIONS, random);
        double rate = hasCalmPeriod || style == StressStyle.AMBUSH ? STEADY_RATE : Math.ceil(operations / faultSeconds);
        Duration timeLimit = choose(
                "--time-limit", official.timeLimit(), seconds(faultSeconds).plus(calm));
        Duration faultsEnd = timeLimit.compareTo(calm) > 0 ? timeLimit.minus(calm) : timeLimit;
        Duration pace = choose("--nemesis-interval", official.nemesisInterval(), seconds(paceSeconds));

        Options options = withCluster(choose("--rate", official.rate(), rate), timeLimit, random)
                .delayedBy(chooseLatencyMillis(random), chooseDistribution(random))
                .struckBy(false, drawFaults(style, random));
        return base.with(options).with(Limits.NONE).with(new Stress(seed, pace, faultsEnd, ofStage.isPresent()));
    }

    private <T> T choose(String option, T givenValue, T drawn) {
        return given.has(option) ? givenValue : drawn;
    }

    /** A stage for one node keeps one node. */
    private List<Integer> sizes() {
        int official = base.options().nodeCount();
        return ofStage.map(runs -> runs.sizes(official)).orElse(official == 1 ? List.of(1) : List.of(official, 3, 5));
    }

    private Options withCluster(double rate, Duration timeLimit, RandomGenerator random) {
        Options official = base.options();

        int nodes = choose("--node-count", official.nodeCount(), Chance.oneOf(sizes(), random));
        List<Integer> clients =
                choose("--concurrency", List.of(givenClients(nodes)), List.of(nodes, 2 * nodes, 4 * nodes));
        List<Options> possible = clients.stream()
                .map(count -> official.scaledTo(nodes, count, rate, timeLimit))
                .filter(base.workload()::canRun)
                .toList();
        return possible.isEmpty()
                ? official.scaledTo(official.nodeCount(), official.concurrency(), rate, timeLimit)
                : Chance.oneOf(possible, random);
    }

    /** A concurrency such as {@code 2n} grows with the cluster. */
    private int givenClients(int nodes) {
        Options official = base.options();
        boolean isPerNode = given.value("--concurrency").orElse("").endsWith("n");
        return isPerNode ? official.concurrency() / official.nodeCount() * nodes : official.concurrency();
    }

    private double chooseLatencyMillis(RandomGenerator random) {
        double official = base.options().latencyMillis();
        double other = Math.round(Chance.logUniform(MIN_LATENCY_MILLIS, Stress.MAX_LATENCY_MILLIS, random));
        return choose("--latency", official, random.nextBoolean() ? official : other);
    }

    /** On a slow network, a random distribution has delays that no stage's deadlines allow for. */
    private LatencyDist chooseDistribution(RandomGenerator random) {
        LatencyDist official = base.options().latencyDist();
        LatencyDist drawn = Chance.oneOf(List.of(LatencyDist.values()), random);
        boolean isSlow = ofStage.isPresent() && base.options().latencyMillis() > Stress.MAX_LATENCY_MILLIS;
        return isSlow ? official : choose("--latency-dist", official, drawn);
    }

    /** With every fault at once, a cluster makes no progress, and so no mistakes. Most runs get only a few. */
    private Set<Fault> drawFaults(StressStyle style, RandomGenerator random) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        double share = random.nextDouble(0.1, 0.7);
        for (Fault fault : allowed) {
            if (random.nextDouble() < share || style.essentialFaults().contains(fault)) {
                faults.add(fault);
            }
        }
        if (faults.isEmpty() && !allowed.isEmpty()) {
            faults.add(Chance.oneOf(allowed, random));
        }
        return faults;
    }

    private static Duration seconds(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
