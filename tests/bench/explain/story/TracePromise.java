package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Evidence;
import bench.checker.txn.Txn;
import bench.explain.Explanation.Line;
import bench.explain.ExplanationText;
import bench.explain.Investigation.Found;
import bench.explain.graph.Bodies;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.NodeChange;
import text.Durations;

/**
 * Checks the promise at the top of {@code bench.explain.Timeline}. It reads the rows as a person does, from their words,
 * and compares them with all events of the run. It shares no code with the classes that choose and fold rows.
 */
public final class TracePromise {
    private static final Pattern FOLD = Pattern.compile("(\\d+) times(, values vary)?, until ([^;]+).*");
    private static final Pattern REPLY = Pattern.compile("(^|; )\\S+ (replies|returns) ");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final double LATE_MILLIS = 500;

    private final Found found;
    private final EventGraph graph;
    private final List<Line> rows;
    private final List<String> printed;
    private final Map<Line, TracedMessage> messages = new IdentityHashMap<>();
    private final Set<TracedMessage> shown = new HashSet<>();

    private TracePromise(Found found) {
        this.found = found;
        this.graph = EventGraph.of(found.outcome().history(), found.trace());
        this.rows = found.explanation().events().stream()
                .filter(row -> row.timeMs() != null)
                .toList();
        this.printed = ExplanationText.of(found.explanation());
    }

    public static void assertKeptBy(Found found) {
        var promise = new TracePromise(found);
        promise.rowsAreInOrder();
        promise.eachMessageHappenedAndHasOneRow();
        promise.foldsHideNothingNew();
        promise.faultRowsGiveTheTrueState();
        promise.lateArrivalsHaveRows();
        promise.shortenedValuesKeepWhatMatters();
        promise.routineMessagesComeLast();
        promise.writesToADifferingKeyAreMarked();
    }

    private void require(boolean condition, String problem, Line row) {
        assertTrue(condition, () -> problem + ": " + row + "\n" + String.join("\n", printed));
    }

    private double millis(int event) {
        return graph.nanos(event) / 1e6;
    }

    private Stream<Integer> eventsAt(Line row) {
        return IntStream.range(0, graph.size())
                .filter(id -> millis(id) == row.timeMs())
                .boxed();
    }

    private void rowsAreInOrder() {
        assertEquals(rows.stream().sorted(Comparator.comparing(Line::timeMs)).toList(), rows);
    }

    private void eachMessageHappenedAndHasOneRow() {
        for (Line row : rows) {
            if (!row.who().contains(" -> ")) {
                continue;
            }
            Optional<TracedMessage> message = eventsAt(row)
                    .flatMap(id -> graph.messageOf(id).stream())
                    .filter(each ->
                            each.route().equals(row.who()) && each.text().equals(row.what()))
                    .filter(each -> !shown.contains(each) && hasResult(each, row.note()))
                    .findFirst();
            require(message.isPresent(), "this did not happen, or has another row too", row);
            messages.put(row, message.get());
            shown.add(message.get());
            if (REPLY.matcher(row.note()).find()) {
                shown.add(message.get().replies().getFirst());
            }
        }
    }

    private static boolean hasResult(TracedMessage message, String note) {
        if (REPLY.matcher(note).find()) {
            return message.replies().stream().limit(1).anyMatch(reply -> note.contains(Bodies.reply(reply.body())));
        }
        boolean isDropped = message.drop()
                .filter(act -> note.contains(FaultPhrases.dropNote(act, message)))
                .isPresent();
        return isDropped == message.drop().isPresent() && (isDropped || !note.contains("dropped"));
    }

    /** The row does not say which messages are in a fold whose values vary, so only their number can be checked. */
    private void foldsHideNothingNew() {
        messages.forEach((row, first) -> {
            Matcher fold = FOLD.matcher(row.note());
            if (!fold.matches()) {
                return;
            }
            boolean varies = fold.group(2) != null;
            List<TracedMessage> repeats = graph.messages().stream()
                    .filter(each ->
                            each.route().equals(first.route()) && each.origin().equals(first.origin()))
                    .filter(each -> varies
                            ? each.type().equals(first.type())
                            : each.text().equals(first.text()))
                    .filter(each -> each == first || !shown.contains(each) && place(each) > place(first))
                    .sorted(Comparator.comparing(TracePromise::place))
                    .limit(Integer.parseInt(fold.group(1)))
                    .toList();
            require(repeats.size() == Integer.parseInt(fold.group(1)), "there were fewer repeats", row);
            for (int i = 1; i < repeats.size() && !varies; i++) {
                require(hasResult(repeats.get(i), row.note()), "a repeat had another result", row);
                require(!doesSomethingNew(repeats.get(i), repeats.get(i - 1)), "a repeat did something new", row);
            }
        });
    }

