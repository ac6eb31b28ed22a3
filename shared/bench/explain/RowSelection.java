package bench.explain;

import bench.explain.Explanation.Line;
import bench.explain.LastingFaults.Span;
import bench.explain.TraceRows.Row;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.fault.Act;

/** Chooses the rows that fit a screen, and counts the rest. Rows are named by their indexes. */
final class RowSelection {
    static final int MAX_ROWS = 24;

    /** So many of the highest-ranking marks come first even if they are on routine messages. */
    private static final int DECISIVE_MARKS = 4;

    private final EventGraph graph;
    private final TraceRows traceRows;
    private final LastingFaults faults;
    private final List<Row> rows;
    private final Map<Integer, Integer> rowByEvent = new HashMap<>();
    private final Map<String, Long> messagesByType;
    private SortedSet<Integer> kept = new TreeSet<>();

    RowSelection(EventGraph graph, TraceRows traceRows, List<Row> rows) {
        this.graph = graph;
        this.traceRows = traceRows;
        this.faults = traceRows.faults();
        this.rows = rows;
        this.messagesByType =
                graph.messages().stream().collect(Collectors.groupingBy(TracedMessage::type, Collectors.counting()));
        indexes().forEach(row -> rows.get(row).events().forEach(event -> rowByEvent.put(event, row)));
    }

    /** Returns all rows if they fit, and otherwise an excerpt. */
    List<Line> fitted() {
        List<Row> all = visible(indexes().collect(Collectors.toCollection(TreeSet::new)));
        return all.size() <= MAX_ROWS ? all.stream().map(Row::line).toList() : excerpt(true);
    }

    /** @param addsContext whether unmarked rows get the remaining space */
    List<Line> excerpt(boolean addsContext) {
        List<Integer> marked = indexes()
                .filter(row -> rows.get(row).line().isMarked())
                .sorted(Comparator.comparing(row -> rows.get(row).rank()))
                .toList();
        keep(marked.stream().limit(DECISIVE_MARKS));
        keep(marked.stream().filter(row -> traceRows.isPromised(rows.get(row))));
        keep(marked.stream().filter(row -> !isRoutine(row)).limit(addsContext ? MAX_ROWS / 2 : MAX_ROWS));
        List<Integer> centres = kept.isEmpty() ? List.of(rows.size()) : List.copyOf(kept);
        List<Integer> nearestFirst = indexes()
                .filter(_ -> addsContext)
                .sorted(Comparator.comparing(row -> distance(row, centres)))
                .toList();
        boolean hasFaultsAndOperations = keep(nearestFirst.stream().filter(row -> isFault(row) || isOperation(row)));
        keep(marked.stream());
        Set<Integer> struck = firstStruckByEachFault();
        boolean hasStruck = keep(nearestFirst.stream().filter(struck::contains));
        if (hasFaultsAndOperations && hasStruck) {
            keep(nearestFirst.stream().limit(2 * MAX_ROWS));
        }
        List<Row> shown = visible(kept);
        return Stream.concat(shown.stream().map(Row::line), Stream.of(leftOut(shown)))
                .toList();
    }

    private Stream<Integer> indexes() {
        return IntStream.range(0, rows.size()).boxed();
    }

    private static int distance(int row, List<Integer> centres) {
        return centres.stream().mapToInt(centre -> Math.abs(centre - row)).min().orElseThrow();
    }

    /** Keeps each row that fits together with the rows that it needs. Returns whether all did. */
    private boolean keep(Stream<Integer> candidates) {
        boolean allFit = true;
        for (int row : candidates.toList()) {
            var more = new TreeSet<>(kept);
            withOtherHalf(row)
                    .flatMap(this::withArrivals)
                    .flatMap(this::withFaults)
                    .forEach(more::add);
            if (visible(more).size() < MAX_ROWS) {
                kept = more;
            } else {
                allFit = false;
            }
        }
        return allFit;
    }

