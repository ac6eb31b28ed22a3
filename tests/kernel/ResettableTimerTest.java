package kernel;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.MonotonicClock;
import node.Node;
import node.ResettableTimer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.Simulator;

/** The timer, measured with the monotonic clock. */
class ResettableTimerTest {
    private static final class Follower extends Node {
        private final MonotonicClock clock = new MonotonicClock(this);
        private final List<Duration> timeouts = new ArrayList<>();
        private Duration start;
        private final ResettableTimer timer = new ResettableTimer(this, () -> timeouts.add(clock.since(start)));
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Follower> cluster = simulator.cluster(1, Follower::new);
    private final Follower follower = cluster.node("n0");

    ResettableTimerTest() {
        follower.start = follower.clock.now();
    }

    private void resetAndRun(int delayMillis, int runMillis) {
        cluster.execute(() -> follower.timer.reset(ofMillis(delayMillis)));
        cluster.runFor(ofMillis(runMillis));
    }

    @Test
    void onlyTheLastDeadlineCounts() {
        resetAndRun(300, 200);
        resetAndRun(900, 200);
        assertTrue(follower.timer.isRunning());
        resetAndRun(50, 2000);
        assertEquals(List.of(ofMillis(450)), follower.timeouts);
        assertFalse(follower.timer.isRunning());
    }

    @Test
    void aCancelledTimerCanStartAgain() {
        resetAndRun(300, 200);
        follower.timer.cancel();
        cluster.runFor(ofMillis(800));
        resetAndRun(300, 1000);
        assertEquals(List.of(ofMillis(1300)), follower.timeouts);
    }

    @Test
    void aWrongWallClockChangesNothing() {
        resetAndRun(300, 100);
        cluster.skewClock("n0", ofHours(-1));
        cluster.runFor(ofMillis(1000));
        assertEquals(List.of(ofMillis(300)), follower.timeouts);
    }
}
