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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.Act;
import text.Durations;

/** Puts events into rows. Events that repeat share a row, and so do most requests and their replies. */
final class TraceRows {
    /**
     * A line, and the events that it stands for.
     *
     * @param position the event at which it stands
     * @param rank the importance of its mark, from 0 for the highest
     */
    record Row(Line line, List<Integer> events, int position, int rank) {}

    private record Cells(String who, String what, String note) {}

    private final EventGraph graph;
    private final Deliveries deliveries;
    private final LastingFaults faults;
    private final Set<Integer> markedEvents;
    private final Map<Integer, String> promised;
    private final Map<Integer, Integer> ranks = new HashMap<>();

    /** For each message that a fault dropped which began after it was sent, the event of the drop. */
    private final Map<TracedMessage, Integer> dropsInFlight = new HashMap<>();

    /**
     * @param marked the most important first. A mark on anything that happens to a request or its reply is a mark on
     *     both.
     * @param promised those marked changes and arrivals that must have their own rows, with a note for each arrival
     */
    TraceRows(EventGraph graph, List<Integer> marked, Map<Integer, String> promised) {
        this.promised = promised;
        this.graph = graph;
        this.deliveries = new Deliveries(graph);
        this.faults = new LastingFaults(graph);
        this.markedEvents = Set.copyOf(marked);
        for (int id : marked) {
            Stream<Integer> events =
                    graph.messageOf(id).map(TraceRows::exchange).orElse(Stream.of(id));
            events.filter(event -> !createsEmptyCollection(event))
                    .forEach(event -> ranks.putIfAbsent(event, marked.indexOf(id)));
        }
        for (int id = 0; id < graph.size(); id++) {
            if (graph.event(id) instanceof Event.Lost(long _, int number, Act act)) {
                TracedMessage message = graph.message(number);
                if (faults.inForceAt(id).anyMatch(span -> span.act().equals(act) && span.begin() > message.sent())) {
                    dropsInFlight.putIfAbsent(message, id);
                }
            }
        }
    }

    /** Returns the sends of a request and its replies, given any of them. */
    static Stream<Integer> exchange(TracedMessage message) {
        TracedMessage request = message.request().orElse(message);
        return Stream.concat(Stream.of(request), request.replies().stream()).map(TracedMessage::sent);
    }

    /** A collection that stays empty can be the bug, but not one that the same task goes on to fill. */
    private boolean createsEmptyCollection(int id) {
        return graph.event(id) instanceof Event.Changed creation
                && creation.before() == null
                && List.of().equals(creation.after())
                && graph.taskOf(id).orElseThrow().events().stream()
                        .anyMatch(later -> later > id
                                && graph.event(later) instanceof Event.Changed change
                                && change.field().equals(creation.field()));
    }

    LastingFaults faults() {
        return faults;
    }

    boolean isPromised(Row row) {
        return promised.containsKey(row.position());
    }

    /** Returns the marked rows and the faults. They are not folded, because a count would miss the unmarked repeats. */
    List<Row> marked() {
        return rows(completed(List.of()).stream().map(List::of).toList());
    }

