package broker.metadata;

import broker.api.CoreLimits;
import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.api.Roster;
import broker.metadata.Command.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The consumer groups in the {@link ClusterMetadata}. Commits carry no time. Instead, the controller's {@link
 * Command.SweepGroups} notes when it first found a group idle, and any use of the group erases that note.
 */
final class GroupTable {
    /** The limit of format version 2, which had no sweeps. A replay must refuse the commits that were refused then. */
    private static final int MAX_GROUPS_BEFORE_FIRST_SWEEP = 1000;

    private static final int MAX_CORRECTIONS_PER_SWEEP = 100;

    /** Has a key for every group. */
    final SortedMap<String, Map<PartitionId, Long>> offsets;

    final SortedMap<String, Map<PartitionId, String>> notes;
    final SortedMap<String, Roster> rosters;
    final SortedMap<String, Long> idleSince;
    boolean isSwept;
    private int offsetCount;

    GroupTable(ClusterMetadata.State state) {
        offsets = new TreeMap<>(state.offsets());
        notes = new TreeMap<>(state.notes());
        rosters = new TreeMap<>(state.rosters());
        state.generations().forEach((group, generation) -> rosters.put(group, Roster.empty(generation)));
        idleSince = new TreeMap<>(state.idleSince());
        isSwept = state.swept();
        offsetCount = offsets.values().stream().mapToInt(Map::size).sum();
    }

    /** @param exists tells whether a partition still exists; a commit can overlap the deletion of its topic */
    Outcome apply(Command.OfGroups command, Predicate<PartitionId> exists) {
        return switch (command) {
            case Command.CommitOffsets commit -> commitOffsets(commit, exists);
            case Command.SetOffsets commit -> setOffsets(commit, exists);
            case Command.BeginGeneration begin ->
                begin.generation() <= generation(begin.group())
                        ? Outcome.CONFLICT
                        : save(begin.group(), Roster.empty(begin.generation()));
            case Command.SaveRoster save -> {
                Outcome outcome = save(save.group(), save.roster());
                removeIfUnused(save.group());
                yield outcome;
            }
            case Command.DeleteOffsets delete -> {
                deleteOffsets(delete.group(), delete.partitions()::contains);
                idleSince.remove(delete.group());
                yield Outcome.DONE;
            }
            case Command.DeleteGroup delete -> {
                remove(delete.group());
                yield Outcome.DONE;
            }
            case Command.SweepGroups sweep -> sweep(sweep.timeMillis());
        };
    }

    private Outcome commitOffsets(Command.CommitOffsets commit, Predicate<PartitionId> exists) {
        Map<PartitionId, Long> merged = offsetsOf(commit.group());
        commit.offsets().forEach((partition, offset) -> merged.merge(partition, offset, Math::max));
        return store(commit.group(), without(merged, exists.negate()));
    }

    private Outcome setOffsets(Command.SetOffsets commit, Predicate<PartitionId> exists) {
        // tag::fence[]
        boolean isMember = commit.generation() != GroupStore.NO_GENERATION;
        if (isMember && commit.generation() != generation(commit.group())) {
            return Outcome.CONFLICT;
        }
        // end::fence[]
        Map<PartitionId, Long> newOffsets = offsetsOf(commit.group());
        var newNotes = new TreeMap<>(notes.getOrDefault(commit.group(), Map.of()));
        commit.positions().forEach((partition, position) -> {
            if (exists.test(partition)) {
                newOffsets.put(partition, position.offset());
                newNotes.put(partition, position.note());
            }
        });
        newNotes.values().removeIf(String::isEmpty);
        Outcome outcome = store(commit.group(), newOffsets);
        if (outcome == Outcome.DONE) {
            notes.put(commit.group(), newNotes);
        }
        return outcome;
    }

    private Outcome save(String group, Roster roster) {
        Outcome outcome = store(group, offsetsOf(group));
        if (outcome == Outcome.DONE) {
            rosters.put(group, roster);
        }
        return outcome;
    }

    private Outcome store(String group, Map<PartitionId, Long> newOffsets) {
        int addedGroups = offsets.containsKey(group) ? 0 : 1;
        int addedOffsets =
                newOffsets.size() - offsets.getOrDefault(group, Map.of()).size();
        if (!hasRoomFor(addedGroups, addedOffsets)) {
            return Outcome.LIMIT_REACHED;
        }
        replaceOffsets(group, newOffsets);
        idleSince.remove(group);
        return Outcome.DONE;
    }

