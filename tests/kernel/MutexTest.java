package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Mutex;
import node.Parallel;
import org.junit.jupiter.api.Test;

/** Times are virtual. */
class MutexTest {
    private final Lab lab = new Lab("", 1);
    private final Lab.Member node = lab.settle("n0");
    private final Mutex mutex = new Mutex(node);
    private final List<String> events = new ArrayList<>();

    private void holdForTenMillis(int arrivalMillis) {
        node.sleep(Duration.ofMillis(arrivalMillis));
        mutex.run(() -> {
            events.add(arrivalMillis + " enters at " + Math.round(lab.millis()));
            node.sleep(Duration.ofMillis(10));
        });
    }

    @Test
    void tasksEnterOneAtATimeInTheOrderOfTheirArrival() {
        lab.run(() -> Parallel.forEach(node, List.of(2, 15, 0, 1, 50), this::holdForTenMillis));
        assertEquals(
                List.of("0 enters at 0", "1 enters at 10", "2 enters at 20", "15 enters at 30", "50 enters at 50"),
                events);
    }

    @Test
    void anExceptionReleasesTheLockToTheNextTask() {
        lab.run(() -> {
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