    /** An operation needs both its request and its reply. */
    private Stream<Integer> withOtherHalf(int row) {
        Stream<Integer> exchange =
                messageOf(row).filter(_ -> isOperation(row)).stream().flatMap(TraceRows::exchange);
        return Stream.concat(Stream.of(row), rowsOf(exchange));
    }

    private Stream<Integer> withArrivals(int row) {
        Stream<Integer> arrivals = rows.get(row).events().stream()
                .flatMap(event -> graph.messageOf(event).filter(message -> message.sent() == event).stream())
                .flatMap(message -> message.deliveries().stream())
                .map(TracedTask::start);
        return Stream.concat(Stream.of(row), rowsOf(arrivals));
    }

    /** A row needs the beginning and the end of each fault that is in force. A fault's row needs its other end. */
    private Stream<Integer> withFaults(int row) {
        int position = rows.get(row).position();
        Stream<Span> needed = isFault(row) ? faults.at(position).stream() : faults.inForceAt(position);
        return Stream.concat(Stream.of(row), rowsOf(needed.flatMap(span -> Stream.of(span.begin(), span.end()))));
    }

    private Stream<Integer> rowsOf(Stream<Integer> events) {
        return events.filter(rowByEvent::containsKey).map(rowByEvent::get);
    }

    /** The end of a partition needs no row beside the beginning of the one that replaces it. */
    private List<Row> visible(SortedSet<Integer> chosen) {
        return chosen.stream()
                .filter(row -> !isFault(row)
                        || faults.successorAt(rows.get(row).position())
                                .filter(next -> chosen.contains(rowByEvent.get(next.begin())))
                                .isEmpty())
                .map(rows::get)
                .toList();
    }

    private boolean isFault(int row) {
        return rows.get(row).events().stream()
                .limit(1)
                .anyMatch(event -> faults.at(event).isPresent());
    }

    private boolean isOperation(int row) {
        return messageOf(row).filter(message -> !message.isBetweenServers()).isPresent();
    }

    /** Whether nodes send a screenful of such messages, as they do heartbeats, and no fault hit this one. */
    private boolean isRoutine(int row) {
        return messageOf(row)
                .filter(message -> message.isBetweenNodes() && message.faults().isEmpty())
                .filter(message -> messagesByType.get(message.type()) > MAX_ROWS)
                .isPresent();
    }

    private Optional<TracedMessage> messageOf(int row) {
        return rows.get(row).events().stream().findFirst().flatMap(graph::messageOf);
    }

    private Set<Integer> firstStruckByEachFault() {
        var firstRows = new HashMap<Act, Integer>();
        indexes()
                .forEach(row -> messageOf(row).stream()
                        .flatMap(message -> message.faults().stream())
                        .forEach(act -> firstRows.putIfAbsent(act, row)));
        return new HashSet<>(firstRows.values());
    }

    private Line leftOut(List<Row> shownRows) {
        Set<Integer> shown =
                shownRows.stream().flatMap(row -> row.events().stream()).collect(Collectors.toSet());
        Predicate<TracedMessage> isHidden =
                message -> !shown.contains(message.sent()) && !shown.contains(traceRows.rowOf(message));
        List<TracedMessage> hidden = graph.messages().stream().filter(isHidden).toList();
        Stream<String> operations =
                graph.mainRequests().stream().filter(isHidden).map(_ -> "operation");
        Stream<String> hiddenFaults = Stream.concat(
                        faults.all().filter(span -> !shown.contains(span.begin())),
                        hidden.stream().flatMap(message -> message.fault().stream()))
                .map(_ -> "fault");
        List<String> counts = Stream.of(
                        operations, hiddenFaults, hidden.stream().map(_ -> "message"))
                .flatMap(nouns -> Phrases.counts(nouns).stream())
                .toList();
        String what = counts.isEmpty() ? "some steps of the nodes" : Phrases.list(counts);
        return new Line(Timeline.OMISSION, null, "", "Left out: " + what + ".", "");
    }
}
