package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.Arrays;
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
    record Interval<A>(List<Entry<A>> pending, List<Entry<A>> invoked, List<Entry<A>> unknown) {
        boolean hasOneCall() {
            return pending.size() == 1 && unknown.isEmpty();
        }
    }

    private final List<Entry<A>> known = new ArrayList<>();
    private final List<Entry<A>> unknown = new ArrayList<>();
    private final Map<A, Integer> kinds;

    /** For each slot, when its latest call ends. */
    private final int[] slotEnds;

    private int slots;
    private final List<Interval<A>> intervals = new ArrayList<>();
    private int knownBegun;
    private int unknownBegun;

    CallTable(Transitions<?, A> model, List<Call<A>> calls) {
        kinds = HashMap.newHashMap(calls.size());
        slotEnds = new int[calls.size()];
        long[] byStart = new long[calls.size()];
        Arrays.setAll(byStart, index -> (long) calls.get(index).start() << Integer.SIZE | index);
        Arrays.sort(byStart);
        for (long startAndIndex : byStart) {
            int index = (int) startAndIndex;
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
        int slot = call.isUnknown() ? slots : 0;
        while (slot < slots && slotEnds[slot] >= call.start()) {
            slot++;
        }
        slotEnds[slot] = call.end();
        slots = Math.max(slots, slot + 1);
        return slot;
    }

    int slots() {
        return slots;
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
        List<Entry<A>> before =
                intervals.isEmpty() ? List.of() : intervals.getLast().pending();
        List<Entry<A>> pending = new ArrayList<>(before.size() + 1);
        for (int i = 1; i < before.size(); i++) {
            pending.add(before.get(i));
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
