//SOURCES FailureDetector.java

import java.time.*;
import java.util.*;
import node.*;

/**
 * Ends the race for slots. The first live node is the writer, and the others hand their writes over to it.
 *
 * <p>During a fault, nodes can disagree on which one that is. Two writers are slow but never wrong: the store still
 * decides every slot, and a write that both of them store is applied once.
 */
final class Writer implements Appender {
    /** Enough for a node that keeps up. One that is further behind reads the store, which spares the writer. */
    private static final int MAX_REPLY_BYTES = 100_000;

    /** Until a hand-over has been timed, assume a slow network. */
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(1);

    /** A hand-over may take this many times as long as the one before, since a rival writer can slow it down. */
    private static final int TIMEOUT_FACTOR = 5;

    /** On a fast network, a brief pause must not look like a crash. */
    private static final long MIN_TIMEOUT_MILLIS = 50;

    /** A client waits five seconds, so the first attempt must leave time to try another writer. */
    private static final long MAX_TIMEOUT_MILLIS = 2000;

    /** {@code nextSlot} is the first slot that the sender has not applied. */
    record HandOver(List<Write> writes, long nextSlot) implements Request<HandOverOk> {}

    /** {@code missed} has the slots from the sender's {@code nextSlot} on. It may stop before {@code end}. */
    record HandOverOk(List<Claim> missed, long end) {}

    private final Node node;
    private final SlotCache cache;
    private final Sequence sequence;
    private final FailureDetector detector;

    /** Marks the writer in the simulator's pictures, and has no other effect. */
    private final SimulatorHints hints;

    /** This node's own way to the store. It makes one call at a time, so its claims do not race with each other. */
    private final Rounds ownRounds;

    /** How long the first attempt of a hand-over waits. It follows the time that the latest one took. */
    private Duration usualTimeout = FIRST_TIMEOUT;

    Writer(Node node, SlotCache cache, Sequence sequence) {
        this.node = node;
        this.cache = cache;
        this.sequence = sequence;
        detector = new FailureDetector(node);
        hints = new SimulatorHints(node);
        ownRounds = Rounds.oneAtATime(node, sequence);
    }

    @Override
    public void append(List<Write> writes) {
        Duration timeout = usualTimeout;
        while (!detector.firstLiveNode().equals(node.id())) {
            hints.label("role", "");
            try {
                handOver(detector.firstLiveNode(), writes, timeout);
                return;
            } catch (RpcError error) {
                if (error.code() != RpcError.TIMEOUT) {
                    throw error; // The writer's round failed. A real store can reject a call, as when it is full.
                }
                // If the writer is gone, the pings find the next one. A ping is one round trip, a hand-over two.
                detector.pingEarlierNodes(timeout.dividedBy(2));
                timeout = timeout.multipliedBy(2); // If the writer is only slow, give it longer.
            }
        }
        hints.label("role", "writer");
        ownRounds.append(writes);
    }

    // tag::handOver[]
    private void handOver(String writer, List<Write> writes, Duration timeout) {
        var request = new HandOver(writes, sequence.nextSlot());
        Instant start = node.now();
        HandOverOk reply = node.rpc(writer, request, timeout);
        usualTimeout = timeoutAfter(Duration.between(start, node.now()));
        sequence.learn(request.nextSlot(), reply.missed());
        if (sequence.nextSlot() < reply.end()) { // Rule 2: apply the writes before acknowledging them.
            ownRounds.append(List.of()); // With no writes, this reads the remaining slots from the store.
        }
    }

    /** Any node does this when asked, even if it takes another node for the writer. */
    HandOverOk appendForPeer(HandOver request) {
        hints.label("role", "writer"); // Names this node in the simulator's pictures.
        ownRounds.append(request.writes());
        return new HandOverOk(cache.cachedFrom(request.nextSlot(), MAX_REPLY_BYTES), sequence.nextSlot());
    }
    // end::handOver[]

    private static Duration timeoutAfter(Duration took) {
        return Duration.ofMillis(Math.clamp(TIMEOUT_FACTOR * took.toMillis(), MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS));
    }
}
