//SOURCES ServiceNode.java
//SOURCES ReplicaComparison.java
//SOURCES StackOverflows.java

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import node.Json;
import node.MonotonicClock;

/**
 * Decides when the replicas of a service are compared. The leader appends a <i>checkpoint</i> from time to time, and
 * each replica that applies it publishes its {@link ReplicaDigest}. A new leader serves only once a majority has
 * confirmed its state, so a failover cannot change what clients see.
 */
final class Checkpoints {
    /** The name of a checkpoint's operation. A change to {@link Checkpoint} needs a new format number. */
    private static final String OPERATION = "checkpoint, format 1";

    /** Hashing the state takes time, so each request and each quiet interval pays for only this many of its values. */
    private static final int VALUES_PER_REQUEST = 10;

    private static final int VALUES_PER_INTERVAL = 2_000;

    private record Checkpoint(boolean hasState, StackOverflows.Report overflows) {}

    /** The checkpoints that this node has appended as the leader of one term. */
    private record Appended(long term, long firstIndex, long lastIndex, Duration lastTime) {}

    final ReplicaComparison comparison;
    final StackOverflows overflows = new StackOverflows();

    private final ReplicationNode node;
    private final ServiceMachine service;
    private final MonotonicClock clock;
    private Appended appended = new Appended(0, 0, 0, Duration.ZERO);
    private long currentIndex;

    /** False from the moment at which a snapshot is restored until the next checkpoint. */
    private boolean hasAllReplies = true;

    private boolean hasNewReplies;

    /** How many values of the state may be hashed now. It is 0 if the state has not changed since it last was. */
    private long allowance;

    Checkpoints(ReplicationNode node, ServiceMachine service) {
        this.node = node;
        this.service = service;
        this.clock = new MonotonicClock(node);
        this.comparison = new ReplicaComparison(node);
    }

    static boolean isCheckpoint(Command command) {
        return command.operation().name().equals(OPERATION);
    }

    /** Whether a majority has had this leader's state in its term. */
    boolean isConfirmed() {
        return appended.term() == node.currentTerm && comparison.confirmedIndex() >= appended.firstIndex();
    }

    /** Notices when a snapshot has taken the place of entries, whose replies this node therefore lacks. */
    void beginEntry(long index) {
        if (index != currentIndex + 1) {
            overflows.skipTo(index - 1);
            hasAllReplies = false;
        }
        currentIndex = index;
    }

    void ranRequest() {
        hasNewReplies = true;
        allowance += VALUES_PER_REQUEST;
    }

    /** The leader calls this when its term begins, and then at intervals. It may await. */
    void appendIfDue() {
        boolean isNewTerm = appended.term() != node.currentTerm;
        if (!isNewTerm && appended.lastIndex() > node.lastApplied) {
            return;
        }
        if (allowance > 0) {
            allowance += VALUES_PER_INTERVAL;
        }
        boolean isOverdue = clock.since(appended.lastTime()).compareTo(node.timeouts.election()) >= 0;
        boolean hasState = isNewTerm || (isOverdue && !isConfirmed()) || allowance > service.size();
        if (hasState || hasNewReplies) {
            long index = node.log.lastIndex() + 1;
            appended = new Appended(node.currentTerm, isNewTerm ? index : appended.firstIndex(), index, clock.now());
            var checkpoint = new Checkpoint(hasState, overflows.report(currentIndex));
            var command = new Command("", 0, Operation.of(OPERATION, Json.toTree(checkpoint)));
            node.append(new RaftLog.Entry(node.currentTerm, Optional.of(command)));
        }
    }

    void apply(Command command) {
        Checkpoint checkpoint = Json.fromTree(command.operation().arguments().getFirst(), Checkpoint.class);
        overflows.compareWith(checkpoint.overflows(), node.id());
        Map<String, Long> replies = service.takeReplyHashes();
        Optional<ReplicaDigest.State> state = Optional.empty();
        if (checkpoint.hasState()) {
            state = Optional.of(service.stateHashes());
            allowance = 0;
        }
        comparison.publish(new ReplicaDigest(node.lastApplied, hasAllReplies ? replies : Map.of(), state));
        hasAllReplies = true;
        hasNewReplies = false;
    }
}
