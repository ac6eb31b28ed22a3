package bench.workload;

import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.history.Op;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import sim.fault.Fault;

/**
 * A generator of moves whose final phase is the <i>audit</i>: one client uses the keys again, and moves their shards.
 * Last it stops a group, which shows where the shards really are. It retries each step, and gives up at one that keeps
 * failing. {@link AuditVerdict} judges the result.
 */
abstract class AuditingGenerator implements Generator<Object> {
    /** Only the audit moves this shard. Any other may have an unconfirmed move, which can still take it elsewhere. */
    static final int RESERVED_SHARD = Shards.COUNT - 1;

    private static final Duration DEADLINE = Duration.ofSeconds(40);
    private static final int MIN_ATTEMPTS = 5;
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final int OUTDATED_GROUP = 0;
    private static final int MAX_KEYS = 40;

    /** @param action is asked for each attempt, because no value may be appended twice */
    record Step(Supplier<Object> action, Duration pauseAfter) {
        Step(Supplier<Object> action) {
            this(action, Duration.ZERO);
        }
    }

    private final ShardedWorkload<?> workload;
    private final Options options;

    /** By shard, the target of the last move that was requested. */
    private final int[] targets;

    private final SequencedSet<Long> keysByLastUse = new LinkedHashSet<>();
    private final Set<Integer> usedShards = new TreeSet<>();
    private final Set<MoveShard> unconfirmedMoves = new HashSet<>();
    private final Deque<Step> steps = new ArrayDeque<>();
    private long highestValue = Recognisable.values().nextLong();
    private OptionalInt auditor = OptionalInt.empty();
    private boolean isOutagePlanned;
    private int failedAttempts;
    private long stepBeganNanos;
    private Duration pause = Duration.ZERO;

    AuditingGenerator(ShardedWorkload<?> workload, Options options) {
        this.workload = workload;
        this.options = options;
        this.targets = Shards.initialOwners(options);
    }

    /** Returns a move to another group than the last one. Any number will do as the {@code choice} among them. */
    final MoveShard moveAway(int shard, int choice) {
        int groups = workload.groups(options).size();
        return new MoveShard(shard, (targets[shard] + 1 + Math.floorMod(choice, groups - 1)) % groups);
    }

    @Override
    public boolean drawsThreads() {
        return true;
    }

    @Override
    public void observe(Op<Object> op) {
        if (op.type() == Op.Type.INFO && op.action() instanceof MoveShard move) {
            unconfirmedMoves.add(move);
        } else if (op.action() instanceof BeginMove(int shard, int group)) {
            unconfirmedMoves.add(new MoveShard(shard, group));
        }
        if (op.type() == Op.Type.INVOKE) {
            remember(op.action());
        } else if (auditor.isPresent()) {
            advance(op);
        }
    }

    private void advance(Op<Object> result) {
        if (isOutagePlanned && result.action() instanceof MoveShard) { // It cannot succeed, so it is not repeated.
            steps.remove();
            if (result.type() != Op.Type.FAIL) {
                steps.clear();
            }
        } else if (result.type() == Op.Type.OK) {
            failedAttempts = 0;
            pause = steps.remove().pauseAfter();
        } else {
            failedAttempts++;
            pause = RETRY_PAUSE;
        }
    }

    private void remember(Object action) {
        if (action instanceof MoveShard move) {
            if (!move.isPossible(workload.groups(options).size())) {
                return;
            }
            targets[move.shard()] = move.group();
        }
        Shards.keysOf(action).forEach(keysByLastUse::addFirst);
        usedShards.addAll(Shards.usedBy(action));
        if (action instanceof Txn(List<MicroOp> txn)) {
            for (MicroOp step : txn) {
                if (step.value() instanceof Long value) {
                    highestValue = Math.max(highestValue, value);
                }
            }
        }
    }

    @Override
    public boolean hasFinalPhase() {
        return true;
    }

    /** Ten idle seconds of heartbeats would make a shrunk run too large to explain. */
    @Override
    public boolean needsQuietPeriod() {
        return false;
    }

    @Override
    public Object nextFinal(int process, long sinceQuietNanos) {
        int thread = process % options.concurrency();
        if (auditor.isEmpty()) {
            auditor = OptionalInt.of(thread);
            plan();
        }
        if (steps.isEmpty() && !isOutagePlanned && workload.hasMoves(options)) {
            planOutage();
        }
        if (failedAttempts == 0) {
            stepBeganNanos = sinceQuietNanos;
        }
        boolean hasGivenUp = failedAttempts >= MIN_ATTEMPTS && sinceQuietNanos - stepBeganNanos > DEADLINE.toNanos();
        return thread != auditor.getAsInt() || steps.isEmpty() || hasGivenUp
                ? null
                : steps.element().action().get();
    }

