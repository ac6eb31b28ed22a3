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
    private final List<String> recentRequestTypes = new ArrayList<>();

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
            node.receive(correspondence.asAsked(message));
        }
    }

    @Override
    void sending(Message message) {
        correspondence.sent(message);
        recentRequestTypes.add(message.type());
    }

    Optional<String> lastRequestType() {
        return recentRequestTypes.reversed().stream().findFirst();
    }

    List<String> takeRequestTypes() {
        List<String> types = List.copyOf(recentRequestTypes);
        recentRequestTypes.clear();
        return types;
    }

    boolean isWaitingFor(String server) {
        return correspondence.openRequestTo(server).isPresent();
    }

    /** Ends the open request to {@code server} with an indefinite error, as a broken connection would. */
    void disconnect(String server) {
        ObjectNode error = Json.MAPPER
                .createObjectNode()
                .put("type", "error")
                .put("in_reply_to", correspondence.openRequestTo(server).orElseThrow())
                .put("code", RpcError.CRASH)
                .put("text", "the judge killed " + server + " before it replied");
        node.receive(new Message(server, id, error));
    }
}
