package bench.steps;

import bench.source.Starter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import node.Node;

/** Turns what a leader does to a follower's {@code matchIndex}, while it handles that follower's reply, into steps. */
final class MatchIndexSteps {
    private final Replica node;
    private final Referee referee;
    private final FieldSteps fields;
    private final MatchIndexes indexes;

    /** The followers whose assumed position in a list or an array has proved to be right. */
    private final Set<String> located = new HashSet<>();

    MatchIndexSteps(Replica node, Referee referee, FieldSteps fields, MatchIndexes indexes) {
        this.node = node;
        this.referee = referee;
        this.fields = fields;
        this.indexes = indexes;
    }

    void received(NodeTask reply) {
        if (node.isLeader()) {
            reply.matchIndex = read(reply);
            reply.otherMatchIndexes = isLocated(reply) ? List.of() : readOthers(reply);
        }
    }

    void mayHaveChanged(NodeTask reply) {
        if (!node.isLeader()) {
            return;
        }
        long before = reply.matchIndex;
        long after = read(reply);
        reply.matchIndex = after;
        if (after > before && !isLocated(reply)) {
            locate(reply, before);
        }
        if (after > before && isLocated(reply)) {
            referee.coverage().saw(Part.MATCH_INDEX);
            note(reply, before);
            fields.reacted(reply, Starter.MATCH_INDEX.member());
            judge(reply);
        } else if (keepsUnacknowledgedValue(reply)) {
            note(reply, before);
            judge(reply);
        }
    }

    private boolean isLocated(NodeTask reply) {
        return indexes.isByName() || located.contains(reply.envelope().src());
    }

    /** A position is the follower's if a new acknowledgement from it has raised that one alone. */
    private void locate(NodeTask reply, long before) {
        String follower = reply.envelope().src();
        if (before < node.acknowledgedBy(follower) && readOthers(reply).equals(reply.otherMatchIndexes)) {
            located.add(follower);
        }
    }

    private List<Long> readOthers(NodeTask reply) {
        Node leader = node.fields().as(Node.class);
        return leader.nodes().stream()
                .filter(other -> !other.equals(reply.envelope().src()))
                .map(other -> indexes.read(leader, other))
                .toList();
    }

    /** Such a value was set elsewhere, for example in an earlier term. */
    private boolean keepsUnacknowledgedValue(NodeTask reply) {
        return reply.matchIndex > node.acknowledgedBy(reply.envelope().src())
                && indexes.isByName()
                && reply.field(Starter.SUCCESS).asBoolean(false)
                && reply.field(Starter.TERM).asLong(0) == node.term();
    }

    private long read(NodeTask reply) {
        return indexes.read(node.fields().as(Node.class), reply.envelope().src());
    }

    private void note(NodeTask reply, long before) {
        if (referee.story().isKept()) {
            String change = (before == reply.matchIndex ? "stays at " : before + " -> ") + reply.matchIndex;
            referee.story().add(reply.note("matchIndex " + change, Optional.empty()), List.of(Story.log(node.id())));
        }
    }

    private void judge(NodeTask reply) {
        referee.judge(new Step.MatchIndexRaised(node, reply.envelope().src(), reply.matchIndex));
    }
}
