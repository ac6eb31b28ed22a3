package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Outcome;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import node.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sim.SentMessage;
import sim.event.Recorder;
import testing.FullRun;
import testing.Matrix;
import testing.Runs;

/** The server messages per operation of 5c grow at most with the number of nodes, and not with the length of a run. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class CachedLogCostTest {
    private static final Nodes SOLUTION = Runs.solution("5c");
    private static final int MAX_MESSAGES_PER_NODE = 4;
    private static final int SEEDS = 3;
    private static final Duration OFFICIAL_LENGTH = Duration.ofSeconds(20);

    record Network(int nodes, int latencyMillis) {
        @Override
        public String toString() {
            return nodes + " nodes at " + latencyMillis + " ms";
        }
    }

    static List<Network> networks() {
        var networks = new ArrayList<Network>();
        for (int nodes : List.of(3, 9, 15, 25)) {
            for (int latencyMillis : List.of(0, 5, 20, 100)) {
                networks.add(new Network(nodes, latencyMillis));
            }
        }
        return Matrix.named(networks, "15 nodes at 20 ms");
    }

    /** A short run is the worst case, because all nodes begin by claiming the same slot. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("networks")
    void anOperationTakesFewMessagesPerNode(Network network) {
        String options = "--time-limit 1 --node-count " + network.nodes() + " --latency " + network.latencyMillis();

        for (long seed = 1; seed <= SEEDS; seed++) {
            Outcome.Stats stats = passingRun(options, seed, Recorder.NONE).stats();

            double perNode = (double) stats.serverMessages() / stats.invocations() / network.nodes();
            assertTrue(perNode < MAX_MESSAGES_PER_NODE, "seed " + seed + ": " + perNode + " messages per node");
        }
    }

    /** The final polls read every log from its start, so their cost does grow once the cache is full. */
    @Test
    @FullRun
    void aRunOfTenTimesTheLengthCostsAsMuchBeforeItsFinalPolls() {
        double usual = costBeforeFinalPolls(OFFICIAL_LENGTH);
        double tenTimesAsLong = costBeforeFinalPolls(OFFICIAL_LENGTH.multipliedBy(10));

        assertEquals(usual, tenTimesAsLong, usual / 10);
    }

    private static double costBeforeFinalPolls(Duration length) {
        var meter = new CostMeter(length);
        passingRun("--time-limit " + length.toSeconds(), 1, meter);
        assertTrue(meter.serverMessages > 0 && meter.operations > 0, "the meter has counted nothing");
        return (double) meter.serverMessages / meter.operations;
    }

    private static Outcome passingRun(String options, long seed, Recorder recorder) {
        Trial trial = Stage.find("5c").orElseThrow().runs().getFirst().with(List.of(options.split(" ")));
        Outcome outcome = Runs.simulate(SOLUTION, trial, seed, recorder);
        assertEquals(Verdict.PASS, outcome.verdict(), outcome.opinion()::toString);
        return outcome;
    }

    /** Counts the operations and the server messages at the beginning of a run. */
    private static final class CostMeter implements Recorder {
        private final Duration length;
        private LongSupplier nanoTime;
        private long operations;
        private long serverMessages;

        CostMeter(Duration length) {
            this.length = length;
        }

        @Override
        public boolean isRecording() {
            return true;
        }

        @Override
        public void keepTimeBy(LongSupplier clock) {
            nanoTime = clock;
        }

        @Override
        public void invoked(int op, String client, String server) {
            if (isCounting()) {
                operations++;
            }
        }

        @Override
        public void sent(long message, Message content) {
            if (isCounting() && new SentMessage(content).isBetweenServers()) {
                serverMessages++;
            }
        }

        private boolean isCounting() {
            return nanoTime.getAsLong() < length.toNanos();
        }
    }
}
