package bench.workload;

import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.KvStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import sim.fault.Chance;

/** The workload {@code kv} for stages 9a and 9b. */
final class ShardedKvWorkload extends ShardedWorkload<Exchange> {
    /** With few keys, most moves meet operations on their shard. */
    private static final List<Integer> KEY_COUNTS = List.of(1, 2, 4, 12);

    private static final String TRACER = "ThisValueMustLeaveWithItsShard";

    /** Lets a node's last retry of a write reach the log before the shard leaves. */
    private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(2);

    private static final int WATCHED_MOVES = 6;
    private static final int READS_PER_MOVE = 8;

    ShardedKvWorkload(String name, boolean hasMoves) {
        super(name, withKeys(2 * Shards.COUNT), hasMoves);
    }

    /** Its clients wait longer than those of stage 8, because a node may have to try several groups. */
    private static KvWorkload withKeys(int keys) {
        return new KvWorkload(keys, _ -> Client.TIMEOUT);
    }

    @Override
    Generator<Exchange> stressOperations(Options options, RandomGenerator random) {
        return withKeys(Chance.oneOf(KEY_COUNTS, random)).generator(options, random);
    }

    @Override
    Generator<Exchange> failoverOperations(Options options, RandomGenerator random) {
        return base().generator(options, random);
    }

    @Override
    Exchange probe(long key, LongSupplier unused) {
        return Exchange.of(new KvStore.Get(Long.toString(key)));
    }

    /**
     * Writes a value, moves it away, and looks for it in its old group. After faults, a late message could bring it back.
     * Then it keeps reading from shard 0 while that moves, for {@link CalmVerdict}.
     */
    @Override
    List<AuditingGenerator.Step> ownSteps(Options options, long newKey, LongSupplier unused) {
        if (!hasMoves(options) || hasFaults(options)) {
            return List.of();
        }
        int shard = AuditingGenerator.RESERVED_SHARD;
        int source = Shards.initialOwners(options)[shard];
        var move = new MoveShard(shard, (source + 1) % groups(options).size());
        var steps = new ArrayList<>(List.of(
                new AuditingGenerator.Step(
                        () -> Exchange.of(new KvStore.Put(Long.toString(newKey + shard), TRACER)), TIME_TO_SETTLE),
                new AuditingGenerator.Step(() -> move, AuditVerdict.TIME_TO_DELETE),
                new AuditingGenerator.Step(() -> new SearchDisks(source, TRACER, List.of()))));
        var read = new AuditingGenerator.Step(() -> probe(newKey, unused));
        for (int round = 0; round < WATCHED_MOVES; round++) {
            var begin = new BeginMove(0, round % 2);
            steps.add(new AuditingGenerator.Step(() -> begin));
            steps.addAll(Collections.nCopies(READS_PER_MOVE, read));
        }
        return steps;
    }
}
