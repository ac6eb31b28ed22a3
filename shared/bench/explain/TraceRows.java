package bench.explain;

import bench.explain.Explanation.Line;
import bench.explain.graph.Bodies;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;

/** Puts events into rows. Events that repeat share a row, and so do most requests and their replies. */
final class TraceRows {
    private static final long LATE_NANOS = 500_000_000;

    /** A line, and the events that it stands for. */
    record Row(Line line, List<Integer> events) {}

    private record Cells(String who, String what, String note) {}

    private final EventGraph graph;
    private final Set<Integer> marks;

    /** A mark on anything that happens to a request or its reply is a mark on both. */
    TraceRows(EventGraph graph, Stream<Integer> marked) {
        this.graph = graph;
        this.marks = marked.flatMap(
                        id -> graph.messageOf(id).map(TraceRows::exchange).orElse(Stream.of(id)))
                .collect(Collectors.toSet());
    }

    private static Stream<Integer> exchange(TracedMessage message) {
        TracedMessage request = message.request().orElse(message);
        return Stream.concat(Stream.of(request), request.replies().stream()).map(TracedMessage::sent);
    }

    /** Returns only the marked rows. They are not folded, because a count would miss the unmarked repeats. */
    List<Row> marked() {
        return rows(withMarks(List.of()).stream().map(List::of).toList());
    }

    /** Returns the rows of these events and of the marked ones, in order. */
    List<Row> of(Collection<Integer> events) {
        var messages = new ArrayList<TracedMessage>();
        var exceptions = new HashMap<Optional<Cells>, List<Integer>>();
        var groups = new ArrayList<List<Integer>>();
        for (int id : withMarks(events)) {
            switch (graph.event(id)) {
                case Event.Sent sent -> messages.add(graph.message(sent.message()));
                case Event.Threw _ ->
                    exceptions
                            .computeIfAbsent(cells(id), _ -> new ArrayList<>())
                            .add(id);
                default -> groups.add(List.of(id));
            }
        }
        groups.addAll(exceptions.values());
        for (List<TracedMessage> repeats : Repeats.of(messages, graph, marks, this::isUnusual)) {
            groups.add(repeats.stream().map(TracedMessage::sent).toList());
        }
        return rows(groups);
    }

    private List<Integer> withMarks(Collection<Integer> events) {
        return Stream.concat(events.stream(), marks.stream())
                .map(id -> graph.messageOf(id).map(this::rowOf).orElse(id))
                .distinct()
                .sorted(Comparator.comparing(this::moment))
                .toList();
    }

    private List<Row> rows(List<List<Integer>> groups) {
        Set<Integer> firsts = groups.stream().map(List::getFirst).collect(Collectors.toSet());
        return groups.stream()
                .sorted(Comparator.comparing(group -> moment(group.getFirst())))
                .flatMap(group -> cells(group.getFirst()).map(cells -> row(cells, group, firsts)).stream())
                .toList();
    }

    private boolean isUnusual(TracedMessage message) {
        return isLate(message)
                || !message.replies().isEmpty() && replyInRow(message).isEmpty();
    }

    /** Returns the send whose row shows a message. */
    int rowOf(TracedMessage message) {
        return message.request()
                .filter(request -> replyInRow(request).equals(Optional.of(message)))
                .orElse(message)
                .sent();
    }

    /** A reply needs its own row if it is late, a fault hit it, or it may depend on what other tasks did meanwhile. */
    private Optional<TracedMessage> replyInRow(TracedMessage request) {
        return request.replies().stream()
                .findFirst()
                .filter(reply -> reply.faults().isEmpty() && !isLate(reply))
                .filter(reply -> Bodies.payload(reply.body()).isEmpty() || !isInterleaved(request, reply));
    }

    private boolean isLate(TracedMessage message) {
        return graph.nanos(arrival(message)) - graph.nanos(message.sent()) > LATE_NANOS;
    }

    private boolean isInterleaved(TracedMessage request, TracedMessage reply) {
        return IntStream.range(arrival(request), reply.sent())
                .filter(id -> graph.event(id) instanceof Event.Changed change
                        && change.node().equals(reply.src()))
                .anyMatch(id -> !graph.taskOf(id).flatMap(TracedTask::origin).equals(request.origin()));
    }

    /** Returns the event that dates a row. A request to a store stands where the store applied it. */
    private int moment(int id) {
        return graph.messageOf(id)
                .filter(message -> Endpoints.isService(message.dest()))
                .map(TraceRows::arrival)
                .orElse(id);
    }

    private static int arrival(TracedMessage message) {
        return message.deliveries().isEmpty()
                ? message.sent()
                : message.deliveries().getFirst().start();
    }

