package bench.workload;

import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** The workload {@code txn-list-append} for stage 9c. */
final class ShardedTxnWorkload extends ShardedWorkload<Txn> {
    /** In a run without faults, the audit has this many that conflict with no other, for {@link CalmVerdict}. */
    private static final int LONE_TRANSACTIONS = 10;

    private static final Duration TIME_TO_UNLOCK = Duration.ofMillis(100);

    ShardedTxnWorkload() {
        super("txn-sharded", new TxnListAppendWorkload(), true);
    }

    @Override
    Generator<Txn> stressOperations(Options options, RandomGenerator random) {
        return base().stressGenerator(options, random);
    }

    /**
     * Half of the transactions take turns at a few pairs of keys, where an abandoned lock will show. The others use new
     * keys, which no unreachable coordinator can have locked: one in any shard, or two in the first three shards.
     */
    @Override
    Generator<Txn> failoverOperations(Options options, RandomGenerator random) {
        PrimitiveIterator.OfLong values = Recognisable.values();
        PrimitiveIterator.OfLong pairs =
                LongStream.iterate(0, key -> (key + 2) % (2 * Shards.COUNT)).iterator();
        PrimitiveIterator.OfLong newKeys =
                LongStream.iterate(2 * Shards.COUNT, key -> key + Shards.COUNT).iterator();
        return (_, _) -> {
            if (random.nextBoolean()) {
                long first = pairs.nextLong();
                return update(LongStream.of(first, first + 1), values::nextLong);
            }
            long inShard0 = newKeys.nextLong();
            if (random.nextBoolean()) {
                return probe(inShard0 + random.nextInt(Shards.COUNT), values::nextLong);
            }
            long leftOut = inShard0 + random.nextInt(3);
            return update(LongStream.range(inShard0, inShard0 + 3).filter(key -> key != leftOut), values::nextLong);
        };
    }

    @Override
    Txn probe(long key, LongSupplier unused) {
        return update(LongStream.of(key), unused);
    }

    @Override
    List<AuditingGenerator.Step> ownSteps(Options options, long newKey, LongSupplier unused) {
        var steps = new ArrayList<AuditingGenerator.Step>();
        steps.add(new AuditingGenerator.Step(() -> update(LongStream.range(newKey, newKey + Shards.COUNT), unused)));
        PrimitiveIterator.OfLong newKeys =
                LongStream.iterate(newKey + Shards.COUNT, key -> key + 1).iterator();
        var alone = new AuditingGenerator.Step(
                () -> update(LongStream.of(newKeys.nextLong(), newKeys.nextLong()), unused), TIME_TO_UNLOCK);
        steps.addAll(Collections.nCopies(hasFaults(options) ? 0 : LONE_TRANSACTIONS, alone));
        return steps;
    }

    /** Reads the keys, and appends to each. */
    private static Txn update(LongStream keys, LongSupplier values) {
        var steps = new ArrayList<MicroOp>();
        for (long key : keys.toArray()) {
            steps.add(MicroOp.read(key));
            steps.add(new MicroOp(MicroOp.Kind.APPEND, key, values.getAsLong()));
        }
        return new Txn(steps);
    }
}
