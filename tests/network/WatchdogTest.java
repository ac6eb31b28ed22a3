package network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import node.RealTimeLoop;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import testing.RealTime;

/** The test makes the watchdog's checks itself, so no time has to pass. */
@Isolated
@RealTime
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchdogTest {
    private final RealTimeLoop loop = new RealTimeLoop(() -> {});
    private final Watchdog watchdog = new Watchdog(loop, Map.of("applying", "split"));
    private final List<String> announced = new ArrayList<>();

    private void checkAndAwaitATurn() {
        long before = loop.turns();
        watchdog.check();
        while (loop.turns() == before) {
            Thread.yield();
        }
    }

    @Test
    void reportsABlockedLoopOnceAndAnIdleOneNever() {
        Background.announceTo(announced::add);
        Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            loop.run();
            return loop;
        }));
        try {
            for (int check = 0; check < 20; check++) {
                checkAndAwaitATurn();
            }
            assertEquals(List.of(), announced);

            var entered = new CompletableFuture<Void>();
            var released = new CompletableFuture<Void>();
            loop.handOver(() -> {
                entered.complete(null);
                released.join();
            });
            entered.join();
            for (int check = 0; check < 20; check++) {
                watchdog.check();
            }
            long stuckTurn = loop.turns();
            released.complete(null);
            while (loop.turns() == stuckTurn) {
                Thread.yield();
            }
            watchdog.check();

            assertEquals(2, announced.size(), announced::toString);
            assertContains(announced.getFirst(), "has not returned", "applying=split");
            assertContains(announced.getLast(), "serves again");
        } finally {
            loop.close();
            Background.announceTo(_ -> {});
        }
    }
}
