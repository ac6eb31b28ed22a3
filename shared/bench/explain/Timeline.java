package bench.explain;

import bench.explain.Explanation.Line;
import bench.explain.TraceRows.Row;
import bench.explain.finding.Finding;
import bench.explain.flow.DataFlow;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The trace of an explanation: the {@link RunOutline}, in which the diagnosis marks rows. Whatever the diagnosis, a
 * reader may conclude the following. {@code TracePromise}, in the tests, checks each point against the run.
 *
 * <ol>
 *   <li>Every row happened, and rows are in the order of time. A message stands where it was sent, or where a store
 *       applied it or a newer fault dropped it.
 *   <li>No event has two rows.
 *   <li>A row with "5 times" hides no repeat that did something new: none had another result, changed a field that the
 *       one before it left alone, overwrote another's change, or came after a crash of either end. If a
 *       timer goes on sending the message, the fold lasts until the last marked row.
 *   <li>At each message and step, exactly those faults are in force that have begun above it and not ended. The end of a
 *       fault never claims a recovery while a like fault is in force.
 *   <li>If a message in the trace arrives late or a second time, and changes a node, that arrival has its own row.
 *   <li>A shortened value keeps the first part that changed, and a value that the verdict names if there is room.
 *   <li>If the trace exceeds a screen, its last line counts what is left out. Faults and operations get the space
 *       before routine messages do.
 *   <li>If replicas differ about a key of a transaction, then on each node that the verdict names, every change to that
 *       key has a marked row with its line. So has the first arrival of each write that the node did not apply. If they
 *       exceed a screen, the latest stay. The judge cannot see such changes in a process.
 * </ol>
 */
final class Timeline {
    /** Stands in place of a time in the line that says what is left out. */
    static final String OMISSION = "...";

    private static final int MAX_EVIDENCE = 4;

    /** A run with more messages is slow to fold, and would not fit anyway. */
    private static final int MAX_MESSAGES = 20_000;

    private Timeline() {}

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
        SequencedMap<Integer, String> writes = DataFlow.writesToDifferingKey(failed);
        Stream<Integer> carriers = writes.keySet().stream()
                .flatMap(id -> graph.taskOf(id).flatMap(TracedTask::message).stream())
                .map(TracedMessage::sent);
        List<Integer> marks = Stream.of(
                        finding.culprits().stream(),
                        requests,
                        writes.keySet().stream(),
                        found.stream(),
                        origins,
                        carriers)
                .flatMap(ids -> ids)
                .toList();
        var rows = new TraceRows(graph, marks, writes);
        // In a busy run, the neighbours of a row have nothing to do with it.
        boolean isBusy = !isShrunk && graph.operations().size() > RowSelection.MAX_ROWS;
        if (isBusy || graph.messages().size() > MAX_MESSAGES) {
            return new RowSelection(graph, rows, rows.marked()).excerpt(false);
        }
        return new RowSelection(graph, rows, rows.of(RunOutline.of(graph, failed.evidence(), marks))).fitted();
    }

    /**
     * Puts the run around marked steps that are already in words.
     *
     * @param marks the events of the messages that belong to those steps, the most important first
     */
    static List<Line> around(List<Row> steps, List<Integer> marks, EventGraph graph) {
        var traceRows = new TraceRows(graph, marks, Map.of());
        var rows = new ArrayList<>(traceRows.of(RunOutline.of(graph, List.of(), marks)));
        rows.addAll(steps);
        rows.sort(Comparator.comparing(Row::position));
        return new RowSelection(graph, traceRows, rows).fitted();
    }
}
