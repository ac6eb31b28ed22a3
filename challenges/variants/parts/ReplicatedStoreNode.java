import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import node.Condition;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * Totally available transactions on a replicated {@link LastWriterWinsStore}. A subclass decides which writes a peer is
 * sent.
 *
 * <p>A transaction runs on the node that received it and never awaits, so nothing interleaves with it and no partition
 * can block it. All its writes get one Lamport timestamp. In the background, one task per peer sends updates whenever
 * the store has changed, at the pace of {@link AdaptiveBatching}. A received write counts as a change too, so it finds
 * a way around a broken link. A write that the receiver already has changes nothing, so an idle cluster falls silent.
 *
 * <p>Every update must bring the receiver up to everything that the sender has, and the receiver installs it in one
 * step. A store therefore always reflects whole transactions, together with all transactions that they could have read
 * from. For a client that stays with one running node, this is <i>causal consistency</i>.
 *
 * <p>A node cannot tell whether it has just restarted, so it always begins by fetching every peer's store.
 *
 * <p>Limits:
 *
 * <ul>
 *   <li>A write exists on only one node until the next batch, which takes up to two seconds under light load, longer
 *       with more than 21 nodes, and until the end of a partition. A crash in that time loses it.
 *   <li>Two concurrent transactions can both read 5 and both write 6. No totally available store can prevent such a
 *       lost update.
 *   <li>A restarted node serves clients at once, as the stage requires, so they may miss writes that they had seen
 *       before.
 *   <li>If some node started with its wall clock ahead, a restarted node's writes lose against older ones until it has
 *       received a timestamp from that clock.
 *   <li>Many nodes under light load are the expensive case. Each node forwards every write to all others, including the
 *       one that it came from.
 * </ul>
 */
abstract class ReplicatedStoreNode extends Node {
    private static final long NANOS_PER_MILLI = 1_000_000;

    record Txn(List<Operation> txn) implements Request<TxnOk> {}

    record TxnOk(List<Operation> txn) {}

    /** Written as {@code ["r", key, null]} or {@code ["w", key, value]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Operation(String f, JsonNode k, JsonNode v) {}

    record Update(List<LastWriterWinsStore.Write> writes) implements Request<UpdateOk> {}

    record UpdateOk() {}

    /** Asks for the whole store. */
    record Fetch() implements Request<Update> {}

    final LastWriterWinsStore store = new LastWriterWinsStore();

    private final LamportClock clock = new LamportClock();
    private final AdaptiveBatching batching = new AdaptiveBatching(this);
    private final Condition storeChanged = new Condition(this);
    private String incarnationId;

    ReplicatedStoreNode() {
        whenInitialised(this::startReplication);
        on(Txn.class, request -> new TxnOk(execute(request.txn())));
        on(Fetch.class, request -> new Update(store.snapshot()));
        on(Update.class, (update, sender) -> {
            receiveUpdate(update, sender);
            return new UpdateOk();
        });
    }

    /** Notes that a write has changed the store, whether it came from a client or from a peer. */
    abstract void onInstalled(LastWriterWinsStore.Write write);

    /** Returns whether the store has changes that {@code peer} has not acknowledged. */
    abstract boolean hasUpdateFor(String peer);

    /**
     * Makes one attempt to bring {@code peer} up to date.
     *
     * @throws RpcError if the peer has not acknowledged the update
     */
    abstract UpdateOk sendUpdate(String peer);

    void receiveUpdate(Update update, String sender) {
        install(update.writes());
    }

    void fetchStoreOf(String peer) {
        var reply = retry(() -> rpc(peer, new Fetch()));
        install(reply.writes());
    }

    private void startReplication() {
        // If the clock started at 0, a restarted node's writes would lose against those of its previous incarnation.
        // The wall clock in nanoseconds is ahead of those, because no node runs one transaction per nanosecond.
        clock.advanceTo(now().toEpochMilli() * NANOS_PER_MILLI);
        incarnationId = IncarnationIds.create(this);
        for (var peer : peers()) {
            go(() -> fetchStoreOf(peer));
            go(() -> replicateTo(peer));
        }
    }

    private List<Operation> execute(List<Operation> operations) {
        // Writes are buffered until the end, so only the last write to each key is ever visible to other transactions.
        var buffer = new LinkedHashMap<JsonNode, JsonNode>();
        var results = new ArrayList<Operation>();
        for (var operation : operations) {
            results.add(apply(operation, buffer));
        }
        long time = clock.tick();
        var writes = new ArrayList<LastWriterWinsStore.Write>();
        buffer.forEach((key, value) -> writes.add(new LastWriterWinsStore.Write(key, value, time, incarnationId)));
        install(writes);
        batching.countTransaction();
        return results;
    }

    private Operation apply(Operation operation, Map<JsonNode, JsonNode> buffer) {
        var key = operation.k();
        return switch (operation.f()) {
            case "r" -> new Operation("r", key, buffer.getOrDefault(key, store.read(key)));
            case "w" -> {
                buffer.put(key, operation.v());
                yield operation;
            }
            default ->
                throw new RpcError(
                        RpcError.MALFORMED_REQUEST,
                        "unknown operation \"" + operation.f() + "\"; expected \"r\" or \"w\"");
        };
    }

    /** Installs all writes in one step: this method never awaits. */
    private void install(List<LastWriterWinsStore.Write> writes) {
        for (var write : writes) {
            clock.advanceTo(write.time());
            boolean changedStore = store.install(write);
            if (changedStore) {
                onInstalled(write);
            }
        }
        storeChanged.signalAll();
    }

    private void replicateTo(String peer) {
        while (true) {
            storeChanged.await(() -> hasUpdateFor(peer));
            batching.awaitFirstBatch();
            while (hasUpdateFor(peer)) {
                retry(() -> sendUpdate(peer));
                batching.awaitNextBatch();
            }
        }
    }
}