    private boolean hasRoomFor(int addedGroups, int addedOffsets) {
        int maxGroups = isSwept ? CoreLimits.MAX_GROUPS : MAX_GROUPS_BEFORE_FIRST_SWEEP;
        return offsets.size() + addedGroups <= maxGroups && offsetCount + addedOffsets <= CoreLimits.MAX_OFFSETS;
    }

    private void replaceOffsets(String group, Map<PartitionId, Long> newOffsets) {
        offsetCount += newOffsets.size() - offsets.getOrDefault(group, Map.of()).size();
        offsets.put(group, newOffsets);
    }

    void forgetTopic(String topic) {
        for (String group : ids()) {
            deleteOffsets(group, partition -> partition.topic().equals(topic));
        }
    }

    private void deleteOffsets(String group, Predicate<PartitionId> isDeleted) {
        if (offsets.containsKey(group)) {
            replaceOffsets(group, without(offsets.get(group), isDeleted));
        }
        notes.computeIfPresent(group, (_, old) -> without(old, isDeleted));
    }

    /**
     * Returns the commands of one sweep. A note from a clock that was ahead would keep its group for too long. Deleting
     * none of the group's offsets erases it, and leaves the meaning of stored sweeps as it is.
     */
    List<Command> sweepAt(long nowMillis) {
        Stream<Command> corrections = idleSince.keySet().stream()
                .filter(group -> idleSince.get(group) > nowMillis)
                .limit(MAX_CORRECTIONS_PER_SWEEP)
                .map(group -> new Command.DeleteOffsets(group, Set.of()));
        return Stream.concat(corrections, Stream.of(new Command.SweepGroups(nowMillis)))
                .toList();
    }

    /** An HTTP consumer cannot become a member to show that it is alive. So its group expires only to make room. */
    private Outcome sweep(long nowMillis) {
        isSwept = true;
        boolean isFull = !hasRoomFor(1, CoreLimits.MAX_PARTITIONS);
        for (String group : ids()) {
            if (hasMembers(group)) {
                continue;
            }
            Long since = idleSince.putIfAbsent(group, nowMillis);
            if (since == null) {
                continue;
            }
            boolean isOverdue = nowMillis - since > CoreLimits.GROUP_EXPIRY.toMillis();
            boolean hasKafkaCommits = notes.containsKey(group);
            if (offsets.get(group).isEmpty() || (isOverdue && (hasKafkaCommits || isFull))) {
                remove(group);
            }
        }
        return Outcome.DONE;
    }

    private void removeIfUnused(String group) {
        if (!hasMembers(group) && offsets.getOrDefault(group, Map.of()).isEmpty()) {
            remove(group);
        }
    }

    private void remove(String group) {
        replaceOffsets(group, Map.of());
        offsets.remove(group);
        notes.remove(group);
        rosters.remove(group);
        idleSince.remove(group);
    }

    private boolean hasMembers(String group) {
        return roster(group).filter(roster -> !roster.members().isEmpty()).isPresent();
    }

    private int generation(String group) {
        return roster(group).map(Roster::generation).orElse(0);
    }

    Set<String> ids() {
        return new TreeSet<>(offsets.keySet());
    }

    Optional<Roster> roster(String group) {
        return offsets.containsKey(group)
                ? Optional.of(rosters.getOrDefault(group, Roster.empty(0)))
                : Optional.empty();
    }

    Map<PartitionId, Long> offsetsOf(String group) {
        return new TreeMap<>(offsets.getOrDefault(group, Map.of()));
    }

    Map<PartitionId, GroupStore.Position> positions(String group) {
        Map<PartitionId, String> groupNotes = notes.getOrDefault(group, Map.of());
        var positions = new TreeMap<PartitionId, GroupStore.Position>();
        offsetsOf(group)
                .forEach((partition, offset) -> positions.put(
                        partition, new GroupStore.Position(offset, groupNotes.getOrDefault(partition, ""))));
        return positions;
    }

    /** Returns a copy, because a {@link ClusterMetadata.State} may share the original. */
    private static <V> Map<PartitionId, V> without(Map<PartitionId, V> original, Predicate<PartitionId> isDeleted) {
        var copy = new TreeMap<>(original);
        copy.keySet().removeIf(isDeleted);
        return copy;
    }
}