    @Override
    public Duration finalPause(int process) {
        return pause;
    }

    /** A new key of each shard comes first, which tells a shard that does not serve from a key that is locked. */
    private void plan() {
        long newKey = newKeyInShard0();
        if (keepsOneNodeOutdated()) {
            planSwitchTo(OUTDATED_GROUP);
            steps.add(new Step(() -> new ImpossibleMoves(RESERVED_SHARD)));
            planProbe(newKey + RESERVED_SHARD);
            planSwitchTo(OUTDATED_GROUP + 1);
        }
        usedShards.forEach(shard -> planProbe(newKey + shard));
        keysByLastUse.stream().limit(MAX_KEYS).forEach(this::planProbe);
        steps.addAll(workload.ownSteps(options, newKey + Shards.COUNT, this::unusedValue));
        if (workload.hasMoves(options)) {
            usedShards.add(RESERVED_SHARD);
            for (int shard : usedShards) {
                MoveShard move = moveAway(shard, 0);
                steps.add(new Step(() -> move));
                planProbe(keysByLastUse.stream()
                        .filter(key -> Shards.of(key) == shard)
                        .findFirst()
                        .orElse(newKey + shard));
            }
            MoveShard toPresentOwner = moveAway(RESERVED_SHARD, 0);
            steps.add(new Step(() -> toPresentOwner));
            if (options.faults().equals(Set.of(Fault.DUPLICATION, Fault.REORDERING))) {
                planLateCopies(toPresentOwner);
            }
        }
    }

    /** The shard goes back and returns, and then the first of these moves is repeated. It must have no effect. */
    private void planLateCopies(MoveShard forth) {
        var back = new MoveShard(RESERVED_SHARD, targets[RESERVED_SHARD]);
        steps.add(new Step(DuplicateRequests::new));
        steps.add(new Step(() -> back, DuplicateRequests.PERIOD));
        steps.add(new Step(() -> forth, DuplicateRequests.DELAY));
    }

    /**
     * Stops the group that the reserved shard has left. The shards that are known to be elsewhere must still be served,
     * and a move back must not be confirmed, even if it loses a race. If it is refused, the shard must stay.
     */
    private void planOutage() {
        isOutagePlanned = true;
        if (!isSettled(RESERVED_SHARD)) {
            return;
        }
        int groups = workload.groups(options).size();
        int stopped = Math.floorMod(targets[RESERVED_SHARD] - 1, groups);
        int rival = moveAway(RESERVED_SHARD, 0).group();
        long newKey = newKeyInShard0();
        steps.add(new Step(() -> new StopGroup(stopped)));
        usedShards.stream()
                .filter(shard -> isSettled(shard) && targets[shard] != stopped)
                .forEach(shard -> planProbe(newKey + shard));
        if (keepsOneNodeOutdated()) {
            planSwitchTo(OUTDATED_GROUP);
        }
        if (rival != stopped) {
            steps.add(new Step(() -> new BeginMove(RESERVED_SHARD, rival)));
        }
        steps.add(new Step(() -> new MoveShard(RESERVED_SHARD, stopped)));
        if (rival == stopped) {
            planProbe(newKey + Shards.COUNT + RESERVED_SHARD);
        }
    }

    /** That node uses the reserved shard before it moves, and gets no other request until the one to move it back. */
    private boolean keepsOneNodeOutdated() {
        return workload.hasMoves(options) && !ShardedWorkload.hasFaults(options);
    }

    /** A group's last member keeps running when the group is stopped. */
    private void planSwitchTo(int group) {
        steps.add(new Step(
                () -> new SwitchNode(workload.groups(options).get(group).getLast())));
    }

    private boolean isSettled(int shard) {
        return unconfirmedMoves.stream().noneMatch(move -> move.shard() == shard && move.group() != targets[shard]);
    }

    private long newKeyInShard0() {
        long highestKey = keysByLastUse.stream().reduce(0L, Math::max);
        return (highestKey / Shards.COUNT + 1) * Shards.COUNT;
    }

    private void planProbe(long key) {
        steps.add(new Step(() -> workload.probe(key, this::unusedValue)));
    }

    private long unusedValue() {
        highestValue++;
        return highestValue;
    }
}
