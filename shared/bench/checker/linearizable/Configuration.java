package bench.checker.linearizable;

import bench.checker.linearizable.CallTable.Entry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The start of an order: the state that it leads to, and two flags for each call in progress. A call is <i>owed</i> if
 * it must still take effect, and <i>spent</i> if it no longer can. A call with neither flag may take effect or not.
 * The flags do not change once the configuration is in a {@link Frontier}.
 */
final class Configuration<S> {
    private static final int SLOTS_PER_WORD = Long.SIZE / 2;
    private static final long OWED = 1;
    private static final long SPENT = 2;

    /** The moves that the search tries next from a configuration. */
    enum Stage {
        ENDING_CALL,
        PENDING_CALLS,
        UNKNOWN_CALLS,
        DONE
    }

    /** A list that shares its earlier elements with other configurations. */
    private record Trail(Entry<?> call, Trail earlier) {}

    final S state;
    Stage stage = Stage.ENDING_CALL;

    private final long[] flags;
    private Trail order;
    private Trail repeated;
    private int repeats;
    private int unknownSpent;
    private int pendingSpent;

    Configuration(S state, int slots) {
        this.state = state;
        this.flags = new long[slots / SLOTS_PER_WORD + 1];
    }

    /** Copies a configuration, with another state. */
    Configuration(S state, Configuration<S> original) {
        this.state = state;
        this.flags = original.flags.clone();
        this.order = original.order;
        this.repeated = original.repeated;
        this.repeats = original.repeats;
        this.unknownSpent = original.unknownSpent;
        this.pendingSpent = original.pendingSpent;
    }

    /** Returns a mask that makes {@link #dominates} ignore these calls. */
    static long[] mask(List<? extends Entry<?>> calls, int slots) {
        long[] mask = new long[slots / SLOTS_PER_WORD + 1];
        for (Entry<?> call : calls) {
            mask[word(call)] |= bits(call, SPENT);
        }
        return mask;
    }

    private static int word(Entry<?> call) {
        return Integer.divideUnsigned(call.slot(), SLOTS_PER_WORD);
    }

    private static long bits(Entry<?> call, long flag) {
        return flag << 2 * call.slot(); // A shift counts modulo the size of a word.
    }

    boolean owes(Entry<?> call) {
        return (flags[word(call)] & bits(call, OWED)) != 0;
    }

    boolean hasSpent(Entry<?> call) {
        return (flags[word(call)] & bits(call, SPENT)) != 0;
    }

    void owe(Entry<?> call) {
        flags[word(call)] |= bits(call, OWED);
    }

    /** Puts a call in the order at a point where it leaves no trace. It may still move to a later point. */
    void settle(Entry<?> call) {
        flags[word(call)] &= ~bits(call, OWED);
        order = new Trail(call, order);
    }

    /** Puts a call in the order for good. */
    void spend(Entry<?> call) {
        if (hasSpent(call)) {
            repeated = new Trail(call, repeated);
            repeats++;
        } else if (call.isUnknown()) {
            unknownSpent++;
        } else {
            pendingSpent++;
        }
        settle(call);
        flags[word(call)] |= bits(call, SPENT);
    }

    /** Frees the slot of a call that has completed. */
    void release(Entry<?> call) {
        if (hasSpent(call)) {
            pendingSpent--;
            flags[word(call)] &= ~bits(call, SPENT);
        }
    }

    /** Returns whether whatever can follow {@code other}, which has the same state, can follow this one too. */
    boolean dominates(Configuration<S> other, long[] ignored) {
        for (int word = 0; word < flags.length; word++) {
            if ((flags[word] & ~other.flags[word] & ~ignored[word]) != 0) {
                return false;
            }
        }
        return repeats <= other.repeats;
    }

    /** Ranks the next moves by how many calls they spend. Those that spend few tend to dominate the others. */
    long cost() {
        long unknown = unknownSpent + (stage == Stage.UNKNOWN_CALLS ? 1 : 0);
        long pending = pendingSpent + (stage == Stage.PENDING_CALLS ? 1 : 0);
        return ((long) repeats << 40) + (unknown << 20) + pending;
    }

    /** Returns how often the order uses a call of unknown outcome again. Only an order without repeats is real. */
    int repeats() {
        return repeats;
    }

    List<Entry<?>> repeatedCalls() {
        return calls(repeated);
    }

    List<Entry<?>> order() {
        return calls(order);
    }

    /** Keeps the last occurrence of each call. */
    private static List<Entry<?>> calls(Trail last) {
        var seen = new BitSet();
        List<Entry<?>> calls = new ArrayList<>();
        for (Trail trail = last; trail != null; trail = trail.earlier()) {
            if (!seen.get(trail.call().index())) {
                seen.set(trail.call().index());
                calls.add(trail.call());
            }
        }
        return calls.reversed();
    }
}
