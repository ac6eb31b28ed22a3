package bench.explain;

import bench.explain.experiment.Replays;
import bench.explain.finding.DecidingSteps;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.run.Failure;
import bench.slice.FieldProbe;
import bench.slice.FieldRecorder.NodeField;
import bench.slice.FieldRecorder.Read;
import bench.slice.Watchpoint.Version;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import sim.event.Place;
import text.Durations;

/**
 * The fields that the deciding steps read, each with its value at the last read, and its last change before that.
 *
 * <p>The table takes two replays, and works in a run of any length. The first notes which fields those steps read, and
 * the second watches only those fields from the start. If the user's line called given code that made a change, the row
 * names the user's line.
 *
 * <p>A wrong value gets no table, because most fields that a handler reads have nothing to do with it. The trace marks
 * the changes of those that hold or replace the value.
 */
record FieldTable(String occasion, List<Row> rows) {
    static final FieldTable EMPTY = new FieldTable("", List.of());

    /** Marks the table's lines in {@link Explanation#why}. */
    static final String INDENT = "  ";

    private static final int MAX_ROWS = 8;
    private static final int MAX_WATCHED = 48;
    private static final int NAME_WIDTH = 36;
    private static final int VALUE_WIDTH = 28;
    private static final int ALIGNED_NAME = 28;
    private static final int ALIGNED_VALUE = 14;

    /** @param before the value before the last change, or an empty text */
    record Row(String node, String name, String value, String since, String before) {}

    static FieldTable of(DecidingSteps steps, EventGraph graph, Failure failure, Replays replays) throws SourceProblem {
        if (steps.spans().isEmpty() || replays.isStopped()) {
            return EMPTY;
        }
        Nodes nodes;
        try {
            nodes = replays.source().loadProbed((_, method) -> new FieldProbe(method));
        } catch (IllegalArgumentException | LinkageError _) {
            return EMPTY; // A method has outgrown the JVM's limit.
        }
        QuotedLines source = QuotedLines.of(replays.source());
        List<NodeField> watched =
                ranked(new FieldReplay(replays, graph, steps, List.of()).run(nodes, failure), graph, source).stream()
                        .map(Read::field)
                        .limit(MAX_WATCHED)
                        .toList();
        if (watched.isEmpty()) {
            return EMPTY;
        }
        List<Row> rows =
                ranked(new FieldReplay(replays, graph, steps, watched).run(nodes, failure), graph, source).stream()
                        .flatMap(read ->
                                read.version().map(version -> row(read.field(), version, graph, source)).stream())
                        .toList();
        return new FieldTable(steps.occasion(), rows);
    }

    /**
     * Returns the last read of each field, without the maps that only led to another field. Those that the user's own
     * code reads, and changes after init, come first. Among equals the tasks take turns, each from its last read
     * backwards.
     */
    private static List<Read> ranked(List<Read> reads, EventGraph graph, QuotedLines source) {
        Map<NodeField, List<Read>> byField = reads.reversed().stream()
                .collect(Collectors.groupingBy(Read::field, LinkedHashMap::new, Collectors.toList()));
        Map<NodeField, Integer> relevance = byField.keySet().stream()
                .filter(field -> byField.keySet().stream().noneMatch(other -> other.isWithin(field)))
                .collect(Collectors.toMap(field -> field, field -> relevance(byField.get(field), graph, source)));
        record Queue(int task, int relevance) {}
        var queues = new HashMap<Queue, Set<NodeField>>();
        var positions = new LinkedHashMap<NodeField, Integer>();
        for (Read read : reads.reversed()) {
            if (relevance.containsKey(read.field())) {
                Set<NodeField> queue = queues.computeIfAbsent(
                        new Queue(read.task(), relevance.get(read.field())), _ -> new HashSet<>());
                queue.add(read.field());
                positions.merge(read.field(), queue.size(), Math::min);
            }
        }
        Comparator<NodeField> byRelevance = Comparator.comparing(field -> -relevance.get(field));
        List<NodeField> inTurns = positions.keySet().stream()
                .sorted(byRelevance.thenComparing(positions::get))
                .toList();
        // The entries of one map must not crowd out the other fields.
        var firstOfMap = new HashMap<String, NodeField>();
        inTurns.forEach(
                field -> firstOfMap.putIfAbsent(field.node() + field.path().withoutKeys(), field));
        return inTurns.stream()
                .sorted(byRelevance.thenComparing(field -> !firstOfMap.containsValue(field)))
                .map(field -> byField.get(field).getFirst())
                .toList();
    }