    /** Returns the rows of these events, of the marked ones and of the faults, in order. */
    List<Row> of(Collection<Integer> events) {
        var messages = new ArrayList<TracedMessage>();
        var exceptions = new HashMap<Optional<Cells>, List<Integer>>();
        var groups = new ArrayList<List<Integer>>();
        for (int id : completed(events)) {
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
        for (List<TracedMessage> repeats : Repeats.of(messages, graph, ranks.keySet(), this::doesTheSame)) {
            groups.add(repeats.stream().map(TracedMessage::sent).toList());
        }
        return rows(groups);
    }

    /** Adds the marks, the faults and the late arrivals, and names each message by the send in whose row it stands. */
    private List<Integer> completed(Collection<Integer> events) {
        return Stream.of(events.stream(), ranks.keySet().stream(), causesOfMarks(), faults.events())
                .flatMap(ids -> ids)
                .flatMap(id -> graph.messageOf(id)
                        .map(message -> Stream.concat(Stream.of(rowOf(message)), lateArrivals(message)))
                        .orElse(Stream.of(id)))
                .distinct()
                .sorted(Comparator.comparing(this::moment))
                .toList();
    }

    /** Returns the late arrivals that made a marked change. */
    private Stream<Integer> causesOfMarks() {
        return graph.messages().stream()
                .flatMap(this::lateArrivals)
                .filter(id -> rankOf(id).isPresent());
    }

    /** Returns the arrivals that need their own rows. A request to a store already stands at its first arrival. */
    private Stream<Integer> lateArrivals(TracedMessage message) {
        return message.deliveries().stream()
                .filter(delivery -> deliveries.isLate(delivery) || promised.containsKey(delivery.start()))
                .filter(delivery ->
                        !deliveries.changesBy(delivery).isEmpty() || markedEvents.contains(delivery.start()))
                .map(TracedTask::start)
                .filter(start -> start != moment(message.sent()) && !Endpoints.isClient(message.dest()));
    }

    /** An arrival shares the mark of its message, and those of the changes that it made. */
    private Optional<Integer> rankOf(int id) {
        Stream<Integer> related = Stream.of(id);
        if (graph.event(id) instanceof Event.Received received) {
            related = Stream.concat(
                    Stream.of(graph.message(received.message()).sent()),
                    deliveries.changesBy(graph.taskOf(id).orElseThrow()).stream());
        }
        return related.filter(ranks::containsKey).map(ranks::get).min(Comparator.naturalOrder());
    }

    private List<Row> rows(List<List<Integer>> groups) {
        Set<Integer> firsts = groups.stream().map(List::getFirst).collect(Collectors.toSet());
        return groups.stream()
                .sorted(Comparator.comparing(group -> moment(group.getFirst())))
                .flatMap(group -> cells(group.getFirst()).map(cells -> row(cells, group, firsts)).stream())
                .toList();
    }

    private boolean doesTheSame(TracedMessage repeat, TracedMessage before) {
        boolean crossesCrash = faults.all()
                .filter(span -> moment(before.sent()) < span.begin() && span.begin() < arrival(repeat))
                .map(span -> span.act().effect())
                .anyMatch(effect -> effect.crashes(repeat.src()) || effect.crashes(repeat.dest()));
        return isUnusual(repeat) == isUnusual(before) && !crossesCrash && deliveries.addsNothing(repeat, before);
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
        return message.deliveries().stream().limit(1).anyMatch(deliveries::isSlow)
                || lateArrivals(message)
                        .flatMap(id -> graph.taskOf(id).stream())
                        .anyMatch(deliveries::isLate);
    }

    private boolean isInterleaved(TracedMessage request, TracedMessage reply) {
        return IntStream.range(arrival(request), reply.sent())
                .filter(id -> graph.event(id) instanceof Event.Changed change
                        && change.node().equals(reply.src()))
                .anyMatch(id -> !graph.taskOf(id).flatMap(TracedTask::origin).equals(request.origin()));
    }

    /** Returns the event that dates a row. A request to a store stands where the store applied it. */
    private int moment(int id) {
        if (!(graph.event(id) instanceof Event.Sent sent)) {
            return id;
        }
        TracedMessage message = graph.message(sent.message());
        if (message.deliveries().isEmpty()) {
            return dropsInFlight.getOrDefault(message, id);
        }
        return Endpoints.isService(message.dest()) ? arrival(message) : id;
    }

    private static int arrival(TracedMessage message) {
        return message.deliveries().isEmpty()
                ? message.sent()
                : message.deliveries().getFirst().start();
    }

    /** @param firsts the first event of every row */
    private Row row(Cells cells, List<Integer> events, Set<Integer> firsts) {
        int first = events.getFirst();
        String note = cells.note();
        if (events.size() > 1) {
            note = joined(repetition(cells, events), note);
        } else if (graph.event(first) instanceof Event.Sent sent) {
            TracedMessage message = graph.message(sent.message());
            note = joined(arrivalNote(message, firsts), note + replyTime(message, firsts));
        }
        Optional<Integer> mark =
                events.stream().filter(id -> rankOf(id).isPresent()).findFirst();
        int moment = moment(first);
        var line =
                new Line(time(moment), graph.nanos(moment) / 1e6, cells.who(), cells.what(), note, mark.orElse(null));
        return new Row(line, events, moment, mark.flatMap(this::rankOf).orElse(Integer.MAX_VALUE));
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
        boolean outlastsFault = faults.inForceAt(message.sent()).anyMatch(span -> span.end() < arrival);
        if (message.fault().isPresent() || !isOvertaken && !outlastsFault && !isLate(message)) {
            return "";
        }
        if (moment(message.sent()) == arrival) {
            return "sent " + graph.when(message.sent());
        }
        boolean seemsInstant = time(arrival).equals(time(message.sent()));
        return seemsInstant && isOvertaken ? "overtaken" : "arrives " + graph.when(arrival);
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
                .filter(id -> among.contains(id) && graph.event(id) instanceof Event.Sent)
                .flatMap(id -> graph.messageOf(id).stream());
    }

    private String time(int id) {
        return graph.nanos(id) < 0 ? "at init" : Durations.rounded(graph.nanos(id));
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
                    case Event.Received _ -> lateArrival(graph.taskOf(id).orElseThrow());
                    case Event.Began _, Event.Over _ ->
                        faults.at(id)
                                .map(_ -> new Cells("", faults.describe(id), ""))
                                .orElse(null);
                    default -> null;
                });
    }

    private Cells lateArrival(TracedTask delivery) {
        TracedMessage message = delivery.message().orElseThrow();
        String verb = Deliveries.isCopy(delivery) ? "receives a copy of " : "receives ";
        String sent = "sent by " + message.src() + " " + graph.when(message.sent());
        return new Cells(
                message.dest(), verb + message.text(), joined(promised.getOrDefault(delivery.start(), ""), sent));
    }

    private Cells step(int id, String what) {
        return new Cells(
                graph.endpointOf(id).orElse(""),
                what,
                graph.placeOf(id).map(graph::name).orElse(""));
    }

    private String fate(TracedMessage message) {
        Optional<String> drop = message.drop().map(act -> FaultPhrases.dropNote(act, message));
        if (drop.isPresent() && message.deliveries().isEmpty()) {
            return drop.get();
        }
        String reply = replyInRow(message).map(TraceRows::replyNote).orElse(isUnanswered(message) ? "no reply" : "");
        String fault = drop.map(note -> "duplicated, one copy does not arrive (" + note + ")")
                .or(() -> message.fault().map(FaultPhrases::begin))
                .orElse("");
        return joined(fault, reply);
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
