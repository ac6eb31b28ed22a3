package sim.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import node.Json;
import node.Message;
import node.Node;
import node.RpcError;
import sim.runtime.NodeEnvironment;
import tools.jackson.databind.node.ObjectNode;

/** Drives a client. It receives replies only, and no fault affects it. What it throws is a bug in the test. */
final class ClientHost extends Host {
    private final Correspondence correspondence = new Correspondence();
    private final List<ClientRequest> recentRequests = new ArrayList<>();

    ClientHost(Engine engine, String id, Node node, NodeEnvironment environment) {
        super(engine, id, node, environment);
    }

    @Override
    void dispatch(Runnable task) {
        task.run();
    }

    @Override
    void handle(Envelope envelope) {
        Message message = envelope.message();
        correspondence.received(message).ifPresent(engine.incidents()::warn);
        if (message.inReplyTo() != null) {
            if (!recentRequests.isEmpty()) {
                recentRequests.add(recentRequests.removeLast().repliedAt(loop().nanoTime()));
            }
            node.receive(correspondence.asAsked(message));
        }
    }

    @Override
    void sending(Message message) {
        correspondence.sent(message);
        long nowNanos = loop().nanoTime();
        recentRequests.add(new ClientRequest(message.type(), message.dest(), nowNanos, nowNanos));
    }

    List<ClientRequest> recentRequests() {
        return List.copyOf(recentRequests);
    }

    List<String> takeRequestTypes() {
        var types = new ArrayList<String>(recentRequests.size());
        recentRequests.forEach(request -> types.add(request.type()));
        recentRequests.clear();
        return types;
    }

    Optional<Long> openRequestTo(String server) {
        return correspondence.openRequestTo(server);
    }

    /** Ends the open request to {@code server} with an indefinite error, as a broken connection would. */
    void disconnect(String server) {
        breakRequest(server, correspondence.openRequestTo(server).orElseThrow());
    }

    /** As {@link #disconnect}, for any number of open requests. Returns whether there were any. */
    boolean disconnectAll(String server) {
        List<Long> unanswered = correspondence.unansweredTo(server);
        unanswered.forEach(msgId -> loop().after(0, () -> breakRequest(server, msgId)));
        return !unanswered.isEmpty();
    }

    private void breakRequest(String server, long msgId) {
        ObjectNode error = Json.MAPPER
                .createObjectNode()
                .put("type", "error")
                .put("in_reply_to", msgId)
                .put("code", RpcError.CRASH)
                .put("text", "the judge killed " + server + " before it replied");
        node.receive(new Message(server, id, error));
    }
}