    private static int relevance(List<Read> latestFirst, EventGraph graph, QuotedLines source) {
        int ofReads = latestFirst.stream()
                .mapToInt(read -> ownership(read.stack(), source))
                .max()
                .orElseThrow();
        int ofChange = latestFirst
                .getFirst()
                .version()
                .filter(version -> version.before().isPresent() && !isInFirstInit(version.event(), graph))
                .map(version -> 1 + (version.isFromRestart() ? 2 : ownership(version.stack(), source)))
                .orElse(0);
        return ofReads + ofChange;
    }

    /** The first init only sets starting values. After a restart, init may overwrite recovered state. */
    private static boolean isInFirstInit(int event, EventGraph graph) {
        return graph.runningTask(event)
                .filter(task -> graph.crash(task.node(), 0, event).isEmpty())
                .flatMap(TracedTask::message)
                .filter(message -> message.type().equals("init"))
                .isPresent();
    }

    /** Returns 2 for the user's own line, 1 for given code that such a line called, and otherwise 0. */
    private static int ownership(List<Place> stack, QuotedLines source) {
        if (stack.stream().noneMatch(source::isOwn)) {
            return 0;
        }
        return source.isOwn(stack.getFirst()) ? 2 : 1;
    }

    private static Row row(NodeField field, Version version, EventGraph graph, QuotedLines source) {
        long nanos = graph.nanos(version.event());
        String time = nanos < 0 ? "init" : Durations.rounded(nanos);
        String place = version.stack().stream()
                .min(Comparator.comparing(line -> !source.isOwn(line)))
                .map(line -> ", " + source.name(line))
                .orElse(version.isFromRestart() ? ", a restart" : "");
        return new Row(
                field.node(),
                Words.oneLine(field.path().toString(), NAME_WIDTH),
                Words.oneLine(version.value(), VALUE_WIDTH),
                version.before().isEmpty() ? "the start" : time + place,
                Words.oneLine(version.before().orElse(""), VALUE_WIDTH));
    }

    /** Returns a heading and the first rows, each after a line break. Without rows, the text is empty. */
    String text() {
        List<Row> shown = rows.stream().limit(MAX_ROWS).toList();
        if (shown.isEmpty()) {
            return "";
        }
        String format =
                INDENT + "  %s  " + column(shown, Row::name, ALIGNED_NAME) + column(shown, Row::value, ALIGNED_VALUE);
        var text = new StringBuilder("\n" + INDENT + "Fields read " + occasion + ":");
        for (Row row : shown) {
            String line = format.formatted(row.node(), row.name(), row.value()) + "since " + row.since();
            String longer = row.before().isEmpty() ? line : line + " (was " + row.before() + ")";
            text.append('\n').append(longer.length() <= ExplanationText.COLUMNS ? longer : line);
        }
        return text.toString();
    }

    /** A long cell sticks out, so that it takes no room from the other rows. */
    private static String column(List<Row> rows, Function<Row, String> cell, int maxWidth) {
        int width = rows.stream()
                .map(cell)
                .mapToInt(String::length)
                .filter(length -> length > 0 && length <= maxWidth)
                .max()
                .orElse(1);
        return "%-" + width + "s  ";
    }
}
