package bench.workload;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The moves of a failover run. Shards 0 and 1 swap groups before the first outage, which shows whether they have really
 * moved. After that only one other shard moves, so that the judge knows where the others are while it is stuck.
 */
final class FailoverMoves extends AuditingGenerator {
    private static final Duration TIME_TO_ELECT = Duration.ofSeconds(3);
    private static final double SHARE_OF_MOVES = 0.1;

    private final Deque<MoveShard> swap = new ArrayDeque<>(List.of(new MoveShard(0, 1), new MoveShard(1, 0)));
    private final RandomGenerator random;
    private final boolean hasMoves;

    FailoverMoves(ShardedWorkload<?> workload, Options options, RandomGenerator random) {
        super(workload, options);
        this.random = random;
        this.hasMoves = workload.hasMoves(options);
    }

    @Override
    public Object next(int process, long nowNanos) {
        if (!hasMoves || nowNanos < TIME_TO_ELECT.toNanos()) {
            return null;
        }
        if (!swap.isEmpty()) {
            return swap.remove();
        }
        return random.nextDouble() < SHARE_OF_MOVES ? moveAway(RESERVED_SHARD - 1, random.nextInt()) : null;
    }
}
