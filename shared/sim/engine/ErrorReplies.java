package sim.engine;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import node.Message;
import node.RpcError;
import text.Plural;

/** Counts the errors between servers that point to a bug, as opposed to a refusal or a timeout. */
public final class ErrorReplies {
    private record Tally(Message first, long count) {}

    private final Map<Integer, Tally> byCode = new LinkedHashMap<>();

    void sent(Message error) {
        int code = error.body().path("code").asInt(RpcError.TIMEOUT);
        if (code == RpcError.NOT_SUPPORTED || code == RpcError.MALFORMED_REQUEST || code == RpcError.CRASH) {
            byCode.merge(code, new Tally(error, 1), (earlier, _) -> new Tally(earlier.first(), earlier.count() + 1));
        }
    }

    /**
     * Returns a sentence about the first kind of these errors, if there was any.
     *
     * @param hadFaults whether faults can explain a handler that gave up
     */
    public Optional<String> remark(boolean hadFaults) {
        return byCode.entrySet().stream()
                .filter(entry -> !hadFaults || entry.getKey() != RpcError.CRASH)
                .findFirst()
                .map(entry -> describe(entry.getKey(), entry.getValue()));
    }

    private static String describe(int code, Tally tally) {
        Message first = tally.first();
        String count = String.format(Locale.ROOT, "%,d", tally.count());
        String text = first.body().has("text") ? ": " + first.body().get("text") : "";
        return "servers sent each other " + count + " " + Plural.noun(tally.count(), "reply") + " with error " + code
                + "; the first was from " + first.src() + " to " + first.dest() + text;
    }
}
