package sim;

import node.Json;
import node.Message;
import sim.engine.Envelope;

/** A message on its way, as the predicates of {@link ClusterNetwork} see it. */
public record SentMessage(Message message) {
    public String src() {
        return message.src();
    }

    public String dest() {
        return message.dest();
    }

    /** Whether neither end is a client. A service counts as a server. */
    public boolean isBetweenServers() {
        return !Envelope.isClient(src()) && !Envelope.isClient(dest());
    }

    /** Returns the type on the wire, such as {@code request_vote}. */
    public String type() {
        return message.type();
    }

    /** Whether the message has the type of this record. */
    public boolean is(Class<? extends Record> type) {
        return type().equals(Json.typeOf(type));
    }

    /**
     * Reads the message as a record.
     *
     * @throws IllegalArgumentException if it has another type
     */
    public <M extends Record> M as(Class<M> type) {
        if (!is(type)) {
            throw new IllegalArgumentException(
                    "this is a " + type() + " message, not a " + type.getSimpleName() + "; check with is() first");
        }
        return Json.MAPPER.treeToValue(message.body(), type);
    }
}
