package claims;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scenarios.RetryStorm;
import sim.Cluster;
import sim.Load;
import sim.Simulator;
import sim.load.LoadResult;
import testing.FullRun;

/** What the page on load says about overload and retries. */
class LoadClaimsTest {
    record Ping() implements Request<PingOk> {}

    record PingOk() {}

    private static final class PingNode extends Node {
        PingNode() {
            on(Ping.class, _ -> new PingOk());
        }
    }

    @Tag("long")
    @FullRun
    @Test
    void anOverloadedNodeEndsUpServingNothing() {
        try (var simulator = new Simulator(1)) {
            Cluster<PingNode> cluster = simulator.serviceTime(ofMillis(1)).cluster(1, PingNode::new);
            Load load = cluster.startLoad(1_200, _ -> new Ping());
            cluster.runFor(ofSeconds(30));
            LoadResult result = load.stop();

            assertEquals(0, result.second(22).failures());
            assertEquals(0, result.second(28).successes());
            assertEquals(1, result.second(28).utilisation("n0"), 0.01);
        }
    }

    @Tag("long")
    @FullRun
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void onlyABudgetEndsTheRetryStorm(long seed) {
        List<RetryStorm.Run> runs = RetryStorm.runs(seed);

        runs.forEach(run -> assertEquals(600, run.seconds().getFirst().successes(), 75, run::toString));
        for (RetryStorm.Run stuck : runs.subList(0, 2)) {
            assertEquals(0, stuck.seconds().getLast().successes(), stuck::toString);
            assertTrue(stuck.seconds().getLast().storeRequests() > 1_500, stuck::toString);
        }
        assertEquals(600, runs.getLast().seconds().get(5).successes(), 75, runs.getLast()::toString);
    }
}
