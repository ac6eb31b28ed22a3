package sim.engine;

import java.util.OptionalDouble;
import node.Loop;
import node.Message;
import sim.runtime.NodeEnded;
import tools.jackson.databind.JsonNode;

/**
 * Stops a node that sends messages or sets timers without end, before it fills the memory. The limits grow with the
 * load and with time, because a node that gossips steadily may do so for as long as the run lasts.
 */
final class RunawayLimits {
    private static final long BASE_MESSAGES = 20_000;
    private static final long MESSAGES_PER_OPERATION_AND_NODE = 10;
    private static final long MESSAGES_PER_KEY = 4;
    private static final long MESSAGES_PER_SECOND = 5_000;
    private static final long TIMERS_PER_MESSAGE = 5;
    private static final long BASE_WAITING_HANDLERS = 10_000;
    private static final long BRIEF_BACKLOG_NANOS = 2_000_000_000L;

    private final Loop loop;
    private final int nodeCount;
    private final OptionalDouble expectedOperations;
    private final long startNanos;
    private long clientRequests;

    /** The keys of the maps in clients' requests. A poll can name a thousand, and a node may ask a store about each. */
    private long requestedKeys;

    RunawayLimits(Loop loop, int nodeCount, OptionalDouble expectedOperations) {
        this.loop = loop;
        this.nodeCount = nodeCount;
        this.expectedOperations = expectedOperations;
        this.startNanos = loop.nanoTime();
    }

    /** Checks the sender of {@code latest}, which has sent {@code count} messages by now. */
    void checkMessages(Envelope latest, long count) {
        if (Envelope.isClient(latest.src())) {
            clientRequests++;
            for (JsonNode field : latest.message().body()) {
                requestedKeys += field.isObject() ? field.size() : 0;
            }
        }
        if (count > BASE_MESSAGES && count > maxMessages()) {
            throw NodeEnded.flood("floods the network: it has sent more than " + maxMessages()
                    + " messages, the last one " + latest.message().type() + " to " + latest.dest());
        }
    }

    /** Checks a node that has set {@code count} timers by now. */
    void checkTimers(long count) {
        if (count > BASE_MESSAGES && count > TIMERS_PER_MESSAGE * maxMessages()) {
            throw NodeEnded.runaway(
                    "sets timers without end: it has set more than " + TIMERS_PER_MESSAGE * maxMessages());
        }
    }

    /**
     * Stops nodes that forward a request in a loop. Every hop leaves a handler waiting, and the stacks of those
     * handlers overwhelm the garbage collector long before the limit on messages is reached.
     *
     * <p>A correct node may hold a request from each node for each client request so far, so the limit grows with
     * those. It may also forward in a loop for a moment, while nodes disagree about a leader, so a backlog counts only
     * when it has lasted a while.
     */
    void checkForwarding(WaitingHandlers handlers, Message request) {
        long limit = BASE_WAITING_HANDLERS + nodeCount * clientRequests;
        if (handlers.count() > limit && loop.nanoTime() - handlers.sinceNanos() > BRIEF_BACKLOG_NANOS) {
            throw NodeEnded.flood("floods the network, probably by forwarding requests in a loop: "
                    + handlers.count() + " requests from nodes are waiting for its reply, and it sends another "
                    + request.type() + " to " + request.dest());
        }
    }

    private long maxMessages() {
        double operations = expectedOperations.orElse(clientRequests);
        long forLoad = (long) (MESSAGES_PER_OPERATION_AND_NODE * nodeCount * operations);
        long forTime = MESSAGES_PER_SECOND * ((loop.nanoTime() - startNanos) / 1_000) / 1_000_000;
        return BASE_MESSAGES + forLoad + MESSAGES_PER_KEY * requestedKeys + forTime;
    }
}
