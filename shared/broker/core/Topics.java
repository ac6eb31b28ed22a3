package broker.core;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.CoreLimits;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.metadata.ClusterMetadata;
import broker.metadata.Command;
import broker.metadata.Command.Outcome;
import broker.metadata.Peer;
import broker.metadata.Placement;
import broker.raft.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates, changes and deletes topics in the metadata. Each broker's {@link Reconciler} then does the rest. */
final class Topics {
    private static final Duration FIRST_ELECTION_TIMEOUT = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final Lock placing = new ReentrantLock();

    Topics(Cluster cluster) {
        this.cluster = cluster;
    }

    boolean create(String name, TopicSettings settings) throws BrokerException {
        Require.that(!name.equals(ClusterMetadata.METADATA.topic()), "The topic name " + name + " is reserved.");
        validate(settings);
        if (cluster.freshMetadata().topic(name).isEmpty()) {
            awaitDeletion(name, Duration.ZERO);
            cluster.requireDiskSpace(settings.partitions());
        }
        Outcome outcome = place(name, settings, replicas -> new Command.CreateTopic(name, settings, replicas));
        if (outcome == Outcome.TRY_AGAIN) {
            throw deletionPending(name);
        }
        if (outcome == Outcome.CONFLICT) {
            TopicSettings existing = settingsIn(cluster.metadata(), name);
            String age = existing.retentionMillis().isPresent()
                    ? " and " + existing.retentionMillis().getAsLong() + " ms"
                    : "";
            throw new BrokerException(
                    Kind.TOPIC_CONFLICT,
                    "Topic " + name + " exists with other settings: " + existing.partitions() + " partitions, "
                            + existing.replicas() + " replicas, a retention of " + existing.retentionBytes() + " bytes"
                            + age
                            + ". Use those, or change them with Kafka's tools.");
        }
        awaitLeaders(name);
        return outcome == Outcome.DONE;
    }

    void alter(String name, UnaryOperator<TopicSettings> change) throws BrokerException {
        Outcome outcome = Outcome.CONFLICT;
        while (outcome == Outcome.CONFLICT) {
            ClusterMetadata metadata = cluster.freshMetadata();
            int incarnation = metadata.incarnation(name);
            TopicSettings from = settingsIn(metadata, name);
            TopicSettings to = change.apply(from).succeeding(from);
            validate(to);
            Require.that(
                    to.partitions() >= from.partitions() && to.replicas() == from.replicas(),
                    "A topic can neither lose partitions nor change its number of replicas.");
            TopicSettings added = to.withPartitions(to.partitions() - from.partitions());
            if (added.partitions() > 0) {
                cluster.requireDiskSpace(added.partitions());
            }
            outcome = place(name, added, replicas -> new Command.AlterTopic(name, incarnation, from, to, replicas));
        }
        awaitLeaders(name);
    }

    void delete(String name) throws BrokerException {
        ClusterMetadata metadata = cluster.freshMetadata();
        if (metadata.topic(name).isEmpty()) {
            if (metadata.deleting().containsKey(name)) {
                return;
            }
            throw noSuchTopic(name);
        }
        cluster.submit(new Command.BeginDeletion(name, metadata.incarnation(name)));
        // Followers learn of a commit with the next entry. Until then they would go on serving the topic.
        cluster.submit(new Command.Barrier());
    }

    void awaitDeletion(String name, Duration wait) throws BrokerException {
        BooleanSupplier isFree = () -> !cluster.metadata().deleting().containsKey(name);
        Deadline.after(wait).poll(isFree);
        if (!isFree.getAsBoolean()) {
            throw deletionPending(name);
        }
    }

    private BrokerException deletionPending(String name) {
        List<String> awaited = Stream.ofNullable(cluster.metadata().deleting().get(name))
                .flatMap(deletion -> deletion.awaited().stream())
                .map(Peer::nodeId)
                .sorted()
                .toList();
        return new BrokerException(
                Kind.DELETION_PENDING,
                "Topic " + name + " is marked for deletion, and its name is not free until more of " + awaited
                        + " have deleted their replicas. Start or replace those that are down.");
    }

    /** Asks the other brokers only before it refuses. */
    void requireExists(PartitionId partition) throws BrokerException {
        if (cluster.metadata().hasPartition(partition)) {
            return;
        }
        int count = settingsIn(cluster.freshMetadata(), partition.topic()).partitions();
        if (partition.partition() < 0 || partition.partition() >= count) {
            throw new BrokerException(
                    Kind.NOT_FOUND,
                    "There is no partition " + partition + ". The topic's last partition is " + (count - 1) + ".");
        }
    }

    static TopicSettings settingsIn(ClusterMetadata metadata, String name) throws BrokerException {
        return metadata.topic(name).orElseThrow(() -> noSuchTopic(name));
    }

    private static BrokerException noSuchTopic(String name) {
        return new BrokerException(Kind.NOT_FOUND, "There is no topic " + name + ".");
    }

    private static void validate(TopicSettings settings) throws BrokerException {
        Require.range("partitions", settings.partitions(), 1, CoreLimits.MAX_PARTITIONS);
        Require.range("replicas", settings.replicas(), 1, CoreLimits.MAX_BROKERS);
        Require.range("retention", settings.retentionBytes(), CoreLimits.MIN_RETENTION_BYTES, Long.MAX_VALUE);
    }

    /** Places one topic's new partitions at a time, because concurrent plans would all choose the same brokers. */
    private Outcome place(String name, TopicSettings added, Function<List<List<Peer>>, Command> command)
            throws BrokerException {
        boolean isLocked = Deadline.after(Cluster.REQUEST_TIMEOUT).tryLock(placing);
        if (!isLocked) {
            throw new BrokerException(Kind.UNAVAILABLE, "This broker is busy creating other topics. Retry.");
        }
        try {
            var placement = new Placement(cluster.metadata().state(), cluster.liveLoad());
            Outcome outcome = cluster.submit(command.apply(placement.placeTopic(added)));
            Require.that(
                    outcome != Outcome.LIMIT_REACHED,
                    "Topic " + name + " does not fit: a cluster holds at most " + CoreLimits.MAX_PARTITIONS
                            + " partitions.");
            return outcome;
        } finally {
            placing.unlock();
        }
    }

    private void awaitLeaders(String name) {
        Deadline.after(FIRST_ELECTION_TIMEOUT)
                .poll(() -> cluster.metadata().partitions().entrySet().stream()
                        .filter(partition -> partition.getKey().topic().equals(name))
                        .allMatch(partition -> partition.getValue().leader() != null));
    }
}
