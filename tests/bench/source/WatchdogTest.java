package bench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.source.Watchdog.Seen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sim.engine.VirtualTime;
import sim.runtime.NodeEnded;

/** What the watchdog does when it has looked often enough. Here it looks as fast as it can. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchdogTest {
    private static final String DEAF = """
        import java.util.concurrent.Phaser;
        import java.util.function.Consumer;
        import node.Node;

        final class DeafNode extends Node implements Consumer<Phaser> {
            public void accept(Phaser gate) {
                gate.arriveAndAwaitAdvance();
            }
        }
        """;

    @Test
    void whoDoesNotComeBackIsLeftAlone(@TempDir Path folder) throws IOException, SourceProblem {
        var file = Files.writeString(folder.resolve("deaf.java"), DEAF);
        @SuppressWarnings("unchecked")
        var node = (Consumer<Phaser>) NodeSource.read(file).load().get();
        var gate = new Phaser(2);
        var end = new CompletableFuture<String>();
        var loop = new VirtualTime(new SplittableRandom(1));
        loop.after(0, () -> {
            end.complete(assertThrows(NodeEnded.class, () -> node.accept(gate)).getMessage());
            Guard.ended();
        });
        var run = CompletableFuture.supplyAsync(
                () -> assertThrows(NodeEnded.class, loop::run).getMessage());
        while (gate.getArrivedParties() == 0) Thread.onSpinWait();

        for (var seen = Seen.at(loop.turns()); seen != null; ) {
            // Other tests can keep the node's thread from a carrier, and until it parks it looks busy.
            if (Watchdog.isWaiting(loop.runner().orElseThrow().getState())) {
                seen = Watchdog.look(loop, seen);
            }
        }
        assertEquals(Hazard.WAITING + ": see deaf.java:7", run.join());

        gate.arrive(); // should it come back after all, it ends at its next step
        assertEquals(
                "blocked its thread, so none of its handlers could run; wait with sleep(), rpc() or promise() instead",
                end.join());
    }
}