    private static int place(TracedMessage message) {
        boolean reachesStore =
                Endpoints.isService(message.dest()) && !message.deliveries().isEmpty();
        return reachesStore ? message.deliveries().getFirst().start() : message.sent();
    }

    private boolean doesSomethingNew(TracedMessage repeat, TracedMessage before) {
        if (Stream.of(repeat.src(), repeat.dest())
                .anyMatch(end -> graph.crash(end, place(before), place(repeat)).isPresent())) {
            return true;
        }
        if (isUpdate(repeat)) {
            return isRead(repeat)
                    && sameKey(repeat)
                            .filter(other -> isUpdate(other) && !other.text().equals(repeat.text()))
                            .anyMatch(other -> place(before) < place(other) && place(other) < place(repeat));
        }
        Set<String> fields = changes(before).map(Event.Changed::field).collect(Collectors.toSet());
        return changes(repeat).anyMatch(change -> !fields.contains(change.field()) || undoes(change, before, repeat));
    }

    /** Whether a repeat sets a field back to the value at which the message before it had left that field. */
    private boolean undoes(Event.Changed change, TracedMessage before, TracedMessage repeat) {
        boolean isTemporary = changes(repeat)
                .anyMatch(other -> other != change && other.field().equals(change.field()));
        return !isTemporary
                && changes(before)
                        .anyMatch(old ->
                                old.field().equals(change.field()) && Objects.equals(old.after(), change.after()));
    }

    private static boolean isUpdate(TracedMessage message) {
        return Endpoints.isService(message.dest())
                && message.replies().stream().anyMatch(reply -> reply.type().matches("write_ok|cas_ok"));
    }

    private boolean isRead(TracedMessage update) {
        return sameKey(update).anyMatch(other -> !other.type().equals("write"));
    }

    private Stream<TracedMessage> sameKey(TracedMessage request) {
        return graph.messages().stream()
                .filter(other -> other.dest().equals(request.dest())
                        && other.body().path("key").equals(request.body().path("key")));
    }

    private Stream<Event.Changed> changes(TracedMessage message) {
        return message.deliveries().stream().flatMap(this::changes);
    }

    private Stream<Event.Changed> changes(TracedTask task) {
        return task.events().stream()
                .map(graph::event)
                .filter(Event.Changed.class::isInstance)
                .map(Event.Changed.class::cast);
    }

    /** From when until when a fault was in force, in milliseconds. */
    private record Interval(Act act, double begin, double end) {
        boolean isPartition() {
            return act.effect() instanceof Cut;
        }
    }

    private List<Interval> faults() {
        var ends = new HashMap<Act, Double>();
        graph.idsOf(Event.Over.class).forEach(id -> ends.put(((Event.Over) graph.event(id)).act(), millis(id)));
        var faults = new ArrayList<Interval>();
        for (int id = 0; id < graph.size(); id++) {
            if (graph.event(id) instanceof Event.Began(long _, Act act)
                    && !(act.effect() instanceof Cut cut && !cut.separatesSomebody())) {
                faults.add(new Interval(act, millis(id), ends.getOrDefault(act, Double.MAX_VALUE)));
            }
        }
        return faults;
    }

    private void faultRowsGiveTheTrueState() {
        List<Interval> faults = faults();
        var believed = new ArrayList<Interval>();
        for (Line row : rows) {
            double now = row.timeMs();
            if (row.who().isEmpty()) {
                follow(row, faults, believed);
                continue;
            }
            Optional<Act> drop = Optional.ofNullable(messages.get(row))
                    .filter(message -> message.deliveries().isEmpty())
                    .flatMap(TracedMessage::drop);
            for (Interval fault : faults) {
                boolean hasDropped = drop.equals(Optional.of(fault.act())) && fault.isPartition();
                boolean isAtEdge = !hasDropped && (now == fault.begin() || now == fault.end());
                boolean isInForce = hasDropped || fault.begin() < now && now < fault.end();
                require(isAtEdge || isInForce == believed.contains(fault), "the rows mislead about " + fault, row);
            }
        }
    }

