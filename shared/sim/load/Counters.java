package sim.load;

import java.util.Map;
import sim.engine.Engine;
import sim.engine.Traffic;

/**
 * What a run had counted at one moment of a load.
 *
 * @param nanos the time since the start of the load
 * @param backlog how many operations had arrived and not ended
 * @param handled how many messages each node and each store had handled
 */
public record Counters(
        long nanos,
        int backlog,
        long allMessages,
        long serverMessages,
        long serverBytes,
        long busiestNodeMessages,
        Map<String, Long> handled) {
    static Counters of(Engine engine, long nanos, int backlog) {
        Traffic traffic = engine.network().traffic();
        return new Counters(
                nanos,
                backlog,
                traffic.all(),
                traffic.servers(),
                traffic.serverBytes(),
                traffic.busiest(engine.nodeIds()),
                engine.network().handled());
    }
}
