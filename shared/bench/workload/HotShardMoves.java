package bench.workload;

import bench.history.Op;
import java.util.random.RandomGenerator;
import sim.fault.Chance;

/**
 * Moves the shard that was used last, so busy shards go back and forth. A move is over in milliseconds, so operations
 * come in bursts: otherwise few would meet a move, or each other.
 */
final class HotShardMoves extends AuditingGenerator {
    private static final int MEAN_BURST = 6;
    private static final double MIN_GAP_NANOS = 1e6;
    private static final double MAX_GAP_NANOS = 100e6;

    private final RandomGenerator random;
    private final double share;
    private int hotShard;

    /** The pause after a burst makes up for this, which keeps the rate. */
    private long aheadNanos;

    /** @param share of all operations that are moves */
    HotShardMoves(ShardedWorkload<?> workload, Options options, RandomGenerator random, double share) {
        super(workload, options);
        this.random = random;
        this.share = workload.hasMoves(options) ? share : 0;
    }

    @Override
    public Object next(int process, long nowNanos) {
        return random.nextDouble() < share ? moveAway(hotShard, random.nextInt()) : null;
    }

    @Override
    public void observe(Op<Object> op) {
        super.observe(op);
        if (op.type() == Op.Type.INVOKE) {
            Shards.usedBy(op.action()).stream()
                    .filter(shard -> shard != RESERVED_SHARD)
                    .forEach(shard -> hotShard = shard);
        }
    }

    @Override
    public long pauseNanos(long drawnNanos) {
        long dueNanos = aheadNanos + drawnNanos;
        boolean endsBurst = random.nextInt(MEAN_BURST) == 0;
        long pauseNanos = endsBurst
                ? dueNanos
                : Math.min(drawnNanos, (long) Chance.logUniform(MIN_GAP_NANOS, MAX_GAP_NANOS, random));
        aheadNanos = dueNanos - pauseNanos;
        return pauseNanos;
    }
}
