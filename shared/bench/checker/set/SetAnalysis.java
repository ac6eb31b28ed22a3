package bench.checker.set;

import bench.checker.Evidence;
import bench.checker.Quantiles;
import bench.checker.Tally;
import bench.history.History;
import bench.history.Op;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * When each value of a set was known, seen and missed, after Jepsen's {@code set-full}.
 *
 * @param elements all values that somebody meant to add, in that order
 * @param duplicated values that one read listed twice
 * @param phantom values that were read before anybody had meant to add them
 * @param isOver whether there were reads at the end that should have told of each value
 */
record SetAnalysis(List<Element> elements, Tally duplicated, Tally phantom, boolean isOver) {
    static SetAnalysis of(History<SetAction> history) {
        return new Fold().over(history);
    }

    /**
     * What a client has been told is there.
     *
     * @param lastRead null as long as there was none
     */
    private record Known(BitSet places, Op<SetAction> lastRead) {}

    private static final class Fold {
        private final Map<Object, Element> elements = new LinkedHashMap<>();
        private int places; // given so far: a value that is added again begins anew, and gets another
        private final Map<Integer, Op<SetAction>> open = new HashMap<>(); // by process
        private final Map<Integer, Known> known = new HashMap<>(); // by process
        private final Tally duplicated = Tally.warns("duplicated");
        private final Tally phantom = Tally.violates("phantom");

        SetAnalysis over(History<SetAction> history) {
            for (var op : history.ops()) {
                if (op.type() == Op.Type.INVOKE) open.put(op.process(), op);
                if (op.type() == Op.Type.INFO) known.remove(op.process()); // which ends there
                switch (op.action()) {
                    case SetAction.Broadcast(var value) -> add(op, value);
                    case SetAction.Add(var value) -> add(op, value);
                    case SetAction.Read(var values) -> {
                        if (op.type() == Op.Type.OK) read(open.get(op.process()), op, values, history.finalPhase());
                    }
                }
            }
            boolean isOver = history.finalPhase() < history.ops().size();
            return new SetAnalysis(List.copyOf(elements.values()), duplicated, phantom, isOver);
        }

        private void add(Op<SetAction> op, Object value) {
            if (op.type() == Op.Type.INVOKE) elements.put(value, new Element(value, places++));
            if (op.type() != Op.Type.OK) return;
            var element = elements.get(value);
            element.acknowledge(op);
            known.computeIfAbsent(op.process(), process -> new Known(new BitSet(), null))
                    .places
                    .set(element.place());
        }

        private void read(Op<SetAction> invocation, Op<SetAction> completion, List<?> values, int finalPhase) {
            var read = new BitSet(places);
            for (var value : values) {
                var element = elements.get(value);
                if (element != null) read.set(element.place());
                if (element == null)
                    phantom.add(
                            Evidence.of(completion).ofValue(value),
                            () -> Tally.at(completion) + " read " + Tally.json(value) + ", which no client sent");
                else if (!element.see(invocation, completion))
                    duplicated.add(
                            Evidence.of(completion).ofValue(value),
                            () -> Tally.at(completion) + " read " + Tally.json(value) + " twice in one reply");
            }
            for (var element : elements.values())
                element.missUnlessSeen(invocation, completion, invocation.index() >= finalPhase);
            var before = known.put(completion.process(), new Known(read, completion));
            if (before == null) return;
            before.places.andNot(read);
            if (before.places.isEmpty()) return;
            for (var element : elements.values())
                if (before.places.get(element.place())) element.forget(completion, before.lastRead);
        }
    }

    /** Values that were known and that no later read saw. */
    List<Element> lost() {
        return those(Element::isLost);
    }

    /** Values that all reads saw from some time on. */
    List<Element> stable() {
        return those(Element::isStable);
    }

    /** Values that are known, and of which no read at the end tells whether they stayed. */
    List<Element> neverRead() {
        return isOver ? those(Element::isNeverRead) : List.of();
    }

    /** Values that are not lost, and that a client had been told of and then did not read. */
    List<Element> stale() {
        return those(element -> element.isStale() && !element.isLost());
    }

    /** Values that are not lost, and that the reads of the final phase disagree on. */
    List<Element> divisive() {
        return those(element -> element.isDivisive() && !element.isLost());
    }

    private List<Element> those(Predicate<Element> kind) {
        return elements.stream().filter(kind).toList();
    }

    Quantiles stableLatencyMillis() {
        return Quantiles.of(
                stable().stream().mapToDouble(Element::stableLatencyMillis).toArray());
    }
}
