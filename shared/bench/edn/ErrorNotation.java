package bench.edn;

import bench.history.Op;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Why an operation was not ok. Of an error that a node answered Maelstrom notes the name and the text; but its clients of
 * counters and sets expect none, and there Jepsen notes what was thrown. Either is here what it is in a history of our own.
 */
final class ErrorNotation {
    private static final Map<String, Integer> CODES = Map.ofEntries( // by Maelstrom's name
            Map.entry("timeout", 0),
            Map.entry("node-not-found", 1),
            Map.entry("not-supported", 10),
            Map.entry("temporarily-unavailable", 11),
            Map.entry("malformed-request", 12),
            Map.entry("crash", 13),
            Map.entry("abort", 14),
            Map.entry("key-does-not-exist", 20),
            Map.entry("key-already-exists", 21),
            Map.entry("precondition-failed", 22),
            Map.entry("txn-conflict", 30));

    private ErrorNotation() {}

    /** @param fields of the line; null where they name no error */
    static String read(Map<String, Object> fields) {
        if (fields.get("error") == null) return null;
        var error = answered(fields.get("exception"), fields.get("error"));
        if (!(error instanceof List<?> parts)) return String.valueOf(error);
        var words = parts.stream().map(String::valueOf).toList();
        var code = words.size() == 2 ? CODES.get(words.getFirst()) : null;
        return code != null ? Op.error(code, words.getLast()) : String.join(": ", words);
    }

    /** The name and the text of the error that a node answered; {@code otherwise} where it was another exception, or none. */
    private static Object answered(Object exception, Object otherwise) {
        return exception instanceof Map<?, ?> thrown
                        && thrown.get("data") instanceof Map<?, ?> data
                        && data.get("body") instanceof Map<?, ?> answer
                        && "rpc-error".equals(data.get("type"))
                ? Arrays.asList(data.get("name"), answer.get("text")) // which may be null
                : otherwise;
    }
}
