package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Parallel;
import node.RpcError;
import org.junit.jupiter.api.Test;

/** Times are virtual. */
class ParallelTest {
    private final Lab lab = new Lab("", 1);
    private final Lab.Member node = lab.settle("n0");

    private String waitAndName(int millis) {
        node.sleep(Duration.ofMillis(millis));
        return millis + " ms";
    }

    @Test
    void tasksOverlapAndResultsKeepTheOrderOfTheItems() {
        var results = new ArrayList<String>();
        lab.run(() -> results.addAll(Parallel.map(node, List.of(30, 10, 20), this::waitAndName)));
        assertEquals(List.of("30 ms", "10 ms", "20 ms"), results);
        assertEquals(30, lab.millis(), 0.01);
    }

    @Test
    void noItemsGiveNoResults() {
        lab.run(() -> assertEquals(List.of(), Parallel.map(node, List.<Integer>of(), this::waitAndName)));
    }

    @Test
    void theCallerGetsAFailedTasksErrorAndTheOtherTasksFinish() {
        var finished = new ArrayList<String>();
        lab.run(() -> {
            var error = assertThrows(
                    RpcError.class,
                    () -> Parallel.forEach(node, List.of(0, 10), millis -> {
                        if (millis == 0) {
                            throw new RpcError(RpcError.TIMEOUT, "no reply");
                        }
                        finished.add(waitAndName(millis));
                    }));
            assertEquals(RpcError.TIMEOUT, error.code());
            node.sleep(Duration.ofMillis(20));
        });
        assertEquals(List.of("10 ms"), finished);
    }

    @Test
    void aFailedAssertionInATaskDoesNotLeaveTheCallerWaiting() {
        lab.run(() -> {
            var error = assertThrows(
                    IllegalStateException.class,
                    () -> Parallel.forEach(node, List.of(1), item -> {
                        throw new AssertionError("broken");
                    }));
            assertEquals("broken", error.getCause().getMessage());
        });
    }
}
