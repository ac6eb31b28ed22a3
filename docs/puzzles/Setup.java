package puzzles;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The first position of a puzzle, the moves that it allows and what its picture shows. Every position is explored, so
 * each further choice multiplies the work.
 */
class Setup {
    /** One client, which makes its requests in order. Each is a name and a JSON value, as in {@code play}. */
    record Caller(String name, String node, List<String> requests) {
        String fullName() {
            return name + " at " + node;
        }
    }

    private record Remark(Predicate<Turn> applies, String sentence) {}

    final int nodeCount;
    final List<Caller> callers = new ArrayList<>();
    final Map<Move.Kind, Integer> budget = new EnumMap<>(Move.Kind.class);
    final Set<Fields.Derived> derivedFields = EnumSet.noneOf(Fields.Derived.class);
    final List<Position.Field> placeholders = new ArrayList<>();
    String situation = "";
    List<String> fields = List.of();
    Wording wording = new Wording(Set.of());
    Set<String> heldTypes = Set.of();
    Optional<String> slowDisk = Optional.empty();
    Predicate<String> mayCrash = _ -> true;
    List<String> cutLink = List.of();
    List<Action> preparation = List.of();
    List<Caller> finalReaders = List.of();

    /** The text on the button of each timer that the reader may fire. */
    private final Map<Action.Timer, String> timerLabels = new HashMap<>();

    private final List<Remark> remarks = new ArrayList<>();

    Setup(int nodeCount) {
        this.nodeCount = nodeCount;
    }

    /** Tells the reader what has happened so far, and what they control. */
    final void situation(String sentences) {
        situation = sentences;
    }

    /** Names the fields and labels that the picture shows. */
    final void show(String... names) {
        fields = List.of(names);
    }

    final void showAlso(Fields.Derived field) {
        derivedFields.add(field);
    }

    /** Shows this value while the node has no such map entry or label. */
    final void showWhileAbsent(String node, String name, String value) {
        placeholders.add(new Position.Field(node, name, List.of(value), false));
    }

    /** The page lists what each move has changed. This adds a reason, for moves that would puzzle the reader. */
    final void remark(Predicate<Turn> applies, String sentence) {
        remarks.add(new Remark(applies, sentence));
    }

    /** Leaves out the requests, fields, and properties of messages and values that have these names. */
    final void hide(String... names) {
        wording = new Wording(Set.of(names));
    }

    /** Messages of these types wait for the reader if they are between servers. All others arrive at once. */
    final void hold(String... types) {
        heldTypes = Set.of(types);
    }

    /** From the first position on, the reader decides when this node's syncs finish. */
    final void holdDisk(String node) {
        slowDisk = Optional.of(node);
    }

    /** From the first position on, the link between these two nodes loses every message. */
    final void cut(String node, String other) {
        cutLink = List.of(node, other);
    }

    /** Adds a client, and returns the action in which it makes its next request. */
    final Action client(String name, String node, String... requests) {
        callers.add(new Caller(name, node, List.of(requests)));
        return new Action.Request(callers.getLast());
    }

    final void allow(int times, Move.Kind kind) {
        budget.put(kind, times);
    }

    /** Lets the reader crash this node once. {@link #allow} would let them choose among all nodes. */
    final void allowCrashOf(String node) {
        allow(1, Move.Kind.CRASH);
        mayCrash = node::equals;
    }

    /** Gives these timers a button. They share the budget for {@link Move.Kind#TIMER}. */
    final void offer(String label, Action.Timer... timers) {
        for (Action.Timer timer : timers) {
            timerLabels.put(timer, label);
        }
    }

    /** Leads to the first position. These actions cost nothing, and need not be open to the reader. */
    final void prepare(Action... actions) {
        preparation = List.of(actions);
    }

    /** The verdict waits for a last move, in which ten seconds pass without faults, and then these nodes are read. */
    final void endWithReads(String request, String... nodes) {
        finalReaders = Stream.of(nodes)
                .map(node -> new Caller("Last client", node, List.of(request)))
                .toList();
    }

    /** Like {@link #endWithReads}, but one client makes several requests. */
    final void endWithClient(String node, String... requests) {
        finalReaders = List.of(new Caller("Last client", node, List.of(requests)));
    }

    final List<String> remarksOn(Turn turn) {
        return remarks.stream()
                .filter(remark -> remark.applies().test(turn))
                .map(Remark::sentence)
                .toList();
    }

    final Optional<String> labelOf(Action.Timer timer) {
        return Optional.ofNullable(timerLabels.get(timer));
    }

    final List<String> nodeIds() {
        return IntStream.range(0, nodeCount).mapToObj(number -> "n" + number).toList();
    }
}
