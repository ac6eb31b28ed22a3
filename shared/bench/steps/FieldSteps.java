package bench.steps;

import bench.source.Starter;
import bench.steps.Violation.Note;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Turns the changes of one incarnation's Raft fields into steps. */
final class FieldSteps {
    private static final Map<Starter, Part> TEXT_FIELDS = new EnumMap<>(
            Map.of(Starter.ROLE, Part.ROLE, Starter.VOTED_FOR, Part.VOTE, Starter.LEADER, Part.KNOWN_LEADER));

    private final Replica node;
    private final Referee referee;
    private final Story story;
    private final Coverage coverage;
    private final Map<Starter, String> texts = new EnumMap<>(Starter.class);
    private final Map<Starter, Long> numbers = new EnumMap<>(Starter.class);

    /** The steps to judge when the next task ends, each with its note if the story is kept. */
    private final Map<Class<?>, Runnable> unsettled = new LinkedHashMap<>();

    FieldSteps(Replica node, Referee referee) {
        this.node = node;
        this.referee = referee;
        this.story = referee.story();
        this.coverage = referee.coverage();
        TEXT_FIELDS.forEach((field, part) -> {
            if (coverage.has(part)) {
                texts.put(field, node.fields().text(field));
            }
        });
    }

    /** The field may belong to another object than the node, or have kept its value. */
    void assigned(Starter field, NodeTask task) {
        if (field == Starter.CURRENT_TERM && !task.isRecovery()) { // A reply of the old term may still await the disk.
            node.hearsay().logEnded(node.id(), node.log().last());
        }
        node.reread(field);
        switch (field) {
            case ROLE, VOTED_FOR, LEADER -> textAssigned(field, task);
            case CURRENT_TERM -> numberAssigned(field, node.term(), task);
            case COMMIT_INDEX -> numberAssigned(field, node.commitIndex(), task);
            case SNAPSHOT -> settleSnapshot(task, "has a new snapshot");
            default ->
                numberAssigned(Starter.LAST_INCLUDED_INDEX, node.log().base().index(), task);
        }
    }

    /** Most assignments, such as those for a heartbeat, change nothing. Seeing that needs no reflection. */
    boolean isKnown(Starter field, Object value) {
        return switch (value) {
            case Long number -> number.equals(numbers.get(field));
            case Enum<?> constant -> constant.name().equals(texts.get(field));
            case String text -> field != Starter.VOTED_FOR && text.equals(texts.get(field));
            case null, default -> false;
        };
    }

    private void textAssigned(Starter field, NodeTask task) {
        if (!texts.containsKey(field)) {
            return;
        }
        String after = node.fields().text(field);
        String before = texts.put(field, after);
        if (field == Starter.VOTED_FOR) {
            coverage.saw(Part.VOTE);
            node.hearsay().voted(node.id(), after);
        }
        if (after.equals(before) || task.isRecovery()) {
            return;
        }
        String change = field.member() + " " + before + " -> " + after;
        if (story.isKept()) {
            story.add(task.note(change, Optional.empty()), topicsOf(field, task));
        }
        reacted(task, field.member());
        if (field == Starter.VOTED_FOR) {
            settleBallot(task, change);
        } else if (field == Starter.ROLE && node.isLeader()) {
            referee.judge(new Step.Elected(node));
            node.won();
            expectOfPeers(Part.VOTE_MESSAGES, "elect a leader without RequestVoteReply");
        }
    }

    private void numberAssigned(Starter field, long after, NodeTask task) {
        long before = Objects.requireNonNullElse(numbers.put(field, after), 0L);
        if (after == before || task.isRecovery()) {
            return;
        }
        String change = story.isKept() ? field.member() + " " + before + " -> " + after : "";
        if (story.isKept()) {
            story.add(task.note(change, Optional.empty()), topicsOf(field, task));
        }
        switch (field) {
            case CURRENT_TERM -> {
                referee.judge(new Step.TermChanged(node, before));
                settleBallot(task, change);
            }
            case COMMIT_INDEX -> committed(before, after, task);
            default -> compacted(change, task);
        }
    }

    private List<String> topicsOf(Starter field, NodeTask task) {
        String elections = Story.elections(node.id());
        String log = Story.log(node.id());
        return switch (field) {
            case LEADER -> List.of();
            case ROLE ->
                node.isLeader() ? List.of(elections, Story.victory(node.group(), node.term())) : List.of(elections);
            case COMMIT_INDEX ->
                Stream.concat(Stream.of(log), topicsOfFirstCommits()).toList();
            case LAST_INCLUDED_INDEX ->
                task.mayRestoreSnapshot() ? List.of(log, Story.restorations(node.id())) : List.of(log);
            default -> List.of(elections);
        };
    }

