import kv.Kv;
import node.Node;
import node.RpcError;

/**
 * The sum of the adds that one node has received, stored in seq-kv under the node's id.
 *
 * <p>No other node writes that key, but the node can still conflict with itself. A write that timed out may have
 * happened, a duplicate may arrive much later, and an earlier incarnation may have left a value. Repeating an addition
 * would count it twice, and a late plain write would undo newer ones. So every write is a compare-and-set that carries
 * a unique <i>write id</i>. A late or duplicated request finds another id than it expects and does nothing. After a
 * failed attempt, the stored id tells the node whether its write has happened after all.
 */
final class DurableCount {
    /** The value of a node's key. */
    record Stored(long count, String writeId) {}

    private final Node node;
    private final Kv<Stored> kv;
    private final GroupCommit groupCommit;

    /** What this node believes its key to hold. After a restart that is wrong until the first write has failed. */
    private Stored stored = new Stored(0, "none");

    /** The sum of the adds that are waiting for the next write to start. */
    private long pendingDelta;

    DurableCount(Node node) {
        this.node = node;
        this.kv = new Kv<>(node, Kv.SEQ, Stored.class);
        this.groupCommit = new GroupCommit(node, this::writePendingAdds);
    }

    /** Returns the count that seq-kv is known to have. It includes no add that a crash could still lose. */
    long count() {
        return stored.count();
    }

    /** Returns when seq-kv has the add. A delta of 0 causes a write too, which brings {@link #count} up to date. */
    void add(long delta) {
        pendingDelta += delta;
        groupCommit.awaitNextRun();
    }

    private void writePendingAdds() {
        long delta = pendingDelta;
        pendingDelta = 0;
        var writeId = Long.toHexString(node.random().nextLong())
                + Long.toHexString(node.random().nextLong());
        stored = node.retry(() -> tryWrite(delta, writeId));
    }

    private Stored tryWrite(long delta, String writeId) {
        var updated = new Stored(stored.count() + delta, writeId);
        boolean succeeded = kv.casOrCreate(node.id(), stored, updated);
        if (succeeded) {
            return updated;
        }
        // This read is not stale: seq-kv shows each client its own writes, and only this node writes the key.
        stored = kv.read(node.id()).orElseThrow();
        if (stored.writeId().equals(writeId)) {
            return stored; // An earlier attempt succeeded, but its reply was lost.
        }
        throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "an earlier incarnation of this node wrote " + stored);
    }
}
