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
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    /** Runs two tasks for a caller that catches what it gets. */
    private RuntimeException catchFrom(Runnable first, Runnable second) {
        var caught = new ArrayList<RuntimeException>();
        cluster.execute(() -> {
            caught.add(assertThrows(
                    RuntimeException.class, () -> Parallel.forEach(node, List.of(first, second), Runnable::run)));
            node.sleep(Duration.ofMinutes(1));
        });
        return caught.getFirst();
    }

    private Runnable throwsAfter(int millis, RuntimeException exception) {
        return () -> {
            node.sleep(Duration.ofMillis(millis));
            throw exception;
        };
    }

    /** The simulator fails a test in which a node reports an exception. */
    private static void assertReportsTheBug(Executable run) {
        String failure = assertThrows(SimulationFailure.class, run).getMessage();
        assertTrue(failure.startsWith("n0 threw java.lang.ArithmeticException: bug, at ParallelTest.java:"), failure);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aBugIsReportedWhetherItComesBeforeOrAfterTheCallersError(int millis) {
        var busy = new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "busy");
        var bug = new ArithmeticException("bug");
        assertReportsTheBug(() -> catchFrom(throwsAfter(10, busy), throwsAfter(millis, bug)));
    }

    @Test
    void neitherTheCallersExceptionNorAnotherRpcErrorIsReported() {
        var expected = new IllegalArgumentException("expected");
        var timeout = new RpcError(RpcError.TIMEOUT, "no reply");
        assertEquals(expected, catchFrom(throwsAfter(10, expected), throwsAfter(0, timeout)));
        assertEquals(List.of(), cluster.log());
    }

    @Test
    void aBugIsReportedWhileAnEarlierTaskWaitsForEver() {
        List<Runnable> tasks = List.of(() -> node.promise().get(), throwsAfter(0, new ArithmeticException("bug")));
        assertReportsTheBug(() -> cluster.execute(() -> Parallel.forEach(node, tasks, Runnable::run)));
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
