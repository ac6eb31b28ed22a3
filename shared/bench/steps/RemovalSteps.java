package bench.steps;

import bench.steps.Violation.Note;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns the entries that one incarnation loses into steps, however it removes them. A removal is judged when the node
 * next sends a message or switches tasks. Until then it may store the entries again, or cover them with a snapshot.
 */
final class RemovalSteps {
    private final Replica node;
    private final Referee referee;

    /** By the entry at which the log ended, each with its note if the story is kept. */
    private final Map<Position, Optional<Note>> unsettled = new LinkedHashMap<>();

    private Position end = Position.START;
    private long lastSeenIndex;

    RemovalSteps(Replica node, Referee referee) {
        this.node = node;
        this.referee = referee;
    }

    void storing(Position entry, NodeTask task) {
        if (entry.index() <= end.index() && !task.isRecovery()) {
            removed(task);
        }
        end = entry;
        lastSeenIndex = entry.index() - 1;
    }

    /** Must be called before and after code that may shorten the log, so that the note has its line. */
    void compare(NodeTask task) {
        long lastIndex = node.log().lastIndex();
        if (lastIndex < lastSeenIndex) {
            removed(task);
        }
        lastSeenIndex = lastIndex;
    }

    private void removed(NodeTask task) {
        unsettled.putIfAbsent(
                end,
                referee.story().isKept()
                        ? Optional.of(
                                task.note("cuts its log", Optional.empty()).withStack())
                        : Optional.empty());
    }

    boolean isSettled() {
        return unsettled.isEmpty() && lastSeenIndex == node.log().lastIndex();
    }

    void settle(NodeTask task) {
        compare(task);
        unsettled.forEach((oldEnd, note) -> {
            if (!task.isRecovery() && !node.log().has(oldEnd)) {
                note.ifPresent(cause -> referee.story().add(cause, List.of()));
                referee.judge(new Step.Removed(node, firstLostUpTo(oldEnd), oldEnd.index()));
            }
            end = node.log().last();
        });
        unsettled.clear();
    }

    private Position firstLostUpTo(Position oldEnd) {
        Position lost = oldEnd;
        while (!node.log().has(node.group().before(lost))) {
            lost = node.group().before(lost);
        }
        return lost;
    }
}
