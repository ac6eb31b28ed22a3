package bench.steps;

import bench.steps.Violation.Note;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Turns the changes of one incarnation's Raft fields into steps. */
final class FieldSteps {
    private final Replica node;
    private final Referee referee;
    private final Story story;
    private final Map<String, String> texts =
            new HashMap<>(Map.of("role", "FOLLOWER", "votedFor", "null", "leader", "null"));
    private final Map<String, Long> numbers = new HashMap<>();
    private final Map<String, Long> matchIndexes = new HashMap<>();

    /** The steps to judge when the next task ends, each with its note if the story is kept. */
    private final Map<Class<?>, Runnable> unsettled = new LinkedHashMap<>();

    FieldSteps(Replica node, Referee referee) {
        this.node = node;
        this.referee = referee;
        this.story = referee.story();
    }

    /** The field may belong to another object than the node, or have kept its value. */
    void assigned(String field, NodeTask task) {
        node.reread(field);
        if (texts.containsKey(field)) {
            textAssigned(field, task);
        } else if (field.equals("currentTerm")) {
            numberAssigned(field, node.term(), task);
        } else if (node.log() instanceof MemoryLog log) {
            switch (field) {
                case "matchIndex" -> matchIndexAssigned(task);
                case "commitIndex" -> numberAssigned(field, node.commitIndex(), task);
                case "snapshot" -> settleSnapshot(task, "has a new snapshot");
                default -> {
                    log.reread();
                    numberAssigned("lastIncludedIndex", log.base().index(), task);
                }
            }
        }
    }

    /** Most assignments, such as those for a heartbeat, change nothing. Seeing that needs no reflection. */
    boolean isKnown(String field, Object value, NodeTask task) {
        return switch (value) {
            case Long index
            when field.equals("matchIndex") ->
                task.type().equals("append_entries_reply")
                        && index.equals(matchIndexes.get(task.envelope().src()));
            case Long number -> number.equals(numbers.get(field));
            case Enum<?> constant -> constant.name().equals(texts.get(field));
            case String text -> text.equals(texts.get(field));
            case null, default -> false;
        };
    }

    private void textAssigned(String field, NodeTask task) {
        String after = node.fields().text(field);
        String before = texts.put(field, after);
        if (after.equals(before) || task.isRecovery()) {
            return;
        }
        String change = field + " " + before + " -> " + after;
        if (story.isKept()) {
            story.add(task.note(change, Optional.empty()), topicsOf(field, task));
        }
        reacted(task, field);
        if (field.equals("votedFor")) {
            settleBallot(task, change);
        } else if (field.equals("role") && node.isLeader()) {
            referee.judge(new Step.Elected(node));
            node.won();
            matchIndexes.clear();
        }
    }

    private void numberAssigned(String field, long after, NodeTask task) {
        long before = Objects.requireNonNullElse(numbers.put(field, after), 0L);
        if (after == before || task.isRecovery()) {
            return;
        }
        String change = story.isKept() ? field + " " + before + " -> " + after : "";
        if (story.isKept()) {
            story.add(task.note(change, Optional.empty()), topicsOf(field, task));
        }
        switch (field) {
            case "currentTerm" -> {
                referee.judge(new Step.TermChanged(node, before));
                settleBallot(task, change);
            }
            case "commitIndex" -> committed(before, after, task);
            default -> compacted(change, task);
        }
    }

    private List<String> topicsOf(String field, NodeTask task) {
        String elections = Story.elections(node.id());
        String log = Story.log(node.id());
        return switch (field) {
            case "leader" -> List.of();
            case "role" ->
                node.isLeader() ? List.of(elections, Story.victory(node.group(), node.term())) : List.of(elections);
            case "commitIndex" ->
                Stream.concat(Stream.of(log), topicsOfFirstCommits()).toList();
            case "lastIncludedIndex" ->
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
        if (after < before) {
            return;
        }
        boolean leads = node.hasWon(node.term());
        if (leads) {
            referee.judge(new Step.LeaderCommitted(node, node.group().configurationsFrom(before, node.log()), after));
        }
        if (leads
                || task.type().equals("append_entries")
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
        settleSnapshot(task, change);
    }

    private void matchIndexAssigned(NodeTask task) {
        if (!task.type().equals("append_entries_reply") || !node.isLeader()) {
            return;
        }
        String follower = task.envelope().src();
        var progress = new Reflected(node.fields().map("followers").get(follower));
        long after = progress.target() == null ? 0 : progress.number("matchIndex");
        long before = Objects.requireNonNullElse(matchIndexes.put(follower, after), 0L);
        if (after > before) {
            if (story.isKept()) {
                story.add(
                        task.note("matchIndex " + before + " -> " + after, Optional.empty()),
                        List.of(Story.log(node.id())));
            }
            reacted(task, "matchIndex");
            referee.judge(new Step.MatchIndexRaised(node, follower, after));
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
        if (node.fields().has("snapshot") && node.fields().get("snapshot").target() != null) {
            judgeLater(
                    new Step.SnapshotSettled(
                            node, node.fields().get("snapshot"), task.type().equals("install_snapshot")),
                    task,
                    change);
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
        if (invariant.startsWith("vote of ")) {
            settle();
        } else if (invariant.startsWith("leader of term ") && node.id().equals(value) && !node.hasWon(node.term())) {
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
