package bench.workload;

import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.KvStore;
import java.time.Duration;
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

    /** Writes a value, moves it away, and looks for it in its old group. After faults, a late message could bring it back. */
    @Override
    List<AuditingGenerator.Step> ownSteps(Options options, long newKey, LongSupplier unused) {
        if (!hasMoves(options) || hasFaults(options)) {
            return List.of();
        }
        int shard = AuditingGenerator.RESERVED_SHARD;
        int source = Shards.initialOwners(options)[shard];
        var move = new MoveShard(shard, (source + 1) % groups(options).size());
        return List.of(
                new AuditingGenerator.Step(
                        () -> Exchange.of(new KvStore.Put(Long.toString(newKey + shard), TRACER)), TIME_TO_SETTLE),
                new AuditingGenerator.Step(() -> move, AuditVerdict.TIME_TO_DELETE),
                new AuditingGenerator.Step(() -> new SearchDisks(source, TRACER, List.of())));
    }
}
