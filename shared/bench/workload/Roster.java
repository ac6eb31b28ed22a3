package bench.workload;

import bench.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What an administrator knows about the members from a history. It replaces n0 with n0b, n0b with n0c, and so on. The
 * shrinker may have left out any action, so each step of a replacement makes the others due.
 */
final class Roster {
    /** The nodes that were added with a confirmation, or were there from the start. */
    private final Set<String> added;

    private final Set<String> leaving = new LinkedHashSet<>();
    private final Set<String> removalRequested = new LinkedHashSet<>();
    private final Set<String> removed = new LinkedHashSet<>();
    private final Set<String> lost = new LinkedHashSet<>();
    private boolean mayHaveLostMajority;

    Roster(List<String> originals) {
        added = new LinkedHashSet<>(originals);
    }

    private static String successor(String node) {
        char last = node.charAt(node.length() - 1);
        return Character.isDigit(last) ? node + "b" : node.substring(0, node.length() - 1) + (char) (last + 1);
    }

    /** Returns n0 and n0b for n0c. */
    static List<String> predecessors(String node) {
        var earlier = new ArrayList<String>();
        for (String id = node.replaceFirst("[b-z]$", ""); !id.equals(node); id = successor(id)) {
            earlier.add(id);
        }
        return earlier;
    }

    void beginReplacing(String node) {
        leaving.add(node);
    }

    void observe(Op<?> op) {
        switch (op.action()) {
            case MemberAction.AddMember addition -> {
                leaving.addAll(predecessors(addition.node()));
                if (op.type() == Op.Type.OK) {
                    added.add(addition.node());
                }
            }
            case MemberAction.RemoveMember removal -> {
                leaving.add(removal.node());
                removalRequested.add(removal.node());
                if (op.type() == Op.Type.OK) {
                    removed.add(removal.node());
                }
            }
            case MemberAction.LoseDisk loss -> {
                leaving.add(loss.node());
                lost.add(loss.node());
            }
            default -> {}
        }
        mayHaveLostMajority |= !removed.containsAll(lost) && staying().size() < 2;
    }

    /** Returns the running members, oldest first. */
    List<String> members() {
        return added.stream()
                .filter(node -> !removed.contains(node) && !lost.contains(node))
                .toList();
    }

    List<String> staying() {
        return members().stream()
                .filter(node -> !removalRequested.contains(node))
                .toList();
    }

    List<String> toAdd() {
        return leaving.stream()
                .map(Roster::successor)
                .filter(node -> !added.contains(node) && !leaving.contains(node))
                .toList();
    }

    /** The last member has to wait until another has been added. */
    List<String> toRemove() {
        return leaving.stream()
                .filter(node -> !removed.contains(node) && !staying().equals(List.of(node)))
                .toList();
    }

    boolean isSettled() {
        return toAdd().isEmpty() && toRemove().isEmpty();
    }

    /** Whether a correct cluster could be stuck, which only a shrunk run can bring about. */
    boolean mayHaveLostMajority() {
        return mayHaveLostMajority || members().isEmpty();
    }
}
