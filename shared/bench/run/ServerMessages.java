package bench.run;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import sim.engine.Traffic;

/**
 * The number of server messages of each type, their total size, and how many of them went between peers.
 *
 * <p>The last two are kept here because {@link Outcome.Stats} is a released record, which cannot gain a component. They
 * are no part of a map's equality, so the check that a seed repeats does not depend on them.
 */
final class ServerMessages extends AbstractMap<String, Long> {
    private final Map<String, Long> byType;
    private final long bytes;
    private final long betweenPeers;

    ServerMessages(Traffic traffic) {
        this.byType = traffic.serversByType();
        this.bytes = traffic.serverBytes();
        this.betweenPeers = traffic.peers();
    }

    long bytes() {
        return bytes;
    }

    long betweenPeers() {
        return betweenPeers;
    }

    @Override
    public Set<Entry<String, Long>> entrySet() {
        return byType.entrySet();
    }
}
