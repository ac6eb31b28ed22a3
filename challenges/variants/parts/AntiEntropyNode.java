import java.time.Duration;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * The client side of the hardened broadcast solutions. It keeps the values in a {@link ReplicatedLog}, and a subclass
 * decides which nodes exchange them and when.
 *
 * <p>The plain solutions remember which messages they have sent and retry each until it is acknowledged. That record is
 * lost when the sender crashes, and it is wrong once the receiver restarts. With <i>anti-entropy</i> (Demers et al.,
 * 1987), two nodes instead compare what they have and send each other the difference. One mechanism then repairs lost
 * messages, partitions and restarts alike.
 */
abstract class AntiEntropyNode extends Node {
    /** After this long without a change, a node checks whether a crash has left some nodes behind. */
    static final Duration IDLE_PERIOD = Duration.ofSeconds(10);

    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    final ReplicatedLog replica = new ReplicatedLog();

    AntiEntropyNode() {
        whenInitialised(() -> replica.startOwnLog(IncarnationIds.create(this)));
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(replica.values()));
        on(Broadcast.class, request -> {
            broadcast(request.message());
            return new BroadcastOk();
        });
    }

    /** Stores a client's value and starts to replicate it. The client gets its reply when this method returns. */
    abstract void broadcast(JsonNode value);
}
