//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8d.java
//SOURCES ../../../challenges/raft/Configuration.java
//MAIN JointConsensusNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import node.Condition;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * Stage 8e with <i>joint consensus</i> (section 6 of the Raft paper).
 *
 * <p>A change takes two entries. Under the first, C_old,new, each election and each commit needs a majority of the old
 * members and a majority of the new ones. Once that entry is committed, the leader appends C_new.
 *
 * <p>The two lists may differ by any number of nodes, so the leader combines all waiting requests into one change. It
 * need not commit an entry of its own term first, because competing changes both need a majority of C_old.
 */
class JointConsensusNode extends SnapshotNode {
    private static final int CATCH_UP_ROUNDS = 5;
    private static final Duration COMMIT_TIMEOUT = ATTEMPT_TIMEOUT.multipliedBy(3);

    /** Long enough for the leader to bring a learner up to date, and to commit both entries. */
    private static final Duration CHANGE_TIMEOUT =
            ATTEMPT_TIMEOUT.multipliedBy(CATCH_UP_ROUNDS).plus(COMMIT_TIMEOUT);

    record AddMember(String node) implements Request<AddMemberOk> {}

    record AddMemberOk() {}

    record RemoveMember(String node) implements Request<RemoveMemberOk> {}

    record RemoveMemberOk() {}

    /** C_old,new. The entry for C_new is an ordinary {@link Configuration}. */
    record Joint(Configuration old, Configuration next) {
        private static final String OPERATION = "joint";

        RaftLog.Entry toEntry(long term) {
            var operation = Operation.of(OPERATION, old.toJson(), next.toJson());
            return new RaftLog.Entry(term, Optional.of(new Command("", 0, operation)));
        }

        static Optional<Joint> in(Command command) {
            if (!command.operation().name().equals(OPERATION)) {
                return Optional.empty();
            }
            List<JsonNode> halves = command.operation().arguments();
            Configuration old = Configuration.fromJson(halves.getFirst());
            Configuration next = Configuration.fromJson(halves.getLast());
            return Optional.of(new Joint(old, next));
        }

        List<Configuration> halves() {
            return List.of(old, next);
        }
    }

    /** The last ordinary configuration as of {@code lastApplied}. */
    Configuration committed;

    /** The applied C_old,new whose C_new has not been applied yet, or null. */
    private Joint committedJoint;

    private final Set<String> toAdd = new TreeSet<>();
    private final Set<String> toRemove = new TreeSet<>();
    private final Set<String> voters = new HashSet<>();
    private final Condition replied = new Condition(this);

    /** The leader has persisted its own log up to here. */
    private long ownMatchIndex;

    /** Nodes that have stood for election although they are not members. */
    private final Set<String> outsiders = new TreeSet<>();

    JointConsensusNode() {
        on(AddMember.class, this::addMember);
        on(RemoveMember.class, this::removeMember);
        whenInitialised(() -> {
            if (committed == null) { // Otherwise it has been recovered from a snapshot.
                committed = Configuration.initial(nodes());
            }
        });
        every(HEARTBEAT_INTERVAL, this::advanceChange);
        every(HEARTBEAT_INTERVAL, this::repairOutsiders);
    }

    /** Returns the applied phase and any later ones in the log. A phase has two configurations if it is joint. */
    private List<List<Configuration>> phases() {
        var found = new ArrayList<List<Configuration>>();
        found.add(committedJoint == null ? List.of(committed) : committedJoint.halves());
        for (long index = lastApplied + 1; index <= log.lastIndex(); index++) {
            log.get(index).command().flatMap(JointConsensusNode::phaseIn).ifPresent(found::add);
        }
        return found;
    }

    private static Optional<List<Configuration>> phaseIn(Command command) {
        return Joint.in(command)
                .map(Joint::halves)
                .or(() -> Configuration.in(command).map(List::of));
    }

    /** A decision needs a majority of each of these configurations. */
    private Stream<Configuration> inForce() {
        return phases().getLast().stream();
    }

    @Override
    List<String> members() {
        return union(inForce());
    }

    /** A node gets heartbeats, and stands for election, until its removal is committed. */
    private List<String> participants() {
        return union(phases().stream().flatMap(List::stream));
    }

    @Override
    List<String> otherMembers() {
        return participants().stream().filter(node -> !node.equals(id())).toList();
    }

    private static List<String> union(Stream<Configuration> configurations) {
        return configurations
                .flatMap(configuration -> configuration.members().stream())
                .distinct()
                .toList();
    }

    AddMemberOk addMember(AddMember request) {
        if (role != Role.LEADER) {
            return rpc(knownLeader(), request, CHANGE_TIMEOUT);
        }
        String node = request.node();
        if (isRemoved(node)) {
            throw new RpcError(RpcError.PRECONDITION_FAILED, node + " was removed. Give the node a new id");
        }
        if (!participants().contains(node)) {
            catchUp(node);
            toAdd.add(node);
        }
        awaitCommit(() -> committed.members().contains(node));
        return new AddMemberOk();
    }

    RemoveMemberOk removeMember(RemoveMember request) {
        if (role != Role.LEADER) {
            return rpc(knownLeader(), request, CHANGE_TIMEOUT);
        }
        toRemove.add(request.node());
        awaitCommit(() -> isRemoved(request.node()));
        return new RemoveMemberOk();
    }

