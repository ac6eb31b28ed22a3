package bench.check;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workload;
import bench.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import node.Json;

/**
 * Finds a failed node's handlers for requests that only the clients of other workloads send, such as {@code topology} in
 * a counter. Whatever such a handler was meant to start has never started, and no trace can show that.
 */
public final class UnusedHandlers {
    private static final Pattern HANDLER = Pattern.compile("\\bon\\(\\s*(?:\\w+\\.)*(\\w+)\\.class");
    private static final Pattern COMMENT = Pattern.compile("//.*|(?s:/\\*.*?\\*/)");

    private UnusedHandlers() {}

    /** Returns a note for each such handler, or none if the check did not fail. */
    public static List<String> of(CheckResult result) {
        if (result.firstFailure().isEmpty()) {
            return List.of();
        }
        Run run = result.firstFailure().get();
        List<NodeSource> files = result.request()
                .subject()
                .simulator()
                .map(UnusedHandlers::ownFiles)
                .orElse(List.of());
        String allCode = files.stream().map(UnusedHandlers::code).collect(Collectors.joining("\n"));
        var notes = new ArrayList<String>();
        for (NodeSource file : files) {
            String code = code(file);
            for (MatchResult handler : HANDLER.matcher(code).results().toList()) {
                String record = handler.group(1);
                long line = code.substring(0, handler.end()).lines().count();
                foreignTypes(run.trial().workload()).stream()
                        .filter(type -> type.replace("_", "").equals(record.toLowerCase(Locale.ROOT)))
                        .filter(type ->
                                !run.outcome().stats().serverMessagesByType().containsKey(type))
                        .filter(_ -> !creates(allCode, record))
                        .forEach(type -> notes.add(
                                "the handler for `%s` at %s:%d never ran, because the %s workload never sends that request"
                                        .formatted(
                                                type,
                                                file.fileName(),
                                                line,
                                                run.trial().workload().name())));
            }
        }
        return notes;
    }

    /** The nodes may use the same name for a message of their own, which this run happened not to need. */
    private static boolean creates(String code, String record) {
        return Pattern.compile("\\bnew\\s+(\\w+\\.)*" + record + "\\b|\\b" + record + "::new")
                .matcher(code)
                .find();
    }

    /** The workloads of stages 8 and 9 list no requests, and share many with others. A user's own may send any. */
    private static List<String> foreignTypes(Workload<?> workload) {
        List<String> own = types(workload.warmUpRequests());
        if (own.isEmpty()) {
            return Workloads.names().contains(workload.name()) ? List.of("topology") : List.of();
        }
        return types(Workloads.warmUpRequests()).stream()
                .filter(type -> !own.contains(type))
                .toList();
    }

    private static List<String> types(List<String> bodies) {
        return bodies.stream()
                .map(body -> Json.MAPPER.readTree(body).path("type").asString())
                .distinct()
                .toList();
    }

    private static List<NodeSource> ownFiles(SimulatedRunner runner) {
        try {
            return runner.source().ownFiles();
        } catch (SourceProblem _) {
            return List.of(runner.source()); // A further file has gone since the node was compiled.
        }
    }

    /** Returns the text without its comments, on the same lines. */
    private static String code(NodeSource file) {
        return COMMENT.matcher(file.text())
                .replaceAll(comment -> comment.group().replaceAll(".", ""));
    }
}
