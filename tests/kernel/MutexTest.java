package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Mutex;
import node.Node;
import node.Parallel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.Simulator;

/** Times are virtual. */
class MutexTest {
    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Node> cluster = simulator.cluster(1, () -> new Node() {});
    private final Node node = cluster.node("n0");
    private final Duration start = cluster.elapsed();
    private final Mutex mutex = new Mutex(node);
    private final List<String> events = new ArrayList<>();

    private void holdForTenMillis(int arrivalMillis) {
        node.sleep(Duration.ofMillis(arrivalMillis));
        mutex.run(() -> {
            events.add(arrivalMillis + " enters at "
                    + cluster.elapsed().minus(start).toMillis());
            node.sleep(Duration.ofMillis(10));
        });
    }

    @Test
    void tasksEnterOneAtATimeInTheOrderOfTheirArrival() {
        cluster.execute(() -> Parallel.forEach(node, List.of(2, 15, 0, 1, 50), this::holdForTenMillis));
        assertEquals(
                List.of("0 enters at 0", "1 enters at 10", "2 enters at 20", "15 enters at 30", "50 enters at 50"),
                events);
    }

    @Test
    void anExceptionReleasesTheLockToTheNextTask() {
        cluster.execute(() -> {
            node.go(() -> holdForTenMillis(1));
            assertThrows(
                    IllegalStateException.class,
                    () -> mutex.run(() -> {
                        node.sleep(Duration.ofMillis(5));
                        throw new IllegalStateException("broken");
                    }));
            node.sleep(Duration.ofMillis(20));
        });
        assertEquals(List.of("1 enters at 5"), events);
    }
}
