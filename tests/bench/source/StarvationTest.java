package bench.source;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The watchdog must tell a node that loops from one that gets no turn. */
@Isolated
class StarvationTest {
    @Test
    void aThreadWithoutACarrierIsHeldUpButALoopingOneIsNot() {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int count = 2 * (scheduler.getParallelism() + scheduler.getPoolSize());
        var isOver = new AtomicBoolean();
        var looping = new CompletableFuture<Thread>();
        Runnable loop = () -> {
            looping.complete(Thread.currentThread());
            while (!isOver.get()) {
                Thread.onSpinWait();
            }
        };
        try {
            List<Thread> threads = Stream.generate(() -> Thread.startVirtualThread(loop))
                    .limit(count)
                    .toList();

            assertFalse(Starvation.holdsUp(looping.join()));
            assertTrue(threads.stream().anyMatch(Starvation::holdsUp));
        } finally {
            isOver.set(true);
        }
    }
}
