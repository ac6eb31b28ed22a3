package node;

import tools.jackson.databind.JsonNode;

/** Refuses a client's request that this node could read, but that its peers could not once it has been passed on. */
final class RequestLimits {
    /** Jackson allows 500 levels, and a node that passes a value on wraps it in a few more. */
    private static final int MAX_DEPTH = 400;

    /** A number may have 10,000 characters, and may be written with a few more than it came with. */
    private static final int MAX_DIGITS = 9_900;

    private RequestLimits() {}

    /** Throws {@link RpcError#MALFORMED_REQUEST} if the body is nested too deeply, or has too long a number. */
    static void check(JsonNode body) {
        check(body, 1);
    }

    private static void check(JsonNode json, int depth) {
        if (json.isContainer()) {
            if (depth > MAX_DEPTH) {
                throw new RpcError(RpcError.MALFORMED_REQUEST, "nested more than " + MAX_DEPTH + " levels deep");
            }
            for (JsonNode child : json) {
                check(child, depth + 1);
            }
        } else if ((json.isBigDecimal() || json.isBigInteger())
                && json.decimalValue().precision() > MAX_DIGITS) {
            throw new RpcError(RpcError.MALFORMED_REQUEST, "a number has more than " + MAX_DIGITS + " digits");
        }
    }
}