    /** Updates what the reader believes. */
    private void follow(Line row, List<Interval> faults, List<Interval> believed) {
        Optional<Interval> begun = faults.stream()
                .filter(fault -> fault.begin() == row.timeMs() && !believed.contains(fault))
                .filter(fault -> row.what().startsWith(FaultPhrases.begin(fault.act())))
                .findFirst();
        if (begun.isPresent()) {
            believed.removeIf(
                    old -> row.what().contains("in place of") && old.isPartition() && old.end() == row.timeMs());
            begun.filter(fault -> !(fault.act().effect() instanceof NodeChange)).ifPresent(believed::add);
            return;
        }
        Optional<Interval> ended = believed.stream()
                .filter(fault -> fault.end() == row.timeMs() && isEndOf(fault, row.what()))
                .findFirst();
        require(ended.isPresent(), "no fault that the reader knows of began or ended here", row);
        believed.remove(ended.get());
        boolean claimsRecovery = row.what().equals(FaultPhrases.end(ended.get().act()));
        boolean continues = faults.stream()
                .filter(other -> other.begin() <= row.timeMs() && row.timeMs() < other.end())
                .anyMatch(other -> ended.get().isPartition() && other.isPartition()
                        || other.begin() < row.timeMs()
                                && ended.get().act().effect() instanceof Effect.OfNode ofNode
                                && other.act().effect().crashes(ofNode.node()));
        require(!claimsRecovery || !continues, "a like fault is still in force", row);
    }

    private static boolean isEndOf(Interval fault, String words) {
        return words.equals(FaultPhrases.end(fault.act()))
                || words.startsWith("end of \"" + FaultPhrases.begin(fault.act()) + "\"")
                || words.contains("takes its place") && fault.isPartition();
    }

    private void lateArrivalsHaveRows() {
        messages.forEach((row, message) -> {
            for (TracedTask delivery : message.deliveries()) {
                double arrival = millis(delivery.start());
                boolean isLate =
                        delivery != message.deliveries().getFirst() || arrival - millis(message.sent()) > LATE_MILLIS;
                if (isLate
                        && Endpoints.isNode(message.dest())
                        && changes(delivery).findAny().isPresent()) {
                    boolean hasRow = rows.stream()
                            .anyMatch(other -> other.timeMs() == arrival
                                    && other.who().equals(message.dest())
                                    && other.what().endsWith(message.text())
                                    && (other.isMarked() || !row.isMarked()));
                    require(
                            hasRow,
                            "its arrival at " + Durations.rounded(graph.nanos(delivery.start())) + " has no row",
                            row);
                }
            }
        });
    }

