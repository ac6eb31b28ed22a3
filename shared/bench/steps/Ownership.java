package bench.steps;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Where one shard really is, and has been. */
final class Ownership {
    /** By group, when it last stopped serving the shard. */
    private final Map<Integer, Long> frozenAtNanos = new HashMap<>();

    private int lastOwner;
    private Optional<ShardState> frozen = Optional.empty();

    void takenOverBy(int group) {
        lastOwner = group;
        frozen = Optional.empty();
    }

    void freeze(ShardState contents, long nowNanos) {
        frozen = Optional.of(contents);
        frozenAtNanos.put(lastOwner, nowNanos);
    }

    /** Returns the shard's contents, if it is between two owners. */
    Optional<ShardState> frozen() {
        return frozen;
    }

    int lastOwner() {
        return lastOwner;
    }

    OptionalInt owner() {
        return frozen.isEmpty() ? OptionalInt.of(lastOwner) : OptionalInt.empty();
    }

    boolean wasOwnedBy(int group, long sinceNanos) {
        return owner().equals(OptionalInt.of(group)) || frozenAtNanos.getOrDefault(group, Long.MIN_VALUE) >= sinceNanos;
    }
}
