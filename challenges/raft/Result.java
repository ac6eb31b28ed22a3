import node.Json;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** The outcome of an operation. An error is a value here, because it has to be stored and sent like any other. */
record Result(Outcome outcome, JsonNode value) {
    enum Outcome {
        OK,
        NO_SUCH_KEY,
        OTHER_VALUE,

        /** Any other error. The value has its code and its text. */
        REFUSED
    }

    private record Refusal(int code, String text) {}

    static Result refusal(int code, String text) {
        return new Result(Outcome.REFUSED, Json.toTree(new Refusal(code, String.valueOf(text))));
    }

    /** Returns the value, or throws the error that the client gets. */
    JsonNode valueOrThrow() {
        return switch (outcome) {
            case OK -> value;
            case NO_SUCH_KEY -> throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "the key does not exist");
            case OTHER_VALUE -> throw new RpcError(RpcError.PRECONDITION_FAILED, "the current value is " + value);
            case REFUSED -> {
                Refusal refusal = Json.fromTree(value, Refusal.class);
                throw new RpcError(refusal.code(), refusal.text());
            }
        };
    }
}
