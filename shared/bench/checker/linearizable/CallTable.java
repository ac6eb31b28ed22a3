package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Arranges a history's calls for the search. */
final class CallTable<A> {
    /**
     * @param index the call's position in the list that was given
     * @param slot its position in a {@link Configuration}; calls that do not overlap may share one
     * @param kind a number that is the same for equal operations
     */
    record Entry<A>(int index, A operation, int start, int end, int slot, int kind, boolean reads, boolean overwrites) {
        boolean isUnknown() {
            return end == Call.NEVER;
        }
    }

    /**
     * The time between two completions.
     *
     * @param pending the calls in progress that will complete, by their end; the first one ends this interval
     * @param invoked those of them that began in this interval
     * @param unknown the calls of unknown outcome that have begun
     */
    record Interval<A>(List<Entry<A>> pending, List<Entry<A>> invoked, List<Entry<A>> unknown) {}

    private final List<Entry<A>> known = new ArrayList<>();
    private final List<Entry<A>> unknown = new ArrayList<>();
    private final Map<A, Integer> kinds = new HashMap<>();

    /** For each slot, when its latest call ends. */
    private final List<Integer> slotEnds = new ArrayList<>();

    private final List<Interval<A>> intervals = new ArrayList<>();
    private int knownBegun;
    private int unknownBegun;

    CallTable(Transitions<?, A> model, List<Call<A>> calls) {
        List<Integer> byStart = new ArrayList<>();
        for (int index = 0; index < calls.size(); index++) {
            byStart.add(index);
        }
        byStart.sort(Comparator.comparingInt(index -> calls.get(index).start()));
        for (int index : byStart) {
            Call<A> call = calls.get(index);
            A operation = call.operation();
            boolean reads = model.isReadOnly(operation);
            if (reads && call.isUnknown()) {
                continue;
            }
            int kind = reads ? -1 : kinds.computeIfAbsent(operation, _ -> kinds.size());
            boolean overwrites = model.isOverwriting(operation);
            var entry =
                    new Entry<>(index, operation, call.start(), call.end(), takeSlot(call), kind, reads, overwrites);
            (call.isUnknown() ? unknown : known).add(entry);
        }
    }

    /** A call of unknown outcome shares its slot with no other, because the search may choose to ignore that slot. */
    private int takeSlot(Call<A> call) {
        for (int slot = 0; slot < slotEnds.size() && !call.isUnknown(); slot++) {
            if (slotEnds.get(slot) < call.start()) {
                slotEnds.set(slot, call.end());
                return slot;
            }
        }
        slotEnds.add(call.end());
        return slotEnds.size() - 1;
    }

    int slots() {
        return slotEnds.size();
    }

    int kinds() {
        return kinds.size();
    }

    int completions() {
        return known.size();
    }

    List<Entry<A>> unknown() {
        return unknown;
    }

    /** Returns the interval after this many completions. No call is pending in the last one. */
    Interval<A> interval(int completions) {
        while (intervals.size() <= completions) {
            intervals.add(nextInterval());
        }
        return intervals.get(completions);
    }

    private Interval<A> nextInterval() {
        List<Entry<A>> pending = new ArrayList<>(
                intervals.isEmpty() ? List.of() : intervals.getLast().pending());
        if (!pending.isEmpty()) {
            pending.removeFirst();
        }
        int firstInvoked = knownBegun;
        while (knownBegun < known.size() && known.get(knownBegun).start() <= firstEnd(pending)) {
            insertByEnd(pending, known.get(knownBegun));
            knownBegun++;
        }
        while (unknownBegun < unknown.size() && unknown.get(unknownBegun).start() <= firstEnd(pending)) {
            unknownBegun++;
        }
        return new Interval<>(pending, known.subList(firstInvoked, knownBegun), unknown.subList(0, unknownBegun));
    }

    private int firstEnd(List<Entry<A>> pending) {
        return pending.isEmpty() ? Call.NEVER : pending.getFirst().end();
    }

    private void insertByEnd(List<Entry<A>> pending, Entry<A> call) {
        int position = pending.size();
        while (position > 0 && pending.get(position - 1).end() > call.end()) {
            position--;
        }
        pending.add(position, call);
    }
}
