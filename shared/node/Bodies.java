package node;

import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the bodies of messages: the protocol's fields, and then a copy of the record's.
 *
 * <p>Jackson also writes a record's getters, so {@code getType()} competes with the message's type. The record's name
 * wins if the receiver will look for that name. Otherwise the getter is the way to choose another type.
 */
final class Bodies {
    private Bodies() {}

    static ObjectNode ofNotice(Record notice, NodeContext sender) {
        return of(notice, sender.hasHandlerFor(notice.getClass()), body -> body);
    }

    static ObjectNode ofRequest(Record request, long msgId, NodeContext sender) {
        return of(request, sender.hasHandlerFor(request.getClass()), body -> body.put("msg_id", msgId));
    }

    static ObjectNode ofReply(Record reply, long requestId, boolean isToNode) {
        return of(reply, isToNode, body -> body.put("in_reply_to", requestId));
    }

    private static ObjectNode of(Record content, boolean isReadByName, UnaryOperator<ObjectNode> putId) {
        String type = content instanceof ErrorReply ? ErrorReply.TYPE : Json.typeOf(content.getClass());
        return Observers.write(content, () -> {
            ObjectNode body = putId.apply(Json.MAPPER.createObjectNode().put("type", type));
            body.setAll(Json.fieldsOf(content));
            if (isReadByName) {
                body.put("type", type);
            }
            return putId.apply(body); // again, in case a getter has replaced it
        });
    }
}
