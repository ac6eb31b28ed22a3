package bench.report.html;

import static bench.report.html.RunData.NONE;

import bench.explain.graph.Endpoints;
import bench.explain.graph.FaultPhrases;
import bench.history.History;
import bench.history.Op;
import bench.report.html.RunData.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import node.Message;
import sim.event.Event;
import sim.event.LabelChange;
import sim.event.Place;
import sim.event.ServiceLog;
import sim.event.Trace;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.NodeChange;

/** Turns a run's trace and history into the events of its report. */
final class EventEncoder {
    private static final long NANOS_PER_MICRO = 1_000;

    /** What a reply has to match to answer a request. */
    private record RequestId(String from, String to, long msgId) {}

    private final List<Event> trace;
    private final ServiceLog serviceLog;
    private final Pool<String> texts;
    private final Operations operations;
    private final StateChanges changes;
    private final Pool<RunData.Endpoint> endpoints = new Pool<>();
    private final Pool<RunData.SourceLine> places = new Pool<>();
    private final Pool<Act> faults = new Pool<>();
    private final List<RunData.Step> steps = new ArrayList<>();
    private final List<RunData.Message> messages = new ArrayList<>();
    private final List<RunData.Label> labels = new ArrayList<>();
    private final Map<RequestId, Integer> requests = new HashMap<>();
    private final BitSet tracedLines = new BitSet();

    private final long startNanos;

    /** By index in the trace: the step that shows the event. */
    private final int[] stepsByEvent;

    /** The index of an event in the trace. Most timers find nothing to do, so one is shown only if its task acts. */
    private int idleTimer = NONE;

    /** The latest label, if it is waiting for a step to show with. */
    private Optional<LabelChange> waitingLabel = Optional.empty();

    /** The step of a reply that the kernel has sent for the running handler, and that has no source line yet. */
    private int unplacedReply = NONE;

    EventEncoder(History<?> history, Trace recorded, long startNanos, Operations operations, Pool<String> texts) {
        this.trace = recorded.events();
        this.serviceLog = recorded.serviceLog();
        this.texts = texts;
        this.operations = operations;
        this.changes = new StateChanges(texts);
        this.startNanos = startNanos;
        this.stepsByEvent = new int[trace.size()];
        Arrays.fill(stepsByEvent, NONE);
        var labelChanges = new ArrayDeque<>(recorded.labelChanges());
        for (int index = 0; index < trace.size(); index++) {
            showLabelBefore(trace.get(index).timeNanos());
            int stepsBefore = steps.size();
            encode(index, trace.get(index));
            if (steps.size() > stepsBefore) {
                stepsByEvent[index] = steps.size() - 1;
            }
            if (trace.get(index) instanceof Event.Received request) {
                addServiceChanges(request);
            }
            while (!labelChanges.isEmpty() && labelChanges.peek().position() <= index + 1) {
                addLabel(labelChanges.remove());
            }
        }
        showLabelBefore(Long.MAX_VALUE);
        for (Op<?> line : history.ops()) {
            if (!tracedLines.get(line.index()) && operations.ofLine(line.index()) != NONE) {
                encodeUntraced(line);
            }
        }
    }

    /** The trace's clock starts before the nodes are initialised, and the history's clock after that. */
    static long startNanos(History<?> history, List<Event> trace) {
        for (Event event : trace) {
            if (event instanceof Event.Invoked invoked
                    && invoked.op() < history.ops().size()) {
                return invoked.timeNanos() - history.ops().get(invoked.op()).timeNanos();
            }
        }
        return 0;
    }

