package node;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/** The requests that a node has sent and that have no reply yet. A reply finds its request by the message id. */
final class OpenRequests {
    /** Nodes in some languages read an id as a 32-bit number. */
    static final long MAX_FIRST_ID = 1L << 30;

    /** A request stays open this long after its timeout, so that a late reply can make the next timeout longer. */
    private static final Duration KEPT_AFTER_TIMEOUT = Duration.ofSeconds(30);

    private record OpenRequest(String dest, Class<?> type, long sentNanos, Loop.Await<ObjectNode> reply) {}

    private final NodeContext context;
    private final FailureReports failures;
    private final Map<Long, OpenRequest> byId = new HashMap<>();
    private final RoundTrips roundTrips = new RoundTrips();
    private long nextId;

    OpenRequests(NodeContext context, FailureReports failures) {
        this.context = context;
        this.failures = failures;
    }

    void numberFrom(long firstId) {
        nextId = firstId;
    }

    /** Sends a request, and awaits the body of its reply. Throws an {@link RpcError} if the timeout comes first. */
    ObjectNode sendAndAwait(String dest, Record request, Duration timeout) {
        long msgId = nextId++;
        Loop.Await<ObjectNode> reply = context.promise();
        byId.put(msgId, new OpenRequest(dest, request.getClass(), context.nanoTime(), reply));

        var purpose = new TimerPurpose.RpcTimeout(dest, request.getClass(), () -> byId.containsKey(msgId));
        context.driver().after(timeout, purpose, () -> timeOut(msgId, timeout));
        context.driver().send(new Message(context.id(), dest, Bodies.ofRequest(request, msgId, context)));
        return reply.get(); // Other tasks run until receiveReply() or timeOut() settles the promise.
    }

    void receiveReply(Message message, long arrivalNanos) {
        Long msgId = message.inReplyTo();
        OpenRequest request = byId.get(msgId);
        if (request == null || !request.dest().equals(message.src())) {
            return; // a duplicate, a very late reply, or one from the wrong node
        }
        byId.remove(msgId);
        roundTrips.learn(request.dest(), request.type(), request.sentNanos(), arrivalNanos);
        request.reply().complete(message.body()); // No effect after a timeout: a promise keeps its first result.
    }

    private void timeOut(long msgId, Duration timeout) {
        OpenRequest request = byId.get(msgId);
        if (request == null) {
            return; // The reply came in time.
        }
        String text = request.dest() + " did not reply within " + timeout.toMillis() + " ms";
        request.reply().fail(new RpcError(RpcError.TIMEOUT, text));
        context.driver().after(KEPT_AFTER_TIMEOUT, () -> byId.remove(msgId));
    }

    /** Returns a reply's record. Throws an {@link RpcError} if the reply is an error, or does not fit the record. */
    <R> R readReply(String sender, ObjectNode body, Class<R> type, BiFunction<ObjectNode, Class<R>, R> reader) {
        String actualType = body.path("type").asString("");
        if (actualType.equals(ErrorReply.TYPE)) {
            int code = body.path("code").asInt(RpcError.CRASH);
            throw RpcError.answeredBy(sender, code, body.path("text").asString(""));
        }
        if (!actualType.equals(Json.typeOf(type))) {
            throw RpcError.malformedReply(sender, "expected " + Json.typeOf(type) + ", got " + body);
        }
        try {
            return Observers.read(body, type, () -> reader.apply(body, type));
        } catch (JacksonException e) {
            // Advice on how to declare the record helps only between nodes, where the author chooses the messages.
            String problem = context.isNode(sender) ? failures.reportMisfit(e) : Misfit.tell(e);
            throw RpcError.malformedReply(sender, problem + " in " + body);
        }
    }

    Duration timeout(String dest, Class<?> type) {
        return roundTrips.timeout(dest, type);
    }

    Duration timeoutOfOthers(String dest, Class<?> type) {
        return context.nodes().stream()
                .filter(node -> node.equals(context.id()) || !node.equals(dest))
                .map(node -> timeout(node, type))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    Duration medianTimeout(Class<?> type) {
        List<Duration> ascending = context.nodes().stream()
                .map(node -> timeout(node, type))
                .sorted()
                .toList();
        return Collections.max(List.of(ascending.get(ascending.size() / 2), RoundTrips.FIRST_TIMEOUT));
    }
}
