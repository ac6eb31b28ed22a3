import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import node.FatalError;
import node.Json;
import node.MonotonicClock;

/**
 * Compares the replicas of a service. The leader appends a <i>checkpoint</i> from time to time, and each replica that
 * applies it sends the others its {@link ReplicaDigest}. A replica stops once it sees that no majority agrees with it.
 * A new leader serves only once a majority has confirmed its state, so a failover cannot change what clients see.
 */
final class ReplicaComparison {
    /** The name of a checkpoint's operation. A change to {@link Checkpoint} needs a new format number. */
    private static final String OPERATION = "checkpoint, format 1";

    /** Hashing the state takes time, so each request and each quiet interval pays for only this many of its values. */
    private static final int VALUES_PER_REQUEST = 10;

    private static final int VALUES_PER_INTERVAL = 2_000;

    private static final int MAX_KEPT_CHECKPOINTS = 200;

    /** @param overflows of the entries that the leader has run, those whose handlers overflowed its stack */
    private record Checkpoint(boolean hasState, long runAfter, long runUpTo, List<Long> overflows) {}

    private final ReplicationNode node;
    private final ServiceMachine service;
    private final MonotonicClock clock;

    /** By the index of the checkpoint, and then by replica. */
    private final NavigableMap<Long, Map<String, ReplicaDigest>> digests = new TreeMap<>();

    private long currentIndex;

    /** This node has run the entries after this index itself, and no checkpoint has reported on them yet. */
    private long runAfter;

    private final NavigableSet<Long> overflows = new TreeSet<>();

    /** False from the moment at which a snapshot is restored until the next checkpoint. */
    private boolean hasAllReplies = true;

    private boolean hasNewReplies;

    /** How many values of the state may be hashed now. It is 0 if the state has not changed since it last was. */
    private long allowance;

    /** The index of the checkpoint that this node last appended as leader, and when it did. */
    private long appendedIndex;

    private Duration appendedAt = Duration.ZERO;
    private long appendedTerm;

    /** The first checkpoint that this node appended in {@code appendedTerm}. */
    private long firstIndexOfTerm;

    /** The latest checkpoint at which a majority had this replica's state. */
    private long confirmedIndex;

    private String lastDifference = "";

    ReplicaComparison(ReplicationNode node, ServiceMachine service) {
        this.node = node;
        this.service = service;
        this.clock = new MonotonicClock(node);
    }

    static boolean isCheckpoint(Command command) {
        return command.operation().name().equals(OPERATION);
    }

    /** Whether a majority has had this leader's state in its term. */
    boolean isConfirmed() {
        return appendedTerm == node.currentTerm && confirmedIndex >= firstIndexOfTerm;
    }

    void ranRequest() {
        hasNewReplies = true;
        allowance += VALUES_PER_REQUEST;
    }

    void overflowed() {
        overflows.add(node.lastApplied);
    }

    /** Notices when a snapshot has taken the place of entries, whose replies this node therefore lacks. */
    void beginEntry(long index) {
        if (index != currentIndex + 1) {
            runAfter = index - 1;
            hasAllReplies = false;
        }
        currentIndex = index;
    }

    /** The leader calls this when its term begins, and then at intervals. It may await. */
    void appendCheckpointIfDue() {
        boolean isNewTerm = appendedTerm != node.currentTerm;
        if (!isNewTerm && appendedIndex > node.lastApplied) {
            return;
        }
        allowance += allowance > 0 ? VALUES_PER_INTERVAL : 0;
        boolean isRetryDue = !isConfirmed() && clock.since(appendedAt).compareTo(node.timeouts.election()) >= 0;
        boolean hasState = isNewTerm || isRetryDue || allowance > service.size();
        if (hasState || hasNewReplies) {
            appendedIndex = node.log.lastIndex() + 1;
            appendedAt = clock.now();
            appendedTerm = node.currentTerm;
            firstIndexOfTerm = isNewTerm ? appendedIndex : firstIndexOfTerm;
            var checkpoint = new Checkpoint(hasState, runAfter, currentIndex, List.copyOf(overflows));
            var command = new Command("", 0, Operation.of(OPERATION, Json.toTree(checkpoint)));
            node.append(new RaftLog.Entry(node.currentTerm, Optional.of(command)));
        }
    }

    void apply(Command command) {
        Checkpoint checkpoint = Json.fromTree(command.operation().arguments().getFirst(), Checkpoint.class);
        requireNoOtherOverflows(checkpoint);
        Map<String, Long> replies = service.takeReplyHashes();
        Optional<ReplicaDigest.State> state =
                checkpoint.hasState() ? Optional.of(service.stateHashes()) : Optional.empty();
        var digest = new ReplicaDigest(node.lastApplied, hasAllReplies ? replies : Map.of(), state);
        hasAllReplies = true;
        hasNewReplies = false;
        allowance = checkpoint.hasState() ? 0 : allowance;
        node.otherMembers().forEach(peer -> node.send(peer, digest));
        receive(digest, node.id());
    }

    /**
     * How deep a handler can go depends on the JVM, and is least just after a start. So if all replicas restart, they
     * could agree on dropping a request that a client has seen succeed.
     */
    private void requireNoOtherOverflows(Checkpoint checkpoint) {
        NavigableSet<Long> reported = overflows.headSet(checkpoint.runUpTo(), true);
        for (long index : reported) {
            if (index > checkpoint.runAfter() && !checkpoint.overflows().contains(index)) {
                throw new FatalError(node.id() + " differs from its leader: the handler of entry " + index
                        + " overflowed the stack only here. Start Java with a larger stack, such as -Xss16m");
            }
        }
        reported.clear();
        runAfter = Math.max(runAfter, checkpoint.runUpTo());
    }

    void receive(ReplicaDigest digest, String sender) {
        Map<String, ReplicaDigest> byReplica = digests.computeIfAbsent(digest.index(), _ -> new TreeMap<>());
        byReplica.put(sender, digest);
        if (byReplica.containsKey(node.id())) {
            compare(byReplica.get(node.id()), byReplica);
        }
        if (digests.size() > MAX_KEPT_CHECKPOINTS) {
            digests.pollFirstEntry();
        }
    }

    private void compare(ReplicaDigest own, Map<String, ReplicaDigest> byReplica) {
        List<String> members = node.members();
        List<String> known = members.stream().filter(byReplica::containsKey).toList();
        var differing = new ArrayList<String>();
        String place = "";
        for (String member : known) {
            Optional<String> difference = own.differenceFrom(byReplica.get(member));
            if (difference.isPresent()) {
                differing.add(member);
                place = difference.get();
            }
        }
        String difference = node.id() + " differs from " + String.join(" and ", differing) + " in " + place;
        if (members.size() - differing.size() < node.majority()) {
            throw new FatalError(difference + ", after the same requests up to entry " + own.index() + ". Its code"
                    + " differs, or a handler depends on more than its request, the fields and now(). See"
                    + " docs/replicated-service.adoc#differ");
        }
        if (!differing.isEmpty() && !difference.equals(lastDifference)) {
            lastDifference = difference;
            node.log(difference);
        }
        if (own.state().isPresent() && known.size() - differing.size() >= node.majority()) {
            confirmedIndex = Math.max(confirmedIndex, own.index());
            node.applied.signalAll();
        }
    }
}
