package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Condition;
import node.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.Simulator;

/** All times are virtual. */
final class ConditionTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Node> cluster = simulator.cluster(1, () -> new Node() {});
    private final Node node = cluster.node("n0");
    private final Condition changed = new Condition(node);
    private final List<String> events = new ArrayList<>();
    private int tokens;

    private void addTokenAfter(int seconds) {
        node.after(Duration.ofSeconds(seconds), () -> {
            tokens++;
            changed.signalAll();
        });
    }

    private void record(String event) {
        events.add(event + " at " + cluster.elapsed().toSeconds());
    }

    @Test
    void doesNotYieldIfThePredicateAlreadyHolds() {
        cluster.execute(() -> {
            node.go(() -> record("other task"));
            changed.await(() -> true);
            assertTrue(changed.await(() -> true, SECOND));
            assertEquals(List.of(), events);
        });
    }

    @Test
    void wakesEachWaiterWhenItsOwnPredicateHolds() {
        cluster.execute(() -> {
            for (int needed : List.of(3, 1, 2)) {
                node.go(() -> {
                    changed.await(() -> tokens >= needed);
                    record("saw " + needed);
                });
            }
            List.of(1, 2, 3).forEach(this::addTokenAfter);
            node.sleep(Duration.ofSeconds(10));
        });
        assertEquals(List.of("saw 1 at 1", "saw 2 at 2", "saw 3 at 3"), events);
    }

    @Test
    void aWaiterKeepsWaitingIfAnEarlierOneHasTakenTheToken() {
        cluster.execute(() -> {
            for (var name : List.of("first", "second")) {
                node.go(() -> {
                    changed.await(() -> tokens > 0);
                    tokens--;
                    record(name);
                });
                node.sleep(Duration.ofMillis(1));
            }
            List.of(1, 5).forEach(this::addTokenAfter);
            node.sleep(Duration.ofSeconds(10));
        });
        assertEquals(List.of("first at 1", "second at 5"), events);
    }

    @Test
    void returnsTrueAsSoonAsThePredicateHoldsAndItsTimerEndsNoLaterWait() {
        cluster.execute(() -> {
            List.of(1, 5).forEach(this::addTokenAfter);
            assertTrue(changed.await(() -> tokens == 1, Duration.ofSeconds(3)));
            record("one token");
            assertTrue(changed.await(() -> tokens == 2, Duration.ofSeconds(10)));
            record("two tokens");
        });
        assertEquals(List.of("one token at 1", "two tokens at 5"), events);
    }

    @Test
    void returnsFalseAfterTheTimeout() {
        cluster.execute(() -> {
            addTokenAfter(1);
            assertFalse(changed.await(() -> tokens == 2, Duration.ofSeconds(3)));
            record("gave up");
        });
        assertEquals(List.of("gave up at 3"), events);
    }

    @Test
    void doesNotYieldIfTheTimeoutIsNotPositive() {
        cluster.execute(() -> {
            node.go(() -> record("other task"));
            assertFalse(changed.await(() -> false, Duration.ZERO));
            assertFalse(changed.await(() -> false, SECOND.negated()));
            assertEquals(List.of(), events);
        });
    }
}
