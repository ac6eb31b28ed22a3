package bench.steps;

import bench.source.Starter;
import java.util.List;
import java.util.Optional;
import node.Node;

/** Turns what a leader does to a follower's {@code matchIndex}, while it handles that follower's reply, into steps. */
record MatchIndexSteps(Replica node, Referee referee, FieldSteps fields, MatchIndexes indexes) {
    void received(NodeTask reply) {
        if (node.isLeader()) {
            reply.matchIndex = read(reply);
        }
    }

    void mayHaveChanged(NodeTask reply) {
        if (!node.isLeader()) {
            return;
        }
        long before = reply.matchIndex;
        long after = read(reply);
        reply.matchIndex = after;
        if (after > before) {
            referee.coverage().saw(Part.MATCH_INDEX);
            note(reply, before);
            fields.reacted(reply, Starter.MATCH_INDEX.member());
            judge(reply);
        } else if (keepsUnacknowledgedValue(reply)) {
            note(reply, before);
            judge(reply);
        }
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