    private void shortenedValuesKeepWhatMatters() {
        List<String> texts = PrintedTrace.in(printed).rows();
        if (texts.size() < rows.size()) {
            return; // The explanation of a stuck cluster prints no rows.
        }
        List<String> named = words(found.explanation().problem()).stream()
                .filter(word -> word.matches("7\\d\\d"))
                .toList();
        for (int i = 0; i < rows.size(); i++) {
            Line row = rows.get(i);
            String text = texts.get(i).replaceAll("\\s", "");
            boolean hasNamed = words(row.what() + " " + row.note()).stream().anyMatch(named::contains);
            require(!hasNamed || named.stream().anyMatch(text::contains), "the verdict's value is cut off", row);
            String[] sides = row.what().split(" → ", 2);
            if (sides.length == 2) {
                Optional<String> gained = words(sides[1]).stream()
                        .filter(word -> !words(sides[0]).contains(word))
                        .findFirst();
                String after = text.contains("→") ? text.substring(text.indexOf('→')) : "";
                require(gained.map(after::contains).orElse(true), "the part that changed is cut off", row);
            }
        }
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private void writesToADifferingKeyAreMarked() {
        if (!found.explanation().anomaly().equals("diverged")) {
            return;
        }
        Evidence evidence = found.outcome().failure("diverged").orElseThrow().evidence();
        List<TracedOperation> reads = evidence.lines().stream()
                .flatMap(line -> graph.operationAt(line).stream())
                .toList();
        List<String> returned = valuesOf(reads, evidence.key(), true);
        List<String> nodes =
                reads.stream().map(TracedOperation::server).distinct().toList();
        List<Integer> changes = changesTo(evidence.key(), nodes, returned);
        for (int id : changes) {
            Event.Changed change = (Event.Changed) graph.event(id);
            requireMarked(
                    id,
                    change.node(),
                    Phrases.change(change),
                    ".*[ :]" + change.place().line());
        }
        for (String value :
                changes.isEmpty() ? List.<String>of() : valuesOf(graph.operations(), evidence.key(), false)) {
            nodes.stream()
                    .filter(node -> changes.stream()
                            .map(id -> (Event.Changed) graph.event(id))
                            .noneMatch(change -> change.node().equals(node) && has(change.after(), value)))
                    .forEach(node -> requireArrival(node, value));
        }
    }

    /** Returns the values that transactions read or wrote. Only those that shrinking has renumbered can be told apart. */
    private static List<String> valuesOf(List<TracedOperation> operations, Object key, boolean areRead) {
        return operations.stream()
                .flatMap(each -> each.operation().action() instanceof Txn(var steps) ? steps.stream() : Stream.empty())
                .filter(step -> step.key().equals(key) && step.isRead() == areRead)
                .map(step -> String.valueOf(step.value()))
                .filter(value -> value.matches("7\\d\\d"))
                .toList();
    }

    /** Returns the nodes' changes to the entries for a key, such as {@code store[5]}, that end with a returned value. */
    private List<Integer> changesTo(Object key, List<String> nodes, List<String> returned) {
        var changes = new TreeMap<Integer, Event.Changed>();
        var latest = new HashMap<String, Event.Changed>();
        for (int id = 0; id < graph.size(); id++) {
            if (graph.event(id) instanceof Event.Changed change
                    && nodes.contains(change.node())
                    && change.field().contains("[" + key + "]")) {
                changes.put(id, change);
                latest.put(change.node() + change.field(), change);
            }
        }
        Set<String> fields = latest.values().stream()
                .filter(change -> returned.stream().anyMatch(value -> has(change.after(), value)))
                .map(Event.Changed::field)
                .collect(Collectors.toSet());
        changes.values().removeIf(change -> !fields.contains(change.field()));
        return List.copyOf(changes.keySet());
    }

    private static boolean has(Object content, String value) {
        return words(String.valueOf(content)).contains(value);
    }

    private void requireArrival(String node, String value) {
        graph.messages().stream()
                .filter(message -> message.dest().equals(node) && has(message.body(), value))
                .flatMap(message -> message.deliveries().stream())
                .map(TracedTask::start)
                .min(Comparator.naturalOrder())
                .ifPresent(id -> requireMarked(id, node, value, ".*" + value + " is not applied, (line |\\S+:)\\d+.*"));
    }

    private void requireMarked(int event, String node, String what, String notePattern) {
        boolean hasRow = rows.stream()
                .filter(row -> row.isMarked()
                        && row.timeMs() == millis(event)
                        && row.who().equals(node))
                .anyMatch(row -> row.what().contains(what) && row.note().matches(notePattern));
        assertTrue(
                hasRow, () -> graph.event(event) + " has no marked row with its line\n" + String.join("\n", printed));
    }

    private void routineMessagesComeLast() {
        boolean hidesOperation = found.explanation().events().stream()
                .anyMatch(row -> row.timeMs() == null && row.what().contains("operation"));
        boolean hidesFault = faults().stream()
                .anyMatch(
                        fault -> rows.stream().noneMatch(row -> row.who().isEmpty() && row.timeMs() == fault.begin()));
        messages.forEach((row, message) -> {
            boolean isRoutine = message.isBetweenNodes() && message.faults().isEmpty() && !row.isMarked();
            require(!isRoutine || !hidesOperation && !hidesFault, "this takes the space of a fault or operation", row);
        });
    }
}
