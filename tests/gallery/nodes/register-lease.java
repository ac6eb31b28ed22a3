///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

import java.util.HashMap;
import java.util.Map;
import kv.Kv;
import node.RpcError;

/** Who has the lease answers from memory. Until when it lasts each node reads from a clock of its own. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    record Lease(String owner, long untilMillis) {}

    private final Kv<Lease> leases = new Kv<>(this, Kv.LIN, Lease.class);
    private final Kv<Map<Long, Long>> stored =
            new Kv<>(this, Kv.LIN, new tools.jackson.core.type.TypeReference<Map<Long, Long>>() {});
    private Map<Long, Long> registers = Map.of();
    private long untilMillis;

    RegisterNode() {
        on(Read.class, m -> new ReadOk(get(m.key())));
        on(Write.class, m -> {
            lead();
            put(m.key(), m.value());
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (get(m.key()) != m.from()) throw new RpcError(RpcError.PRECONDITION_FAILED, "another value is there");
            put(m.key(), m.to());
            return new CasOk();
        });
    }

    private long get(long key) {
        lead();
        if (!registers.containsKey(key)) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none");
        return registers.get(key);
    }

    private void put(long key, long value) {
        registers = new HashMap<>(registers);
        registers.put(key, value);
        stored.write("registers", registers);
    }

    private void lead() {
        long now = now().toEpochMilli();
        if (now < untilMillis) return;
        var old = leases.read("lease");
        if (old.isPresent() && now < old.get().untilMillis())
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, old.get().owner() + " leads");
        if (!leases.casOrCreate("lease", old.orElse(null), new Lease(id(), now + 500)))
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "another was quicker");
        registers = stored.read("registers").orElse(Map.of());
        untilMillis = now + 500;
    }
}
