package sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import node.Condition;
import node.Node;
import node.Request;
import node.ResettableTimer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sim.event.TimerLog;
import sim.event.Trace;
import sim.fault.FaultSchedule;

/** A trace knows which timers are running, and a fault can fire one early. */
class TimersTest {
    record Ping() implements Request<PingOk> {}

    record PingOk() {}

    static final class Sleeper extends Node {
        int alarms;
        final ResettableTimer alarm = new ResettableTimer(this, () -> alarms++);
        final Condition woken = new Condition(this);

        Sleeper() {
            on(Ping.class, _ -> new PingOk());
            every(ofMillis(100), woken::signalAll);
        }
    }

    private final Simulator simulator = new Simulator(1, Trace::new);
    private final Cluster<Sleeper> cluster = simulator.latency(ofMillis(10)).cluster(2, Sleeper::new);
    private final Sleeper node = cluster.node("n0");

    @AfterEach
    void close() {
        simulator.close();
    }

    private void start(Runnable task) {
        cluster.execute(() -> node.go(task));
        cluster.runFor(ofMillis(1));
    }

    private List<String> running() {
        return cluster.trace().timerLog().periods().stream()
                .filter(period ->
                        period.node().equals("n0") && period.endNanos().isEmpty())
                .map(TimerLog.Period::name)
                .sorted()
                .toList();
    }

    @Test
    void aTimerRunsUntilItFiresOrIsNoLongerNeeded() {
        start(() -> node.alarm.reset(ofSeconds(9)));
        start(() -> node.alarm.reset(ofMillis(50)));
        start(() -> node.woken.await(() -> node.alarms > 0, ofSeconds(9)));
        start(() -> node.rpc("n1", new Ping(), ofSeconds(9)));
        start(() -> node.sleep(ofSeconds(9)));
        assertEquals(List.of("alarm", "await woken", "every 100 ms", "ping to n1", "sleep"), running());

        cluster.runFor(ofSeconds(1));
        assertEquals(List.of("every 100 ms", "sleep"), running());

        cluster.crash("n0");
        assertEquals(List.of(), running());
    }

    @Test
    void theNextTimerOfANameFiresEarlyAndOnlyOnce() {
        start(() -> node.after(ofSeconds(9), () -> node.alarms += 10));
        start(() -> node.after(ofSeconds(8), () -> node.alarms += 1));

        cluster.inject(FaultSchedule.EMPTY.fireTimer(ofSeconds(5), "n0", "after"));
        cluster.runFor(ofSeconds(6));
        assertEquals(1, node.alarms);

        cluster.runFor(ofSeconds(6));
        assertEquals(11, node.alarms);
    }

    @Test
    void aPausedNodeRunsTheTaskWhenItResumes() {
        start(() -> node.alarm.reset(ofSeconds(9)));
        cluster.pause("n0");
        cluster.fireTimer("n0", "alarm");
        cluster.runFor(ofMillis(1));
        assertEquals(0, node.alarms);

        cluster.resume("n0");
        cluster.runFor(ofMillis(1));
        assertEquals(1, node.alarms);
    }

    @Test
    void aCancelledTimerCannotBeFired() {
        start(() -> node.alarm.reset(ofSeconds(9)));
        start(node.alarm::cancel);

        var refusal = assertThrows(IllegalArgumentException.class, () -> cluster.fireTimer("n0", "alarm"));

        assertTrue(refusal.getMessage().endsWith("it has [every 100 ms]"), refusal.getMessage());
    }
}
