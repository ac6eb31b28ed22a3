package bench.workload;

import bench.checker.linearizable.KvAction;
import bench.history.Op;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.fault.Chance;

/**
 * Replaces the oldest members in rounds, one or two at a time. The requests of a round come in any order, overlap, and
 * are repeated until they succeed. The final phase replaces any original member that is left. Its last round shrinks the
 * cluster to one member and grows it again, and checks that each new member has the data. Then each node gets a read.
 */
final class ReplacementGenerator implements Generator<Object> {
    /** The final phase ends if no change succeeds for this long. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int ROUNDS = 8;
    private static final int ROUND_OF_DISK_LOSS = 2;
    private static final int MAX_OPEN_REQUESTS = 2;
    private static final double SHARE_OF_TURNS = 0.3;
    private static final List<Integer> LINGER_MILLIS = List.of(0, 0, 1000);
    private static final int LAST_LINGER_MILLIS = 200;
    private static final Duration FINAL_PAUSE = Duration.ofMillis(200);
    private static final String STOPPED_NODE = "n0z";

    /** No other number in a node's files looks like this value, and no other operation uses its key. */
    private static final long TRACER = 1_987_654_321;

    private static final KvAction WRITE_TRACER = new KvAction.Write(new KvAction.Keyed<>(TRACER, TRACER));

    /** Each type must succeed once, and on a slow network the faults may leave no other chance for that. */
    private static final KvAction CONFIRM_TRACER =
            new KvAction.Cas(new KvAction.Keyed<>(TRACER, new KvAction.Change(TRACER, TRACER)));

    private final Options options;
    private final RandomGenerator random;
    private final Roster roster;
    private int round;
    private int openRequests;
    private Object lastWrittenKey = 0L;

    private boolean hasAskedForStoppedNode;
    private int finalChanges;
    private final Queue<KvAction> tracerSteps = new ArrayDeque<>(List.of(WRITE_TRACER, CONFIRM_TRACER));
    private boolean isTracerReadable;
    private boolean isLastRound;
    private Optional<String> uninspected = Optional.empty();
    private boolean hasProgressed;
    private long lastProgressNanos;
    private final Set<Integer> finalReaders = new HashSet<>();
    private final Map<Integer, Op<?>> lastResults = new HashMap<>();

    ReplacementGenerator(Options options, RandomGenerator random) {
        if (!options.nodeIds().stream().allMatch(node -> node.matches(".*[0-9]"))) {
            throw new IllegalArgumentException(
                    "lin-kv-members needs node names that end in a digit, not " + options.nodeIds());
        }
        this.options = options;
        this.random = random;
        this.roster = new Roster(options.nodeIds());
    }

    @Override
    public Object next(int process, long nowNanos) {
        long nextRoundNanos = options.timeLimit().toNanos() / (ROUNDS + 1) * (round + 1);
        if (round < ROUNDS && nowNanos >= nextRoundNanos && roster.isSettled()) {
            round++;
            List<String> members = roster.members();
            if (round == ROUND_OF_DISK_LOSS && members.size() >= 3) {
                return new MemberAction.LoseDisk(Chance.oneOf(members, random));
            }
            members.stream().limit(random.nextInt(1, 3)).forEach(roster::beginReplacing);
        }
        if (openRequests >= MAX_OPEN_REQUESTS || random.nextDouble() >= SHARE_OF_TURNS || roster.isSettled()) {
            return null;
        }
        String via = Chance.oneOf(roster.members(), random);
        return Chance.oneOf(dueRequests(via, Chance.oneOf(LINGER_MILLIS, random)), random);
    }

    private List<MemberAction> dueRequests(String via, int lingerMillis) {
        var requests = new ArrayList<MemberAction>();
        roster.toAdd().forEach(node -> requests.add(new MemberAction.AddMember(node, via)));
        roster.toRemove().forEach(node -> requests.add(new MemberAction.RemoveMember(node, via, lingerMillis)));
        return requests;
    }

    @Override
    public void observe(Op<Object> op) {
        lastResults.put(op.process(), op);
        if (op.action() instanceof MemberAction) {
            roster.observe(op);
            openRequests += op.type() == Op.Type.INVOKE ? 1 : -1;
            hasProgressed |= op.type() == Op.Type.OK;
            if (op.type() == Op.Type.OK) {
                advanceLastRound(op.action());
            }
        } else if (op.type() == Op.Type.OK && op.action().equals(tracerSteps.peek())) {
            tracerSteps.remove();
        } else if (op.type() == Op.Type.OK && op.action() instanceof KvAction.Write write) {
            lastWrittenKey = write.key();
        }
    }

    private void advanceLastRound(Object completed) {
        if (completed instanceof MemberAction.InspectMembers inspection) {
            isLastRound = true;
            isTracerReadable = inspection.readable();
            roster.members().stream().skip(1).forEach(roster::beginReplacing);
        } else if (isTracerReadable && completed instanceof MemberAction.AddMember addition) {
            uninspected = Optional.of(addition.node());
        }
    }

    @Override
    public boolean hasFinalPhase() {
        return true;
    }

    /** Thread 0 administers. One thread per node reads, until it is served after the last change. */
    @Override
    public Object nextFinal(int process, long sinceQuietNanos) {
        if (hasProgressed) {
            hasProgressed = false;
            finalChanges++;
            lastProgressNanos = sinceQuietNanos;
        }
        int thread = process % options.concurrency();
        boolean isOverdue = sinceQuietNanos - lastProgressNanos > PATIENCE.toNanos();
        boolean isDone = finalReaders.contains(process) && MembershipWorkload.isServed(lastResults.get(process));
        if (thread >= options.nodeCount() || isOverdue || isDone || roster.mayHaveLostMajority()) {
            return null;
        }
        if (roster.isSettled()) {
            roster.members().stream()
                    .filter(options.nodeIds()::contains)
                    .limit(1)
                    .forEach(roster::beginReplacing);
        }
        boolean isOver = isLastRound && roster.isSettled() && uninspected.isEmpty();
        if (thread == 0 && !isOver) {
            return nextFinalRequest();
        }
        if (isOver) {
            finalReaders.add(process);
        }
        return new KvAction.Read(new KvAction.Keyed<>(lastWrittenKey, null));
    }

    /**
     * Asks the same member until a change succeeds, so that one that is not the leader cannot simply refuse. It draws
     * nothing, because a replay of the run's operations has made other draws than the run.
     */
    private Object nextFinalRequest() {
        List<String> members = roster.staying().isEmpty() ? roster.members() : roster.staying();
        String via = members.get(finalChanges % members.size());
        if (!hasAskedForStoppedNode) {
            hasAskedForStoppedNode = true;
            return new MemberAction.AddStoppedNode(STOPPED_NODE, via, false);
        }
        if (uninspected.isPresent()) {
            var inspection = new MemberAction.InspectNewMember(uninspected.get(), TRACER, false);
            uninspected = Optional.empty();
            return inspection;
        }
        if (roster.isSettled()) {
            return tracerSteps.isEmpty()
                    ? new MemberAction.InspectMembers(roster.members(), TRACER, false)
                    : tracerSteps.element();
        }
        return isLastRound
                ? dueRequests(via, LAST_LINGER_MILLIS).getLast()
                : dueRequests(via, 0).getFirst();
    }

    @Override
    public Duration finalPause(int process) {
        boolean isInspectionDue = process % options.concurrency() == 0 && uninspected.isPresent();
        return isInspectionDue ? Duration.ZERO : FINAL_PAUSE;
    }
}
