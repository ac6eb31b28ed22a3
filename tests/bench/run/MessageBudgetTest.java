package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import node.Node;
import node.Notice;
import node.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.Runs;

/** A run is stopped only when its node can no longer meet the limit on messages. */
class MessageBudgetTest {
    /** About 41 operations, for which the limit allows 1,230 messages. */
    private static final Trial TRIAL = Target.named("3d")
            .trials(List.of("--node-count=1", "--rate=20", "--time-limit=2", "--latency=0"))
            .getFirst()
            .with(new Limits(30.0, null, null));

    record Topology(Map<String, List<String>> topology) implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<Integer> messages) {}

    record Noise() implements Notice {}

    /** A correct node that sends itself one burst of messages. */
    private static final class NoisyNode extends Node {
        private final List<Integer> seen = new ArrayList<>();

        NoisyNode(int messages, Duration delay) {
            on(Topology.class, _ -> new TopologyOk());
            on(Read.class, _ -> new ReadOk(seen));
            on(Broadcast.class, request -> {
                seen.add(request.message());
                return new BroadcastOk();
            });
            on(Noise.class, _ -> {});
            whenInitialised(() -> after(delay, () -> sendNoise(messages)));
        }

        private void sendNoise(int messages) {
            for (int sent = 0; sent < messages; sent++) {
                send(id(), new Noise());
            }
        }
    }

    @Test
    void aRunFarOverItsLimitIsStoppedAndSaysSo() {
        Outcome outcome = new Simulation(() -> new NoisyNode(6_000, Duration.ofSeconds(1)), TRIAL, 1)
                .within(MessageBudget.of(TRIAL))
                .run();

        assertTrue(MessageBudget.stopped(outcome));
        assertEquals(List.of(outcome.gravest()), outcome.anomalies());
        assertEquals(Limits.TOO_MANY_MESSAGES, outcome.gravest().type());
        assertContains(outcome.gravest().text(), "per operation so far; must be below 30");
        assertTrue(outcome.history().ops().getLast().timeNanos() <= 1_000_000_000);
        assertNull(outcome.opinion().findings().stableLatencyMillis());
    }

    /** After its first operation, each of these nodes is at many times the limit. */
    @ParameterizedTest
    @CsvSource({"900, PASS", "4000, FAIL"})
    void aNodeThatSendsEverythingAtTheStartGetsItsWholeRun(int messages, Verdict verdict) {
        Supplier<Node> nodes = () -> new NoisyNode(messages, Duration.ofMillis(1));
        Outcome whole = Runs.simulate(nodes, TRIAL, 1);

        Outcome outcome =
                new Simulation(nodes, TRIAL, 1).within(MessageBudget.of(TRIAL)).run();

        assertFalse(MessageBudget.stopped(outcome));
        assertEquals(verdict, outcome.verdict());
        assertEquals(whole.history(), outcome.history());
        assertEquals(whole.opinion(), outcome.opinion());
    }

    @Test
    void onlyTheLimitOfATaskGivesABudget() {
        assertEquals(MessageBudget.UNLIMITED, MessageBudget.of(TRIAL.with(Limits.NONE)));
        assertEquals(MessageBudget.UNLIMITED, MessageBudget.of(TRIAL.with(Strictness.OFFICIAL)));
        assertEquals(MessageBudget.UNLIMITED, MessageBudget.of(TRIAL.with(TRIAL.workload())));
        assertEquals(MessageBudget.UNLIMITED, MessageBudget.of(TRIAL.with(new Script(List.of()))));
    }
}
