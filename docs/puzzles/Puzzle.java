package puzzles;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A goal that a reader can reach against a chapter's first attempt, but not against its solution. A subclass calls the
 * methods below in its constructor. Every position is explored, so each further choice multiplies the work.
 *
 * <p>To add a puzzle, add its class to {@code ALL} in {@link Puzzles}, and its chapter to
 * {@code docs/browser/PuzzleTests.java}. After the chapter's first attempt, add a paragraph with the role
 * {@code [.puzzle]} that links to the file. A page can have one.
 *
 * <p>{@code ./jbang book} runs both designs through every position, and fails if the first attempt cannot be broken or
 * the solution can. The clock stands still and the seed is fixed, so positions in which each node has had the same inputs
 * are merged. A design may have 5,000 positions: hold few types of message, and prepare the start with {@link #open}. A
 * shared address lists its moves by number, so a change to a puzzle or its nodes can change what an address shows.
 */
public abstract class Puzzle {
    /** One client, which makes its requests in order. Each is a name and a JSON value, as in {@code play}. */
    record Caller(String name, String node, List<String> requests) {}

    final String stage;
    final String firstAttempt;
    final int nodeCount;
    final List<Caller> callers = new ArrayList<>();
    final Map<Move.Kind, Integer> budget = new EnumMap<>(Move.Kind.class);
    String goal;
    String hint;
    String defence = "";
    List<String> ruleBeginnings = List.of();
    List<String> fields = List.of();
    Set<String> heldTypes = Set.of();
    List<String> cutLink = List.of();
    List<String> opening = List.of();
    List<Caller> finalReaders = List.of();
    String timerPattern = "";
    String timerLabel = "";

    /** @param firstAttempt the name of a file in {@code challenges/variants}, which begins with its stage */
    Puzzle(String firstAttempt, int nodeCount) {
        this.stage = firstAttempt.split("-")[0];
        this.firstAttempt = firstAttempt;
        this.nodeCount = nodeCount;
    }

    /** The reader wins by breaking a rule of the task that begins with one of these texts, or a node's assertion. */
    final void goal(String sentence, String... rules) {
        goal = sentence;
        ruleBeginnings = List.of(rules);
    }

    final void hint(String sentence) {
        hint = sentence;
    }

    /** Says why the solution withstands the moves that break the first attempt. */
    final void defence(String sentence) {
        defence = sentence;
    }

    /** Names the fields that the picture shows. */
    final void show(String... names) {
        fields = List.of(names);
    }

    /** Messages of these types wait for the reader if they are between servers. All others arrive at once. */
    final void hold(String... types) {
        heldTypes = Set.of(types);
    }

    /** After the opening, the link between these two nodes loses every message. */
    final void cut(String node, String other) {
        cutLink = List.of(node, other);
    }

    final void client(String name, String node, String... requests) {
        callers.add(new Caller(name, node, List.of(requests)));
    }

    final void allow(int times, Move.Kind kind) {
        budget.put(kind, times);
    }

    /**
     * Lets the reader fire some timers.
     *
     * @param pattern matches a node and its timer's name, as in {@code n0 electionTimer}
     * @param label may refer to the pattern's groups
     */
    final void allowTimers(int times, String pattern, String label) {
        allow(times, Move.Kind.TIMER);
        timerPattern = pattern;
        timerLabel = label;
    }

    /** Prepares the first position with moves that cost nothing. Each text is a part of a move's description. */
    final void open(String... moves) {
        opening = List.of(moves);
    }

    /** The verdict waits for a last move, in which ten seconds pass without faults, and then these nodes are read. */
    final void endWithReads(String request, String... nodes) {
        finalReaders = Stream.of(nodes)
                .map(node -> new Caller("Last client", node, List.of(request)))
                .toList();
    }

    List<String> nodeIds() {
        return IntStream.range(0, nodeCount).mapToObj(number -> "n" + number).toList();
    }

    public String name() {
        return getClass().getSimpleName();
    }
}