    private void encode(int index, Event event) {
        switch (event) {
            case Event.Invoked invoked -> addOperation(Kind.INVOKE, event, invoked.client(), invoked.op());
            case Event.Completed completed -> addOperation(Kind.COMPLETE, event, completed.client(), completed.op());
            case Event.Sent sent -> addMessage(sent);
            case Event.Received received -> add(Kind.RECEIVE, event, received.node(), received.message(), NONE);
            case Event.Lost lost -> {
                strike(lost.message(), lost.act());
                int receiver = messages.get(lost.message()).to();
                steps.add(new RunData.Step(Kind.DROP, micros(event), receiver, lost.message(), NONE));
            }
            case Event.Befell befell -> strike(befell.message(), befell.act());
            case Event.Began began -> addFault(Kind.FAULT_BEGIN, event, began.act());
            case Event.Over over -> addFault(Kind.FAULT_END, event, over.act());
            case Event.Woke woke -> idleTimer = Endpoints.isNode(woke.node()) ? index : NONE;
            case Event.Ended ended -> endTask(ended);
            case Event.Changed changed -> {
                int place = place(Optional.ofNullable(changed.place()));
                add(Kind.CHANGE, event, changed.node(), changes.add(changed), place);
            }
            case Event.Logged logged ->
                add(Kind.LOG, event, logged.node(), texts.add(logged.line()), place(logged.place()));
            case Event.Declared declared -> {
                int text = texts.add("declares \"" + declared.name() + "\" to be " + declared.value());
                add(Kind.LOG, event, declared.node(), text, place(declared.place()));
            }
            case Event.Synced synced -> add(Kind.LOG, event, synced.node(), texts.add("has synced its disk"), NONE);
            case Event.Threw threw -> {
                int text = texts.add(threw.type() + (threw.message().isEmpty() ? "" : ": " + threw.message()));
                addAtServer(
                        Kind.THROW,
                        event,
                        threw.node(),
                        text,
                        place(threw.frames().stream().findFirst()));
            }
            case Event.Awaits awaits -> addAtServer(Kind.AWAIT, event, awaits.node(), NONE, place(awaits.place()));
            case Event.Resumes resumes -> addAtServer(Kind.RESUME, event, resumes.node(), NONE, NONE);
            case Event.Unseen _ -> steps.add(new RunData.Step(Kind.STATE_ENDS, micros(event), NONE, NONE, NONE));
            default -> {
                // The other events connect tasks to each other, which the report does not show.
            }
        }
    }

    private void addServiceChanges(Event.Received request) {
        for (ServiceLog.Change change : serviceLog.changesOf(request.task())) {
            add(Kind.CHANGE, request, request.node(), changes.add(change), NONE);
        }
    }

    /** A label shows with a step of its own instant: the latest one, or else the next. */
    private void addLabel(LabelChange change) {
        showLabelBefore(change.timeNanos());
        boolean isSameInstant = !steps.isEmpty() && steps.getLast().time() == micros(change.timeNanos());
        labels.add(new RunData.Label(
                isSameInstant ? steps.size() - 1 : steps.size(),
                endpoint(change.node()),
                texts.add(change.name()),
                texts.add(change.value())));
        waitingLabel = isSameInstant ? Optional.empty() : Optional.of(change);
    }

    /** Gives a label a step of its own if its instant has passed without one. */
    private void showLabelBefore(long nanos) {
        if (waitingLabel.isEmpty() || waitingLabel.get().timeNanos() == nanos) {
            return;
        }
        LabelChange change = waitingLabel.get();
        waitingLabel = Optional.empty();
        if (labels.getLast().event() == steps.size()) {
            int text = texts.add("has the label " + change.name() + "=" + change.value());
            steps.add(new RunData.Step(Kind.LOG, micros(change.timeNanos()), endpoint(change.node()), text, NONE));
        }
    }

    private void encodeUntraced(Op<?> line) {
        String client = line.clientId() == null ? line.client() : line.clientId();
        steps.add(new RunData.Step(
                line.type() == Op.Type.INVOKE ? Kind.INVOKE : Kind.COMPLETE,
                line.timeNanos() / NANOS_PER_MICRO,
                endpoints.add(new RunData.Endpoint(client, "client")),
                operations.ofLine(line.index()),
                NONE));
    }

    private void addOperation(Kind kind, Event event, String client, int line) {
        tracedLines.set(line);
        if (operations.ofLine(line) != NONE) {
            add(kind, event, client, operations.ofLine(line), NONE);
        }
    }

    /** A trace numbers its messages in the order in which they are sent, so a message's number is its index here. */
    private void addMessage(Event.Sent sent) {
        Message message = sent.content();
        int request = message.inReplyTo() == null
                ? NONE
                : requests.getOrDefault(new RequestId(message.dest(), message.src(), message.inReplyTo()), NONE);
        if (message.msgId() != null) {
            requests.put(new RequestId(message.src(), message.dest(), message.msgId()), sent.message());
        }
        messages.add(new RunData.Message(
                endpoint(message.src()),
                endpoint(message.dest()),
                texts.add(message.type()),
                texts.add(message.body().toString()),
                request,
                NONE));
        add(Kind.SEND, sent, message.src(), sent.message(), place(sent.place()));
        boolean isUnplacedReply =
                request != NONE && sent.task().isPresent() && sent.place().isEmpty();
        unplacedReply = isUnplacedReply ? steps.size() - 1 : NONE;
    }

