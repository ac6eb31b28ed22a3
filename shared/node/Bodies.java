package node;

import tools.jackson.databind.node.ObjectNode;

/** Builds the bodies of messages: the protocol's fields, and then a copy of the record's. */
final class Bodies {
    private Bodies() {}

    static ObjectNode ofNotice(Record notice) {
        return withTypeOf(notice).setAll(Json.fieldsOf(notice));
    }

    static ObjectNode ofRequest(Record request, long msgId) {
        return withTypeOf(request).put("msg_id", msgId).setAll(Json.fieldsOf(request));
    }

    static ObjectNode ofReply(Record reply, long requestId) {
        return withTypeOf(reply).put("in_reply_to", requestId).setAll(Json.fieldsOf(reply));
    }

    private static ObjectNode withTypeOf(Record content) {
        String type = content instanceof ErrorReply ? ErrorReply.TYPE : Json.typeOf(content.getClass());
        return Json.MAPPER.createObjectNode().put("type", type);
    }
}
