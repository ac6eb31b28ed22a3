package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Node;
import node.Parallel;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.SimulationFailure;
import sim.Simulator;

/** Times are virtual. */
class ParallelTest {
    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Node> cluster = simulator.cluster(1, () -> new Node() {});
    private final Node node = cluster.node("n0");
    private final Duration start = cluster.elapsed();

    private String waitAndName(int millis) {
        node.sleep(Duration.ofMillis(millis));
        return millis + " ms";
    }

    @Test
    void tasksOverlapAndResultsKeepTheOrderOfTheItems() {
        var results = new ArrayList<String>();
        cluster.execute(() -> results.addAll(Parallel.map(node, List.of(30, 10, 20), this::waitAndName)));
        assertEquals(List.of("30 ms", "10 ms", "20 ms"), results);
        assertEquals(Duration.ofMillis(30), cluster.elapsed().minus(start));
    }

    @Test
    void noItemsGiveNoResults() {
        cluster.execute(() -> assertEquals(List.of(), Parallel.map(node, List.<Integer>of(), this::waitAndName)));
    }

    @Test
    void theCallerGetsAFailedTasksErrorAndTheOtherTasksFinish() {
        var finished = new ArrayList<String>();
        cluster.execute(() -> {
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
    void anErrorInATaskDoesNotLeaveTheCallerWaiting() {
        cluster.execute(() -> {
            var error = assertThrows(
                    IllegalStateException.class,
                    () -> Parallel.forEach(node, List.of(1), item -> {
                        throw new LinkageError("broken");
                    }));
            assertEquals("broken", error.getCause().getMessage());
        });
    }

    @Test
    void aFailedAssertionInATaskFailsTheRunEvenIfTheCallerCatchesIt() {
        Runnable task = () -> assertThrows(
                IllegalStateException.class,
                () -> Parallel.forEach(node, List.of(1), item -> {
                    throw new AssertionError("broken");
                }));
        var failure = assertThrows(SimulationFailure.class, () -> cluster.execute(task));
        assertTrue(failure.getMessage().startsWith("n0 failed an assertion: broken"), failure.getMessage());
    }
}