    /** The kernel sends what a handler returns, so such a reply gets the last line that the handler ran. */
    private void endTask(Event.Ended ended) {
        if (unplacedReply != NONE) {
            RunData.Step reply = steps.get(unplacedReply);
            if (reply.endpoint() == endpoint(ended.node())) {
                steps.set(unplacedReply, reply.at(place(ended.place())));
            }
        }
        unplacedReply = NONE;
        idleTimer = NONE;
    }

    private void strike(int message, Act act) {
        messages.set(message, messages.get(message).struckBy(texts.add(FaultPhrases.begin(act))));
    }

    private void addFault(Kind kind, Event event, Act act) {
        crashedBy(act).forEach(changes::forget);
        steps.add(new RunData.Step(kind, micros(event), NONE, faults.add(act), NONE));
    }

    /** The clients are part of the judge, so their inner workings would only distract. */
    private void addAtServer(Kind kind, Event event, String node, int subject, int place) {
        if (!Endpoints.isClient(node)) {
            add(kind, event, node, subject, place);
        }
    }

    private void add(Kind kind, Event event, String endpoint, int subject, int place) {
        if (idleTimer != NONE && trace.get(idleTimer) instanceof Event.Woke timer) {
            stepsByEvent[idleTimer] = steps.size();
            steps.add(new RunData.Step(Kind.TIMER, micros(timer), endpoint(timer.node()), NONE, NONE));
            idleTimer = NONE;
        }
        steps.add(new RunData.Step(kind, micros(event), endpoint(endpoint), subject, place));
    }

    private long micros(Event event) {
        return micros(event.timeNanos());
    }

    private long micros(long nanos) {
        return Math.floorDiv(nanos - startNanos, NANOS_PER_MICRO);
    }

    private int endpoint(String name) {
        String serverRole = Endpoints.isService(name) ? "service" : "node";
        return endpoints.add(new RunData.Endpoint(name, Endpoints.isClient(name) ? "client" : serverRole));
    }

    int place(Optional<Place> place) {
        return place.map(found -> places.add(new RunData.SourceLine(found.file(), found.line())))
                .orElse(NONE);
    }

    /** Returns the step that shows an event of the trace, or {@link RunData#NONE}. */
    int stepOf(int event) {
        return stepsByEvent[event];
    }

    List<RunData.Step> steps() {
        return steps;
    }

    List<RunData.Message> messages() {
        return messages;
    }

    List<RunData.Endpoint> endpoints() {
        return endpoints.values();
    }

    List<RunData.SourceLine> places() {
        return places.values();
    }

    List<RunData.InitialField> initialFields(Trace recorded) {
        return recorded.initialFields().stream()
                .map(field -> changes.initial(endpoint(field.node()), field))
                .toList();
    }

    List<RunData.Timer> timers(Trace recorded) {
        return recorded.timerLog().periods().stream()
                .map(timer -> new RunData.Timer(
                        endpoint(timer.node()),
                        texts.add(timer.name()),
                        timer.isResettable(),
                        micros(timer.setNanos()),
                        micros(timer.dueNanos()),
                        timer.endNanos().isPresent() ? micros(timer.endNanos().getAsLong()) : null))
                .toList();
    }

    List<RunData.Label> labels() {
        return labels;
    }

    List<RunData.Change> changes() {
        return changes.changes();
    }

    List<RunData.Fault> faults() {
        return faults.values().stream().map(this::fault).toList();
    }

    private RunData.Fault fault(Act act) {
        List<String> nodes = switch (act.effect()) {
            case Effect.OfNode effect -> List.of(effect.node());
            case NodeChange change -> List.of(change.node());
            default -> crashedBy(act);
        };
        String kind = act.effect() instanceof NodeChange change
                ? change.kind().word()
                : act.fault().word();
        return new RunData.Fault(
                FaultPhrases.begin(act),
                FaultPhrases.end(act),
                nodes,
                !crashedBy(act).isEmpty(),
                kind,
                cuts(act));
    }

    private static Map<String, List<String>> cuts(Act act) {
        var cuts = new TreeMap<String, List<String>>();
        if (act.effect() instanceof Cut cut) {
            cut.deafTo()
                    .forEach((receiver, senders) ->
                            cuts.put(receiver, senders.stream().sorted().toList()));
        }
        return cuts;
    }

    /** Returns the nodes that a fault keeps down, of those that have appeared so far. */
    private List<String> crashedBy(Act act) {
        return endpoints.values().stream()
                .map(RunData.Endpoint::name)
                .filter(id -> Endpoints.isNode(id) && act.effect().crashes(id))
                .toList();
    }
}