    /** @param firsts the first event of every row */
    private Row row(Cells cells, List<Integer> events, Set<Integer> firsts) {
        int first = events.getFirst();
        String note = events.size() > 1
                ? joined(repetition(cells, events), cells.note())
                : graph.messageOf(first)
                        .map(message -> joined(arrivalNote(message, firsts), cells.note() + replyTime(message, firsts)))
                        .orElse(cells.note());
        Integer mark = events.stream().filter(marks::contains).findFirst().orElse(null);
        double millis = graph.nanos(moment(first)) / 1e6;
        return new Row(new Line(time(moment(first)), millis, cells.who(), cells.what(), note, mark), events);
    }

    private String repetition(Cells first, List<Integer> events) {
        boolean isSame = events.stream().map(this::cells).allMatch(Optional.of(first)::equals);
        return events.size() + (isSame ? " times" : " times, values vary") + ", until "
                + time(moment(events.getLast()));
    }

    /** Says when a message was sent or arrived, if the order of the rows would suggest otherwise. */
    private String arrivalNote(TracedMessage message, Set<Integer> firsts) {
        int arrival = arrival(message);
        boolean isOvertaken = sentBetween(moment(message.sent()), arrival, firsts)
                .anyMatch(later -> later.dest().equals(message.dest()) && later.arrivesBefore(arrival));
        if (message.fault().isPresent() || !isOvertaken && !isLate(message)) {
            return "";
        }
        if (moment(message.sent()) == arrival) {
            return "sent " + graph.when(message.sent());
        }
        return time(arrival).equals(time(message.sent())) ? "overtaken" : "arrives " + graph.when(arrival);
    }

    /** Says when the reply was sent, if another client's request began before that. */
    private String replyTime(TracedMessage request, Set<Integer> firsts) {
        return replyInRow(request)
                .map(TracedMessage::sent)
                .filter(reply -> !time(reply).equals(time(request.sent())))
                .filter(reply -> sentBetween(arrival(request), reply, firsts)
                        .map(TracedMessage::src)
                        .anyMatch(src -> Endpoints.isClient(src) && !src.equals(request.src())))
                .map(reply -> " " + graph.when(reply))
                .orElse("");
    }

    private Stream<TracedMessage> sentBetween(int after, int before, Set<Integer> among) {
        return IntStream.range(after + 1, before)
                .boxed()
                .filter(among::contains)
                .flatMap(id -> graph.messageOf(id).stream());
    }

    private String time(int id) {
        return graph.nanos(id) < 0 ? "at init" : Phrases.time(graph.nanos(id));
    }

    private Optional<Cells> cells(int id) {
        return Optional.ofNullable(
                switch (graph.event(id)) {
                    case Event.Sent sent -> {
                        TracedMessage message = graph.message(sent.message());
                        yield new Cells(message.route(), message.text(), fate(message));
                    }
                    case Event.Changed changed -> step(id, Phrases.change(changed));
                    case Event.Declared declared -> step(id, Phrases.declaration(declared));
                    case Event.Awaits _ -> step(id, "awaits");
                    case Event.Threw threw when threw.isStop() -> step(id, "is stopped by the simulator");
                    case Event.Threw threw -> step(id, "throws " + Phrases.exception(threw));
                    case Event.Ended _ -> step(id, "the task ends");
                    case Event.Began began -> new Cells("", FaultPhrases.begin(began.act()), "");
                    case Event.Over over -> new Cells("", FaultPhrases.end(over.act()), "");
                    default -> null;
                });
    }

    private Cells step(int id, String what) {
        return new Cells(
                graph.endpointOf(id).orElse(""),
                what,
                graph.placeOf(id).map(graph::name).orElse(""));
    }

    private String fate(TracedMessage message) {
        if (message.drop().isPresent()) {
            return FaultPhrases.dropNote(message.drop().get(), message);
        }
        String reply = replyInRow(message).map(TraceRows::replyNote).orElse(isUnanswered(message) ? "no reply" : "");
        return joined(message.fault().map(FaultPhrases::begin).orElse(""), reply);
    }

    /** A process may put a {@code msg_id} into a message that needs no reply, such as one that it forwards. */
    private boolean isUnanswered(TracedMessage message) {
        boolean isReplyDue = message.expectsReply() && !(graph.trace().isFromWire() && message.isBetweenNodes());
        return isReplyDue
                && message.replies().isEmpty()
                && !message.deliveries().isEmpty();
    }

    private static String replyNote(TracedMessage reply) {
        String verb = Endpoints.isService(reply.src()) ? " returns " : " replies ";
        return reply.src() + verb + Bodies.reply(reply.body());
    }

    private static String joined(String first, String second) {
        return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
    }
}