    private Stream<String> topicsOfFirstCommits() {
        long last = Math.min(node.commitIndex(), node.log().lastIndex());
        return LongStream.rangeClosed(node.group().commitIndex() + 1, last)
                .mapToObj(index -> Story.entry(node.group(), node.log().at(index)));
    }

    /** While a node restores a snapshot, from a message of any type, its log may still lag behind its commit index. */
    private void committed(long before, long after, NodeTask task) {
        if (after < before || !coverage.has(Part.LOG)) {
            return;
        }
        boolean leads = node.hasWon(node.term());
        if (leads) {
            referee.judge(new Step.LeaderCommitted(node, node.group().configurationsFrom(before, node.log()), after));
            expectOfPeers(Part.ACKNOWLEDGEMENTS, "commit without AppendEntriesReply");
            expectOfPeers(Part.APPENDS, "commit without AppendEntries");
            if (coverage.has(Part.ACKNOWLEDGEMENTS)) {
                expectOfPeers(Part.MATCH_INDEX, "commit, but the judge never saw a reply raise a matchIndex");
            }
        }
        if (leads
                || task.handles(Starter.APPEND_ENTRIES)
                || after > node.group().commitIndex()) {
            referee.judge(new Step.Committed(node, after));
            node.group().commit(node.log(), after);
        }
    }

    /** A snapshot that conflicts with the log replaces all of it, and so releases the node from its promise. */
    private void compacted(String change, NodeTask task) {
        task.hasChangedLog = true;
        Position promised = node.promises().entry();
        long index = Math.min(node.log().base().index(), node.group().commitIndex());
        if (promised.index() > index
                && !node.group().follows(promised, node.group().committedAt(index))) {
            node.promises().releaseAfter(Position.START);
        }
        reacted(task, "log");
        coverage.expect(Part.SNAPSHOT, "discard entries without assigning the field snapshot");
        settleSnapshot(task, change);
    }

    /** A step that breaks a rule, or that a node may take alone, says nothing about how the nodes work together. */
    private void expectOfPeers(Part part, String reason) {
        if (!coverage.hasSeen(part) && referee.isActive() && !node.isMajority(List.of(node.id()))) {
            coverage.expect(part, reason);
        }
    }

    void reacted(NodeTask task, String what) {
        if (task.handlesRaftMessage() && !task.hasAwaited()) {
            referee.judge(new Step.Reacted(node, task.envelope().message(), task.termAtStart, what));
        }
    }

    void settleBallot(NodeTask task, String change) {
        judgeLater(new Step.BallotSettled(node), task, change);
    }

    private void settleSnapshot(NodeTask task, String change) {
        if (!coverage.has(Part.SNAPSHOT)) {
            return;
        }
        Reflected snapshot = node.fields().get(Starter.SNAPSHOT);
        if (snapshot.target() != null) {
            coverage.saw(Part.SNAPSHOT);
            judgeLater(new Step.SnapshotSettled(node, snapshot, task.handles(Starter.INSTALL_SNAPSHOT)), task, change);
        }
    }

    private void judgeLater(Step step, NodeTask task, String change) {
        Optional<Note> note =
                story.isKept() ? Optional.of(task.note(change, Optional.empty()).withStack()) : Optional.empty();
        unsettled.put(step.getClass(), () -> {
            note.ifPresent(cause -> story.add(cause, List.of()));
            referee.judge(step);
        });
    }

    /** The starter declares a vote and a leader just before those steps, and a rule explains them better. */
    void declaring(String invariant, Object value, NodeTask task) {
        if (invariant.startsWith(Starter.VOTE_INVARIANT)) {
            settle();
        } else if (invariant.startsWith(Starter.LEADER_INVARIANT)
                && node.id().equals(value)
                && !node.hasWon(node.term())) {
            if (story.isKept()) {
                story.add(task.note("becomes leader", Optional.empty()), List.of());
            }
            referee.judge(new Step.Elected(node));
        }
    }

    boolean isSettled() {
        return unsettled.isEmpty();
    }

    private void settle() {
        if (!isSettled()) {
            unsettled.values().forEach(Runnable::run);
            unsettled.clear();
        }
    }

    void ended(NodeTask task) {
        settle();
        if (task.isRecovery()) {
            if (story.isKept()) {
                String state = "starts in " + node.ballot() + ", log up to "
                        + node.log().lastIndex();
                List<String> topics = node.term() == 0
                        ? List.of()
                        : List.of(Story.elections(node.id()), Story.restorations(node.id()));
                story.add(task.note(state, Optional.empty()), topics);
            }
            referee.judge(new Step.Recovered(node));
        }
    }
}
