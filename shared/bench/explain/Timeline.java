package bench.explain;

import bench.explain.Explanation.Line;
import bench.explain.TraceRows.Row;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.Act;

/**
 * The trace of an explanation: the {@link RunOutline}, in which the diagnosis marks rows. If that exceeds a screen, its
 * last line says what is left out.
 */
final class Timeline {
    /** Stands in place of a time in the line that says what is left out. */
    static final String OMISSION = "...";

    private static final int MAX_ROWS = 24;
    private static final int MAX_EVIDENCE = 4;

    /** A run with more messages is slow to fold, and would not fit anyway. */
    private static final int MAX_MESSAGES = 20_000;

    private final EventGraph graph;
    private final TraceRows traceRows;

    private Timeline(EventGraph graph, Stream<Integer> marked) {
        this.graph = graph;
        this.traceRows = new TraceRows(graph, marked);
    }

    /** Marks the checker's evidence, the finding's events, and the operations that led to those. */
    static List<Line> of(FailedRun failed, Finding finding, boolean isShrunk) {
        EventGraph graph = failed.graph();
        Stream<TracedOperation> context =
                failed.anomaly().evidence().context().stream().flatMap(line -> graph.operationAt(line).stream());
        Stream<Integer> requests = Stream.concat(failed.evidence().stream().limit(MAX_EVIDENCE), context)
                .flatMap(operation -> operation.requests().stream().limit(1))
                .map(TracedMessage::sent);
        List<Integer> found = Stream.concat(
                        finding.culprits().stream(), finding.events().stream().filter(id -> !failed.isBackground(id)))
                .toList();
        Stream<Integer> origins = found.stream()
                .flatMap(id -> graph.taskOf(id).flatMap(TracedTask::origin).stream())
                .filter(graph.mainRequests()::contains)
                .map(TracedMessage::sent);
        var timeline =
                new Timeline(graph, Stream.of(requests, found.stream(), origins).flatMap(ids -> ids));
        // In a busy run, the neighbours of a row have nothing to do with it.
        boolean isBusy = !isShrunk && graph.operations().size() > MAX_ROWS;
        if (isBusy || graph.messages().size() > MAX_MESSAGES) {
            return timeline.excerpt(timeline.traceRows.marked());
        }
        return timeline.fitted(timeline.traceRows.of(RunOutline.of(graph, failed.evidence())));
    }

    /** Puts the run around marked steps that are already in words. */
    static List<Line> around(List<Line> steps, EventGraph graph) {
        var timeline = new Timeline(graph, Stream.empty());
        var rows = new ArrayList<>(timeline.traceRows.of(RunOutline.of(graph, List.of())));
        List<Row> marked =
                steps.stream().map(step -> new Row(step, List.of(step.event()))).toList();
        // A step replaces the row of its message, unless that row also has an operation's result or a fault.
        rows.removeIf(row -> marked.stream().map(Row::events).anyMatch(row.events()::equals)
                && !timeline.isOperation(row)
                && timeline.faultsOf(row.events().getFirst()).isEmpty());
        rows.addAll(0, marked);
        rows.sort(Comparator.comparing(row -> row.line().timeMs()));
        return timeline.fitted(rows);
    }

    private List<Line> fitted(List<Row> rows) {
        return rows.size() <= MAX_ROWS ? rows.stream().map(Row::line).toList() : excerpt(rows);
    }

    /** Keeps the marked rows. Adds the operations, the faults, and ever more neighbours, each only if they all fit. */
    private List<Line> excerpt(List<Row> rows) {
        List<Integer> marked = indexes(rows, row -> row.line().isMarked());
        var kept = new TreeSet<>(marked.reversed().stream().limit(MAX_ROWS - 1).toList());
        if (kept.isEmpty() && !rows.isEmpty()) {
            kept.add(rows.size() - 1);
        }
        List<Integer> centres = List.copyOf(kept);
        addIfAllFit(indexes(rows, this::isOperation), kept);
        addIfAllFit(rowsOfFaults(rows), kept);
        var neighbours = new HashSet<Integer>();
        for (int distance = 1; distance < MAX_ROWS; distance++) {
            for (int centre : centres) {
                neighbours.add(Math.max(0, centre - distance));
                neighbours.add(Math.min(rows.size() - 1, centre + distance));
            }
            addIfAllFit(neighbours, kept);
        }
        List<Row> shown = kept.stream().map(rows::get).toList();
        return Stream.concat(shown.stream().map(Row::line), Stream.of(leftOut(shown)))
                .toList();
    }

    private static List<Integer> indexes(List<Row> rows, Predicate<Row> test) {
        return IntStream.range(0, rows.size())
                .filter(index -> test.test(rows.get(index)))
                .boxed()
                .toList();
    }

    private static void addIfAllFit(Collection<Integer> more, Set<Integer> kept) {
        if (Stream.concat(kept.stream(), more.stream()).distinct().count() < MAX_ROWS) {
            kept.addAll(more);
        }
    }

    private boolean isOperation(Row row) {
        return graph.messageOf(row.events().getFirst())
                .filter(message -> !message.isBetweenServers())
                .isPresent();
    }

    /** Returns the rows in which a fault begins, ends, or shows for the first time. */
    private List<Integer> rowsOfFaults(List<Row> rows) {
        var found = new ArrayList<Integer>();
        var seen = new HashSet<Act>();
        for (int index = 0; index < rows.size(); index++) {
            int id = rows.get(index).events().getFirst();
            boolean isNew = seen.addAll(faultsOf(id));
            if (isNew || graph.event(id) instanceof Event.Began || graph.event(id) instanceof Event.Over) {
                found.add(index);
            }
        }
        return found;
    }

    private List<Act> faultsOf(int id) {
        return graph.event(id) instanceof Event.Began began
                ? List.of(began.act())
                : graph.messageOf(id).map(TracedMessage::faults).orElse(List.of());
    }

    private Line leftOut(List<Row> kept) {
        Set<Integer> shown = kept.stream().flatMap(row -> row.events().stream()).collect(Collectors.toSet());
        Set<Act> shownFaults =
                shown.stream().flatMap(id -> faultsOf(id).stream()).collect(Collectors.toSet());
        Predicate<TracedMessage> isHidden =
                message -> !shown.contains(message.sent()) && !shown.contains(traceRows.rowOf(message));
        Stream<String> requests = graph.mainRequests().stream().filter(isHidden).map(_ -> "operation");
        Stream<String> faults = graph.effectiveFaults().stream()
                .filter(act -> !shownFaults.contains(act))
                .map(_ -> "fault");
        Stream<String> messages = graph.messages().stream().filter(isHidden).map(_ -> "message");
        List<String> counts = Stream.of(requests, faults, messages)
                .flatMap(nouns -> Phrases.counts(nouns).stream())
                .toList();
        String what = counts.isEmpty() ? "some steps of the nodes" : Phrases.list(counts);
        return new Line(OMISSION, null, "", "Left out: " + what + ". " + ExplanationText.SEE_ALL, "");
    }
}
