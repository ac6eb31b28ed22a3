package bench.run;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import sim.engine.Traffic;

/**
 * The number of server messages of each type, and their total size.
 *
 * <p>The size is kept here because {@link Outcome.Stats} is a released record, which cannot gain a component. It is no
 * part of a map's equality, so the check that a seed repeats does not depend on it.
 */
final class ServerMessages extends AbstractMap<String, Long> {
    private final Map<String, Long> byType;
    private final long bytes;

    ServerMessages(Traffic traffic) {
        this.byType = traffic.serversByType();
        this.bytes = traffic.serverBytes();
    }

    long bytes() {
        return bytes;
    }

    @Override
    public Set<Entry<String, Long>> entrySet() {
        return byType.entrySet();
    }
}
