import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import node.Node;

/** The sequence as chapter 5c builds it. It claims and reads one slot at a time, so a busy rival can starve it. */
final class PlainSequence extends Sequence {
    private final SlotCache cache;

    PlainSequence(Node node, SlotCache cache, BiConsumer<Logs.Position, Write> applyWrite) {
        super(node, cache, applyWrite);
        this.cache = cache;
    }

    /** Reads and applies slots, until the store says that one is free. */
    @Override
    void catchUp() {
        while (true) {
            long slot = nextSlot();
            Optional<Claim> claim = cache.read(slot);
            if (claim.isEmpty()) {
                return;
            }
            learn(slot, List.of(claim.get()));
        }
    }

    /** Puts the claim into the first free slot, and applies it. */
    @Override
    void store(Claim claim) {
        long slot = nextSlot();
        while (!cache.tryClaim(slot, claim)) {
            catchUp();
            slot = nextSlot();
        }
        learn(slot, List.of(claim));
    }
}
