package broker.metadata;

import static java.util.Objects.requireNonNullElse;

import broker.api.CoreLimits;
import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.metadata.Command.Outcome;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the metadata group replicates: brokers, topics, assignments and committed offsets. {@link #apply} depends only
 * on the commands and their order, so every broker computes the same state.
 */
public final class ClusterMetadata {
    /** The metadata group has an assignment too. Its replicas are the brokers of the cluster. */
    public static final PartitionId METADATA = new PartitionId("(metadata)", 0);

    /** The form in which a checkpoint stores the metadata. */
    public record State(
            Assignment brokers,
            List<Peer> retired,
            Map<String, TopicSettings> topics,
            Map<PartitionId, Assignment> partitions,
            Map<String, Map<PartitionId, Long>> offsets,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> generations,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Map<PartitionId, String>> notes) {
        public static final State EMPTY =
                new State(Assignment.of(List.of()), List.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

        public State {
            generations = requireNonNullElse(generations, Map.of());
            notes = requireNonNullElse(notes, Map.of());
        }
    }

    private final List<Peer> retired;
    private final SortedMap<String, TopicSettings> topics;
    private final SortedMap<PartitionId, Assignment> assignments;
    private final SortedMap<String, Map<PartitionId, Long>> offsets;
    private final SortedMap<String, Integer> generations;
    private final SortedMap<String, Map<PartitionId, String>> notes;

    public ClusterMetadata(State state) {
        retired = new ArrayList<>(state.retired());
        topics = new TreeMap<>(state.topics());
        assignments = new TreeMap<>(state.partitions());
        assignments.put(METADATA, state.brokers());
        offsets = new TreeMap<>(state.offsets());
        generations = new TreeMap<>(state.generations());
        notes = new TreeMap<>(state.notes());
    }

    public synchronized Outcome apply(Command command) {
        return switch (command) {
            case Command.Register register -> register(register.peer());
            case Command.CreateTopic create -> createTopic(create);
            case Command.Move move -> {
                Assignment current = assignments.get(move.partition());
                boolean isValid =
                        current.version() == move.version() && brokers().containsAll(move.replicas());
                yield replaceIf(isValid, move.partition(), current.moveTo(move.replicas()));
            }
            case Command.Settle settle -> {
                Assignment current = assignments.get(settle.partition());
                yield replaceIf(current.version() == settle.version(), settle.partition(), current.settle());
            }
            case Command.ReportLeader report -> {
                Assignment current = assignments.get(report.partition());
                Assignment updated = current.withLeader(report.nodeId(), report.term());
                yield replaceIf(report.term() > current.leaderTerm(), report.partition(), updated);
            }
            case Command.CommitOffsets commit -> commitOffsets(commit);
            case Command.BeginGeneration begin -> beginGeneration(begin);
            case Command.SetOffsets commit -> setOffsets(commit);
            case Command.Barrier _ -> Outcome.UNCHANGED;
        };
    }

    private Outcome replaceIf(boolean condition, PartitionId partition, Assignment updated) {
        if (!condition) {
            return Outcome.UNCHANGED;
        }
        assignments.put(partition, updated);
        return Outcome.DONE;
    }

    private Outcome register(Peer peer) {
        if (retired.contains(peer)) {
            return Outcome.RETIRED;
        }
        if (brokers().contains(peer)) {
            return Outcome.UNCHANGED;
        }
        for (Peer known : assignments.get(METADATA).holders()) {
            boolean sameId = known.nodeId().equals(peer.nodeId());
            boolean sameAddress = known.raftAddress().equals(peer.raftAddress());
            if (sameId && sameAddress) {
                // The newcomer listens on its predecessor's address, so the predecessor is not running.
                retire(known);
                return Outcome.TRY_AGAIN;
            }
            if (sameId || sameAddress) {
                return Outcome.CONFLICT;
            }
        }
        if (brokers().size() >= CoreLimits.MAX_BROKERS) {
            return Outcome.LIMIT_REACHED;
        }
        var grown = new ArrayList<>(brokers());
        grown.add(peer);
        assignments.put(METADATA, assignments.get(METADATA).moveTo(List.copyOf(grown)));
        return Outcome.DONE;
    }

    /** Moves every group off a peer whose data is gone, except a group that has no other replica. */
    private void retire(Peer lost) {
        if (retired.contains(lost)) {
            return;
        }
        retired.add(lost);
        assignments.replaceAll((_, assignment) -> {
            List<Peer> others = assignment.replicas().stream()
                    .filter(peer -> !peer.equals(lost))
                    .toList();
            return others.isEmpty() || others.equals(assignment.replicas()) ? assignment : assignment.moveTo(others);
        });
    }

    private Outcome createTopic(Command.CreateTopic create) {
        TopicSettings existing = topics.get(create.name());
        if (existing != null) {
            return existing.equals(create.settings()) ? Outcome.UNCHANGED : Outcome.CONFLICT;
        }
        if (partitions().size() + create.replicas().size() > CoreLimits.MAX_PARTITIONS) {
            return Outcome.LIMIT_REACHED;
        }
        topics.put(create.name(), create.settings());
        for (int i = 0; i < create.replicas().size(); i++) {
            assignments.put(
                    new PartitionId(create.name(), i),
                    Assignment.of(create.replicas().get(i)));
        }
        return Outcome.DONE;
    }

    private Outcome commitOffsets(Command.CommitOffsets commit) {
        if (!hasRoomFor(commit.group())) {
            return Outcome.LIMIT_REACHED;
        }
        Map<PartitionId, Long> merged = committedOffsets(commit.group());
        commit.offsets().forEach((partition, offset) -> merged.merge(partition, offset, Math::max));
        offsets.put(commit.group(), merged);
        return Outcome.DONE;
    }

    private Outcome beginGeneration(Command.BeginGeneration begin) {
        if (!hasRoomFor(begin.group())) {
            return Outcome.LIMIT_REACHED;
        }
        if (begin.generation() <= generation(begin.group())) {
            return Outcome.CONFLICT;
        }
        offsets.putIfAbsent(begin.group(), Map.of());
        generations.put(begin.group(), begin.generation());
        return Outcome.DONE;
    }

    private Outcome setOffsets(Command.SetOffsets commit) {
        // tag::fence[]
        boolean isMember = commit.generation() != GroupStore.NO_GENERATION;
        if (isMember && commit.generation() != generation(commit.group())) {
            return Outcome.CONFLICT;
        }
        // end::fence[]
        if (!hasRoomFor(commit.group())) {
            return Outcome.LIMIT_REACHED;
        }
        Map<PartitionId, Long> newOffsets = committedOffsets(commit.group());
        var newNotes = new TreeMap<>(notes.getOrDefault(commit.group(), Map.of()));
        commit.positions().forEach((partition, position) -> {
            newOffsets.put(partition, position.offset());
            newNotes.put(partition, position.note());
        });
        offsets.put(commit.group(), newOffsets);
        notes.put(commit.group(), newNotes);
        return Outcome.DONE;
    }

    private boolean hasRoomFor(String group) {
        return offsets.containsKey(group) || offsets.size() < CoreLimits.MAX_GROUPS;
    }

    /** Returns a consumer group's latest generation, or 0 if it has had none. */
    public synchronized int generation(String group) {
        return generations.getOrDefault(group, 0);
    }

    public synchronized Map<PartitionId, GroupStore.Position> positions(String group) {
        Map<PartitionId, String> groupNotes = notes.getOrDefault(group, Map.of());
        var positions = new TreeMap<PartitionId, GroupStore.Position>();
        for (Map.Entry<PartitionId, Long> offset : committedOffsets(group).entrySet()) {
            String note = groupNotes.getOrDefault(offset.getKey(), "");
            positions.put(offset.getKey(), new GroupStore.Position(offset.getValue(), note));
        }
        return positions;
    }

    public synchronized List<Peer> brokers() {
        return assignments.get(METADATA).replicas();
    }

    public synchronized Optional<TopicSettings> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** Returns a partition's assignment, which has no replicas if the partition is unknown. */
    public synchronized Assignment assignment(PartitionId partition) {
        return assignments.getOrDefault(partition, Assignment.of(List.of()));
    }

    /** Returns the assignments of all topics' partitions, without that of the metadata group. */
    public synchronized SortedMap<PartitionId, Assignment> partitions() {
        var partitions = new TreeMap<>(assignments);
        partitions.remove(METADATA);
        return partitions;
    }

    public synchronized Map<PartitionId, Long> committedOffsets(String group) {
        return new TreeMap<>(offsets.getOrDefault(group, Map.of()));
    }

    public synchronized State state() {
        return new State(
                assignments.get(METADATA),
                List.copyOf(retired),
                new TreeMap<>(topics),
                partitions(),
                new TreeMap<>(offsets),
                new TreeMap<>(generations),
                new TreeMap<>(notes));
    }
}
