package sim.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sim.runtime.NodeCode;
import sim.runtime.NodeEnded;
import sim.runtime.NodeEnded.Reason;

/** What nodes did wrong in a run, apart from what their replies show. */
public final class Incidents {
    /** Something that fails the run. */
    public record Failure(String text, Reason reason) {}

    /** Guarded by this object's lock, because a node that starts a thread is reported from that thread. */
    private final Map<String, Failure> failures = new LinkedHashMap<>();

    private final Map<Warning, Long> warnings = new LinkedHashMap<>();

    public void fail(String text) {
        fail(text, Reason.MISCONDUCT);
    }

    public synchronized void fail(String text, Reason reason) {
        failures.putIfAbsent(text, new Failure(text, reason));
    }

    /** Records that {@code thrown} has stopped a node, with the line of the node's code that it came from. */
    void fail(String node, Throwable thrown) {
        String what = switch (thrown) {
            case NodeEnded ended -> ended.getMessage();
            case AssertionError _ ->
                "failed an assertion" + (thrown.getMessage() == null ? "" : ": " + thrown.getMessage());
            default -> "threw " + NodeCode.describe(thrown);
        };
        Reason reason = switch (thrown) {
            case NodeEnded ended -> ended.reason();
            case AssertionError _ -> Reason.INVARIANT;
            case OutOfMemoryError _ -> Reason.RUNAWAY;
            default -> Reason.MISCONDUCT;
        };
        String where = NodeCode.place(thrown.getStackTrace())
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        fail(node + " " + what + where, reason);
    }

    public synchronized boolean hasFailures() {
        return !failures.isEmpty();
    }

    /** Returns each failure once, the earliest first. */
    public synchronized List<Failure> failures() {
        return List.copyOf(failures.values());
    }

    /** Records something that the protocol does not provide for, but Maelstrom tolerates. */
    public void warn(Warning warning) {
        warnings.merge(warning, 1L, Long::sum);
    }

    /** Returns the warnings, each with the number of its occurrences. */
    public Map<Warning, Long> warnings() {
        return Collections.unmodifiableMap(warnings);
    }
}
