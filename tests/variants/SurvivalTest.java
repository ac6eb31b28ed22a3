package variants;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.gallery.Variant;
import bench.run.Outcome;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sim.event.Event;
import sim.event.Recorder;
import sim.event.Trace;
import sim.fault.Fault;
import sim.service.Services;
import testing.Matrix;
import testing.Runs;

/**
 * Runs each variant under every fault in its {@code // survives:} header, one fault at a time. The runs are smaller
 * than the official ones, because there are about 500 of them; {@code ./jbang score} makes them at full size.
 */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class SurvivalTest {
    private static final int MAX_NODES = 9;
    private static final int MAX_RATE = 100;
    private static final int SECONDS = 10;
    private static final int MAX_SEEDS = 5;

    static List<Variant> variants() throws SourceProblem {
        return Matrix.named(
                Variant.all(Path.of("")).stream()
                        .filter(variant -> !variant.survives().isEmpty())
                        .toList(),
                "3c-hardened",
                "4-hardened",
                "5c-hardened");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("variants")
    void survivesTheFaultsInItsHeader(Variant variant) throws SourceProblem {
        Nodes nodes = NodeSource.read(variant.file()).load();
        Stage.Official official = variant.stage().runs().getLast();
        assertAll(variant.survives().stream().map(fault -> () -> assertSurvives(nodes, official, fault)));
    }

    /** A run in which the fault never struck proves nothing. A node that rarely sends may need the full-size run. */
    private static void assertSurvives(Nodes nodes, Stage.Official official, String fault) {
        Trial shortRun = shortRun(official, fault);
        Trial fullRun = official.with(List.of("--faults", fault));
        assertTrue(
                passesWhenStruck(nodes, shortRun) || isImmune(nodes, shortRun) || passesWhenStruck(nodes, fullRun),
                () -> fault + " never struck");
    }

    private static Trial shortRun(Stage.Official official, String fault) {
        Options options = official.with(List.of()).options();
        String arguments = "--faults " + fault
                + " --node-count " + Math.min(MAX_NODES, options.nodeCount())
                + " --rate " + Math.min(MAX_RATE, options.rate())
                + " --time-limit " + SECONDS
                + " --nemesis-interval 2";
        return official.with(List.of(arguments.split(" ")));
    }

    /** Tries seeds until the fault strikes. Fails the test if a run fails, and returns false if all are vacuous. */
    private static boolean passesWhenStruck(Nodes nodes, Trial trial) {
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            if (runWithoutFailure(nodes, trial, seed, Recorder.NONE).verdict() == Verdict.PASS) {
                return true;
            }
        }
        return false;
    }

    /** Whether the nodes serve their clients without sending any message that the fault could strike. */
    private static boolean isImmune(Nodes nodes, Trial trial) {
        Trace trace = Trace.withoutStates();
        Outcome outcome = runWithoutFailure(nodes, trial, 1, trace);
        assertTrue(outcome.stats().oks() > 0, "no operation succeeded");
        List<String> receivers = receiversOfServerMessages(trace).toList();
        return trial.options().faults().stream().noneMatch(fault -> canStrike(fault, receivers));
    }

    private static Stream<String> receiversOfServerMessages(Trace trace) {
        return trace.events().stream()
                .filter(Event.Sent.class::isInstance)
                .map(event -> ((Event.Sent) event).content())
                .filter(message -> isNode(message.src()))
                .map(message -> message.dest())
                .filter(receiver -> isNode(receiver) || Services.IDS.contains(receiver));
    }

    private static boolean canStrike(Fault fault, List<String> receivers) {
        return switch (fault) {
            case SLOW, PAUSE, CRASH, CLOCK, POWER_LOSS -> true;
            case PARTITION -> receivers.stream().anyMatch(SurvivalTest::isNode);
            case SERVICE_TIMEOUT -> receivers.stream().anyMatch(Services.IDS::contains);
            case ONE_WAY, LINK, LOSS, DUPLICATION, REORDERING, SPIKE, CONTENTION -> !receivers.isEmpty();
        };
    }

    private static boolean isNode(String id) {
        return id.matches("n\\d+");
    }

    private static Outcome runWithoutFailure(Nodes nodes, Trial trial, long seed, Recorder trace) {
        Options options = trial.options();
        Outcome outcome = Runs.simulate(nodes, trial, seed, trace);
        assertNotEquals(
                Verdict.FAIL,
                outcome.verdict(),
                () -> options.faults() + ", seed " + seed + ": " + outcome.anomalies());
        return outcome;
    }
}
