package broker.metadata;

import broker.api.PartitionId;
import broker.api.TopicSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which brokers hold and lead which partitions. It is greedy: each partition in turn goes to the brokers with
 * the fewest replicas so far. An instance makes one plan; it changes nothing until the plan is committed.
 */
public final class Placement {
    /** Moving one replica between brokers that differ by less than this would only swap their roles. */
    private static final int IMBALANCE = 2;

    private final ClusterMetadata.State metadata;
    private final Map<String, Long> liveLoad;
    private final Map<Peer, Integer> replicaCounts = new HashMap<>();
    private final Map<Peer, Integer> leaderCounts = new HashMap<>();

    /** {@code liveLoad} maps the node id of each live broker to the bytes that it stores. */
    public Placement(ClusterMetadata.State metadata, Map<String, Long> liveLoad) {
        this.metadata = metadata;
        this.liveLoad = liveLoad;
        metadata.partitions().values().forEach(assignment -> count(assignment.replicas(), 1));
    }

    /** Returns the replicas of each partition of a new topic. It uses a dead broker only if live ones are too few. */
    public List<List<Peer>> placeTopic(TopicSettings settings) {
        var partitions = new ArrayList<List<Peer>>();
        for (int i = 0; i < settings.partitions(); i++) {
            List<Peer> replicas = metadata.brokers().replicas().stream()
                    .sorted(liveFirst().thenComparing(byLoad()))
                    .limit(settings.replicas())
                    .sorted(liveFirst().thenComparing(this::leaderships))
                    .toList();
            count(replicas, 1);
            partitions.add(replicas);
        }
        return partitions;
    }

    /** Returns the moves that replace {@code dead} brokers, add missing replicas, and even out the rest. */
    public List<Command.Move> rebalance(Set<String> dead) {
        var moves = new ArrayList<Command.Move>();
        metadata.partitions().forEach((partition, assignment) -> {
            List<Peer> improved = improve(partition, assignment, dead);
            if (!improved.equals(assignment.replicas())) {
                count(assignment.replicas(), -1);
                count(improved, 1);
                moves.add(new Command.Move(partition, assignment.incarnation(), assignment.version(), improved));
            }
        });
        return moves;
    }

    private List<Peer> improve(PartitionId partition, Assignment assignment, Set<String> dead) {
        var replicas = new ArrayList<>(assignment.replicas());
        var spares = new ArrayList<>(metadata.brokers().replicas().stream()
                .filter(peer -> isLive(peer) && !assignment.involves(peer.nodeId()))
                .sorted(byLoad())
                .toList());
        if (assignment.holders().stream().noneMatch(this::isLive)) {
            return replicas; // There is nowhere to copy from.
        }
        for (Peer replica : assignment.replicas()) {
            if (dead.contains(replica.nodeId()) && !spares.isEmpty()) {
                replicas.remove(replica);
                replicas.add(spares.removeFirst());
            }
        }
        int wanted = metadata.topics().get(partition.topic()).replicas();
        while (replicas.size() < wanted && !spares.isEmpty()) {
            replicas.add(spares.removeFirst());
        }
        // Repairs cannot wait, but evening out can: leave a partition alone while it moves or misses a replica.
        if (assignment.moving() || !replicas.stream().allMatch(this::isLive)) {
            return replicas;
        }
        Peer busiest = Collections.max(replicas, byLoad());
        boolean isRepaired = !replicas.equals(assignment.replicas());
        if (!isRepaired && !spares.isEmpty() && replicas(busiest) - replicas(spares.getFirst()) >= IMBALANCE) {
            replicas.set(replicas.indexOf(busiest), spares.getFirst());
        }
        Peer candidate = Collections.min(replicas, Comparator.comparing(this::leaderships));
        if (leaderships(replicas.getFirst()) - leaderships(candidate) >= IMBALANCE) {
            Collections.swap(replicas, 0, replicas.indexOf(candidate));
        }
        return replicas;
    }

    private void count(List<Peer> replicas, int change) {
        replicas.forEach(peer -> replicaCounts.merge(peer, change, Integer::sum));
        leaderCounts.merge(replicas.getFirst(), change, Integer::sum);
    }

    private Comparator<Peer> liveFirst() {
        return Comparator.comparing(peer -> !isLive(peer));
    }

    private Comparator<Peer> byLoad() {
        return Comparator.comparing(this::replicas)
                .thenComparing(this::leaderships)
                .thenComparing(peer -> liveLoad.getOrDefault(peer.nodeId(), 0L));
    }

    private boolean isLive(Peer peer) {
        return liveLoad.containsKey(peer.nodeId());
    }

    private int replicas(Peer peer) {
        return replicaCounts.getOrDefault(peer, 0);
    }

    private int leaderships(Peer peer) {
        return leaderCounts.getOrDefault(peer, 0);
    }
}