    private void awaitCommit(BooleanSupplier isDone) {
        boolean isCommitted = applied.await(isDone, COMMIT_TIMEOUT);
        if (!isCommitted) {
            throw new RpcError(RpcError.TIMEOUT, "the change is not committed yet");
        }
    }

    /** Appends the next phase once the latest is committed. This also finishes an earlier leader's change. */
    private void advanceChange() {
        if (role != Role.LEADER || phases().size() > 1) {
            return;
        }
        if (committedJoint != null) {
            append(committedJoint.next().toEntry(currentTerm));
            return;
        }
        Configuration next = takeRequests();
        if (!next.equals(committed)) {
            hints.mark("began a change");
            append(new Joint(committed, next).toEntry(currentTerm));
        }
    }

    /** Combines the waiting requests. A request to remove the last member is dropped, and times out. */
    private Configuration takeRequests() {
        Configuration next = committed;
        for (var node : toAdd) {
            if (next.isNew(node)) {
                next = next.with(node);
            }
        }
        for (var node : toRemove) {
            if (!next.members().equals(List.of(node))) {
                next = next.without(node);
            }
        }
        toAdd.clear();
        toRemove.clear();
        return next;
    }

    private void catchUp(String node) {
        long term = currentTerm;
        for (int round = 1; round <= CATCH_UP_ROUNDS && leads(term); round++) {
            long target = log.lastIndex();
            Progress learner = followers.computeIfAbsent(node, _ -> new Progress(target + 1));
            replicate(node);
            boolean hasCaughtUp = replied.await(() -> learner.matchIndex >= target, ATTEMPT_TIMEOUT);
            if (hasCaughtUp && leads(term)) {
                return;
            }
        }
        throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, node + " has not caught up");
    }

    private boolean leads(long term) {
        return role == Role.LEADER && currentTerm == term;
    }

    @Override
    void startLeading() {
        followers.clear(); // What a learner confirmed in an earlier term may have been overwritten.
        toAdd.clear();
        toRemove.clear();
        ownMatchIndex = 0;
        super.startLeading();
    }

    @Override
    void append(RaftLog.Entry entry) {
        long index = log.lastIndex() + 1;
        super.append(entry);
        if (leads(entry.term())) {
            ownMatchIndex = Math.max(ownMatchIndex, index);
            advanceCommitIndex();
        }
    }

    @Override
    void receiveReply(AppendEntriesReply reply, String peer) {
        if (followers.containsKey(peer)) {
            super.receiveReply(reply, peer);
            replied.signalAll();
        }
    }

    @Override
    long indexOnMajority() {
        return inForce().mapToLong(this::indexOnMajorityOf).min().orElseThrow();
    }

    private long indexOnMajorityOf(Configuration configuration) {
        List<Long> matchIndexes = configuration.members().stream()
                .map(member -> member.equals(id()) ? ownMatchIndex : followers.get(member).matchIndex)
                .sorted(Comparator.reverseOrder())
                .toList();
        return matchIndexes.get(matchIndexes.size() / 2);
    }

    @Override
    void applyCommand(Command command) {
        Optional<Joint> joint = Joint.in(command);
        if (joint.isPresent()) {
            committedJoint = joint.get();
        } else {
            Configuration.in(command).ifPresentOrElse(this::applyConfiguration, () -> super.applyCommand(command));
        }
    }

    private void applyConfiguration(Configuration configuration) {
        committed = configuration;
        committedJoint = null;
        if (role == Role.LEADER && isRemoved(id())) {
            hints.label("role", "follower");
            role = Role.FOLLOWER;
            leader = null;
        }
    }

    private boolean isRemoved(String node) {
        return committed.removed().contains(node);
    }

    @Override
    void startElection() {
        if (participants().contains(id())) {
            voters.clear();
            super.startElection();
        } else {
            leader = null;
        }
    }

    @Override
    void receiveVote(RequestVoteReply reply, String voter) {
        if (reply.term() == currentTerm && reply.voteGranted()) {
            voters.add(voter);
        }
        super.receiveVote(reply, voter);
    }

    /** Stage 8a compares the number of votes with this. No number is enough until each configuration agrees. */
    @Override
    int majority() {
        return inForce().allMatch(this::hasElectedThisNode) ? voters.size() : Integer.MAX_VALUE;
    }

    private boolean hasElectedThisNode(Configuration configuration) {
        long count = configuration.members().stream().filter(voters::contains).count();
        return count > configuration.members().size() / 2;
    }

    /** A node whose addition was overwritten keeps standing, until a leader repairs its log. */
    @Override
    void receiveVoteRequest(RequestVote request, String candidate) {
        if (isRemoved(candidate)) {
            return;
        }
        if (!participants().contains(candidate)) {
            outsiders.add(candidate);
        }
        super.receiveVoteRequest(request, candidate);
    }

    private void repairOutsiders() {
        if (role != Role.LEADER) {
            return;
        }
        outsiders.removeIf(node -> !committed.isNew(node));
        for (var node : outsiders) {
            followers.computeIfAbsent(node, _ -> new Progress(log.lastIndex() + 1));
            replicate(node);
        }
    }

    /** A snapshot has room for one configuration, so it waits for the end of a change. */
    @Override
    void takeSnapshot() {
        if (committedJoint == null) {
            super.takeSnapshot();
        }
    }

    @Override
    Configuration saveMembers() {
        return committed;
    }

    @Override
    void restoreMembers(Configuration saved) {
        committed = saved;
        committedJoint = null;
    }

    @Override
    void main() {
        serve();
    }
}
