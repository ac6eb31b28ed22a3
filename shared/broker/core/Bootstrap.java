package broker.core;

import broker.api.BrokerException;
import broker.api.CoreLimits;
import broker.api.FatalException;
import broker.api.LiveMembers;
import broker.metadata.Command;
import broker.metadata.Command.Outcome;
import broker.metadata.Peer;
import broker.raft.Deadline;
import broker.raft.Group;
import broker.raft.RaftNode;
import broker.storage.DataDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a broker becomes part of a cluster. There are three cases:
 *
 * <ul>
 *   <li>An empty data directory and {@code --new-cluster}: found a cluster, unless an existing one is calling this broker.
 *   <li>An empty data directory and seeds: wait, however long it takes, for a cluster to join. Giving up and starting
 *       one would split the brokers into two clusters whenever the seed is down.
 *   <li>A used data directory: resume. Raft knows the other brokers, so seeds and the order of restarts do not matter.
 * </ul>
 *
 * <p>A crash can interrupt the first two. A founder gossips only after it has bound its directory, so until then it can
 * start over. A joiner is known to the cluster from its first request on, so it stores its identity before that.
 */
final class Bootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

    /**
     * A broker usually calls its peers every two election timeouts or sooner, as a leader or as a candidate. A call that
     * comes later ends this broker in {@link #calledAsPredecessor}.
     */
    private static final int TIMEOUTS_BEFORE_FOUNDING = 3;

    private final Cluster cluster;
    private final RaftNode raft;
    private final DataDirectory directory;
    private final LiveMembers members;
    private volatile boolean isRegistered;
    private volatile String predecessorsPeer;
    private boolean hasReportedWaiting;

    Bootstrap(Cluster cluster, RaftNode raft, DataDirectory directory, LiveMembers members) {
        this.cluster = cluster;
        this.raft = raft;
        this.directory = directory;
        this.members = members;
    }

    /** Listens first: the operator may not know that this broker has lost its directory, and still has a cluster. */
    void startNewCluster(Duration electionTimeout) throws IOException {
        Deadline.after(electionTimeout.multipliedBy(TIMEOUTS_BEFORE_FOUNDING)).poll(() -> predecessorsPeer != null);
        if (predecessorsPeer != null) {
            throw claimed("To rejoin it, replace --new-cluster with --seeds and another broker's cluster port.");
        }
        directory.beginFounding();
        UUID clusterId = UUID.randomUUID();
        cluster.setId(clusterId);
        raft.open(clusterId, List.of(cluster.self()));
        while (!isRegistered && cluster.metadataGroup().orElseThrow().isOpen()) {
            register();
        }
        if (!isRegistered) {
            throw new IOException("the new metadata group has stopped");
        }
        directory.bindTo(clusterId);
    }

    /**
     * Notes a call for an earlier data directory of this broker. That is normal for a broker that rejoins its cluster.
     *
     * @throws FatalException if this broker has founded a cluster of its own, while the old one was out of reach
     */
    void calledAsPredecessor(String caller) throws FatalException {
        predecessorsPeer = caller;
        List<Peer> voters = cluster.metadataGroup().map(Group::members).orElse(List.of());
        if (voters.equals(List.of(cluster.self()))) {
            throw claimed("This broker has started a second cluster there. Save any records with `./jbang 7 --export"
                    + " DIR`, move the directory away, and start this broker with --seeds.");
        }
    }

    private FatalException claimed(String advice) {
        return new FatalException("Another cluster has " + cluster.self().nodeId() + " as a member: its broker "
                + predecessorsPeer + " is calling " + cluster.self().raftAddress() + ", but " + directory.root()
                + " does not hold that cluster's data. " + advice);
    }

    /** Returns whether the cluster has confirmed, since this broker started, that the broker belongs to it. */
    boolean isRegistered() {
        return isRegistered;
    }

    /** Makes one attempt to join or to resume. */
    void attempt() throws IOException {
        if (cluster.id().isEmpty()) {
            join();
        }
        if (cluster.id().isPresent()) {
            register();
        }
    }

    private void join() throws IOException {
        for (LiveMembers.Member member : members.get()) {
            if (member.clusterId().isEmpty()) {
                continue;
            }
            UUID clusterId = UUID.fromString(member.clusterId().get());
            directory.beginJoining(clusterId);
            Optional<Outcome> outcome =
                    cluster.submitAt(member.raftAddress(), clusterId, new Command.Register(cluster.self()));
            if (outcome.isPresent() && isAdmitted(outcome.get())) {
                cluster.setId(clusterId);
                raft.open(clusterId, List.of());
                directory.bindTo(clusterId);
                return;
            }
        }
    }

    private void register() throws FatalException {
        try {
            isRegistered = isAdmitted(cluster.submit(new Command.Register(cluster.self())));
        } catch (BrokerException noMajorityYet) {
            isRegistered = false;
            reportWaiting();
        }
    }

    private void reportWaiting() {
        List<Peer> voters = cluster.metadataGroup().map(Group::members).orElse(List.of());
        if (hasReportedWaiting || voters.size() < 2) {
            return;
        }
        hasReportedWaiting = true;
        LOG.warn(
                "{} belongs to a cluster of {}, and serves nothing until a majority of them runs. Start the others,"
                        + " or use --new-cluster with an empty --data-dir.",
                directory.root(),
                voters.stream().map(Peer::nodeId).sorted().toList());
    }

    private boolean isAdmitted(Outcome outcome) throws FatalException {
        Peer self = cluster.self();
        return switch (outcome) {
            case DONE, UNCHANGED -> true;
            case TRY_AGAIN -> false;
            case CONFLICT ->
                throw new FatalException("The cluster already has a broker with the node id " + self.nodeId()
                        + " or the Raft address " + self.raftAddress() + ". To add a broker, choose an unused"
                        + " --node-id and --cluster-port. To replace one, use both its node id and its address.");
            case LIMIT_REACHED ->
                throw new FatalException("The cluster already has " + CoreLimits.MAX_BROKERS
                        + " brokers, which is the limit. To replace one, use its node id and its address.");
            case RETIRED ->
                throw new FatalException("Broker " + self.nodeId() + " has since joined with another data directory"
                        + " than " + directory.root() + ". Use that --data-dir, or an empty one.");
        };
    }
}
