package bench.report.html;

import static bench.report.html.RunData.NONE;
import static bench.run.OperationCounts.CLIENT_CRASH;

import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import node.Json;
import tools.jackson.databind.JsonNode;

/** Encodes the clients' operations. */
final class Operations {
    private final List<RunData.Operation> operations = new ArrayList<>();
    private final Map<Integer, Integer> byLine = new HashMap<>();

    Operations(History<?> history, Pool<String> texts) {
        for (Operation<?> operation : history.operations()) {
            Op<?> invocation = operation.invocation();
            if (invocation.index() >= history.finalPhase() && invocation.f().equals(CLIENT_CRASH)) {
                continue; // This is no fault. It only opens a fresh client for a log's final polls.
            }
            Op<?> completion = operation.completion();
            byLine.put(invocation.index(), operations.size());
            int result = NONE;
            Op.Type outcome = Op.Type.INFO;
            if (completion != null) {
                byLine.put(completion.index(), operations.size());
                result = texts.add(completion.error() == null ? describe(completion) : completion.error());
                outcome = completion.type();
            }
            operations.add(new RunData.Operation(
                    texts.add(invocation.f()),
                    texts.add(describe(invocation)),
                    result,
                    outcome.name().toLowerCase(Locale.ROOT)));
        }
    }

    /** Returns the operation that a line of the history invokes or completes. */
    int ofLine(int line) {
        return byLine.getOrDefault(line, NONE);
    }

    List<RunData.Operation> all() {
        return operations;
    }

    /** Returns, for example, {@code broadcast 702}. */
    private static String describe(Op<?> line) {
        if (line.f().equals(CLIENT_CRASH)) {
            return "a restart of this client";
        }
        var words = new StringJoiner(" ").add(line.f());
        JsonNode action = Json.MAPPER.valueToTree(line.action());
        for (JsonNode value : action) {
            if (!value.isNull()) {
                words.add(value.toString());
            }
        }
        return words.toString();
    }
}
