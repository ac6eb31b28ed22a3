import java.util.*;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import node.*;

/**
 * One sequence of slots for all logs. It applies each slot once, in order, and never skips a free one. A node
 * acknowledges a write only after applying it, so every acknowledged write lies below the first free slot.
 *
 * <p>{@link #catchUp} and {@link #store} are not private, so that the chapter's variants can use simpler ones.
 */
class Sequence implements Appender {
    /** A claim can win all the slots that it tries at once, and be stored in each. So their number grows slowly. */
    private static final int ATTEMPTS_PER_EXTRA_SLOT = 2;

    /** A node that keeps losing may be thousands of slots behind, and reads find the end sooner than claims. */
    private static final int ATTEMPTS_PER_CATCH_UP = 8;

    /** A restarted node reads the whole sequence. This many reads at once make that quick. */
    private static final int MAX_READS = 500;

    private final Node node;
    private final SlotCache cache;
    private final BiConsumer<Logs.Position, Write> applyWrite;

    /** Exactly the slots below this one have been applied. */
    private long nextSlot;

    Sequence(Node node, SlotCache cache, BiConsumer<Logs.Position, Write> applyWrite) {
        this.node = node;
        this.cache = cache;
        this.applyWrite = applyWrite;
    }

    @Override
    public void append(List<Write> writes) {
        if (writes.isEmpty()) {
            catchUp();
        } else {
            store(new Claim(node.random().nextLong(), writes));
        }
    }

    /** Reads and applies slots, until the store says that the next one is free. */
    void catchUp() {
        int found = 0;
        boolean hasFoundFreeSlot = false;
        while (!hasFoundFreeSlot) {
            int count = Math.clamp(found, 1, MAX_READS); // The more slots it has found, the more it reads at once.
            int taken = readAndApply(nextSlot, nextSlot + count);
            found += taken;
            hasFoundFreeSlot = taken < count;
        }
    }

    /**
     * Claims slots until one accepts, and then applies all slots that it has tried. The one that accepted was still
     * free, so no write that was acknowledged before this call can lie beyond it. A busy rival takes a slot in every
     * round trip, so overtaking it needs more than one at a time.
     */
    // tag::store[]
    void store(Claim claim) {
        long firstUntried = nextSlot;
        boolean hasWon = false;
        for (int attempt = 1; !hasWon; attempt++) {
            if (attempt % ATTEMPTS_PER_CATCH_UP == 0) {
                catchUp();
            }
            int count = Math.ceilDiv(attempt, ATTEMPTS_PER_EXTRA_SLOT); // 1, 1, 2, 2, 3, ...
            // A slot that was tried or applied is taken.
            long first = Math.max(firstUntried, nextSlot);
            List<Long> slots = range(first, first + count);
            List<Boolean> wins = Parallel.map(node, slots, slot -> cache.tryClaim(slot, claim));
            hasWon = wins.contains(true);
            firstUntried = first + count;
        }
        readAndApply(nextSlot, firstUntried);
    }
    // end::store[]

    /** Reads these slots at once, applies those before the first free one, and returns their number. */
    private int readAndApply(long first, long end) {
        List<Optional<Claim>> slots = Parallel.map(node, range(first, end), cache::read);
        List<Claim> taken =
                slots.stream().takeWhile(Optional::isPresent).map(Optional::get).toList();
        learn(first, taken);
        return taken.size();
    }

    private static List<Long> range(long first, long end) {
        return LongStream.range(first, end).boxed().toList();
    }

    /** Caches and applies the claims of consecutive slots, beginning with slot {@code first}. */
    void learn(long first, List<Claim> claims) {
        long slot = first;
        for (Claim claim : claims) {
            cache.remember(slot, claim);
            if (slot == nextSlot) { // Another task may have applied it already.
                for (int index = 0; index < claim.writes().size(); index++) {
                    applyWrite.accept(
                            new Logs.Position(slot, index), claim.writes().get(index));
                }
                nextSlot++;
            }
            slot++;
        }
    }

    long nextSlot() {
        return nextSlot;
    }
}
