package kernel;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The watchdog stops a handler that never returns. That takes seconds, so two handlers run at once. */
@Tag("long")
@Isolated
class EndlessHandlerTest {
    private static void assertBothStopped(String what, String first, String second) {
        var other = CompletableFuture.runAsync(() -> assertStopped(what, first));
        assertStopped(what, second);
        other.join();
    }

    private static void assertStopped(String what, String code) {
        String failure = GuardTest.failure(GuardTest.runEcho(code));
        assertTrue(failure.startsWith("n0 " + what) && failure.endsWith("A.java:6"), failure);
    }

    @Test
    void aLoopIsStoppedAndItsLineIsNamed() {
        assertBothStopped(
                "seems to be in an infinite loop, at ",
                "Runnable step = () -> counter++; while (true) try { step.run(); } catch (Throwable e) { counter++; }",
                "Runnable loop = () -> { while (true) counter++; }; loop.run();");
    }

    @Test
    void aBlockedThreadIsStoppedAndItsLineIsNamed() {
        assertBothStopped(
                "blocked its thread, so none",
                "try { new Exchanger<>().exchange(1); } catch (InterruptedException e) { return; }",
                "try { Thread.currentThread().join(1_000_000); } catch (InterruptedException e) { while (true); }");
    }
}
