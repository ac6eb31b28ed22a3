package bench.steps;

import java.util.List;
import java.util.Optional;
import sim.engine.Envelope;
import tools.jackson.databind.JsonNode;

/** Turns the Raft messages that one incarnation sends into steps, and counts those that it receives. */
final class MessageSteps {
    private final Replica node;
    private final Referee referee;
    private final FieldSteps fields;

    /** An idle follower repeats this with every heartbeat, which promises nothing new. */
    private Step.Acknowledged lastAcknowledgement;

    MessageSteps(Replica node, Referee referee, FieldSteps fields) {
        this.node = node;
        this.referee = referee;
        this.fields = fields;
    }

    void received(NodeTask task) {
        task.termAtStart = node.term();
        long term = task.field("term").asLong(0);
        String sender = task.envelope().src();
        if (task.type().equals("append_entries")) {
            node.receivedEntries(
                    term,
                    task.field("prev_log_index").asLong(0)
                            + task.field("entries").size());
        } else if (task.type().equals("install_snapshot")) {
            node.receivedEntries(
                    term, task.field("snapshot").path("last_included_index").asLong(Long.MAX_VALUE));
        } else if (task.type().equals("append_entries_reply")
                && task.field("success").asBoolean(false)) {
            node.receivedAcknowledgement(term, sender, task.field("match_index").asLong(0));
        } else if (task.type().equals("request_vote")
                && !endOfCandidate(task).isBehind(node.log().last())) {
            node.promises().wasAskedByUpToDate(new Ballot(term, sender));
        } else if (task.type().equals("request_vote_reply") && !node.isLeader()) {
            note(task, "", Optional.empty(), List.of(Story.elections(node.id())));
            if (task.field("vote_granted").asBoolean(false)) {
                node.receivedVote(term, sender);
            }
        }
    }

    private static Position endOfCandidate(NodeTask task) {
        return new Position(
                task.field("last_log_index").asLong(0),
                task.field("last_log_term").asLong(0));
    }

    void sent(Envelope sent, NodeTask task) {
        JsonNode body = sent.message().body();
        String type = sent.message().type();
        long term = body.path("term").asLong(node.term());
        if (Starter.LEADER_TYPES.contains(type)) {
            note(task, "sends a leader's message", Optional.of(sent), List.of());
            referee.judge(new Step.Led(node, type, term));
        } else if (type.equals("append_entries_reply") && body.path("success").asBoolean(false)) {
            acknowledged(term, body.path("match_index").asLong(0), sent, task);
        } else if (type.equals("request_vote")) {
            voted(new Ballot(term, node.id()), sent, task);
        } else if (type.equals("request_vote_reply")
                && body.path("vote_granted").asBoolean(false)) {
            voted(new Ballot(term, sent.dest()), sent, task);
        } else if (type.endsWith("_member_ok") && type.equals(task.type() + "_ok")) {
            note(task, "confirms it", Optional.of(sent), List.of());
            referee.judge(new Step.ChangeConfirmed(node, task.field("node").asString(""), type.startsWith("add")));
        } else if (!Starter.RAFT_TYPES.contains(type) && !body.has("in_reply_to") && !isKnownRequest(type)) {
            referee.doWithout(Starter.MESSAGES, "send messages of their own, such as " + type);
        }
    }

    private boolean isKnownRequest(String type) {
        return Starter.OTHER_TYPES.contains(type)
                || (node.fields().has("commandHandlers")
                        && node.fields().map("commandHandlers").containsKey(type));
    }

    private void voted(Ballot ballot, Envelope sent, NodeTask task) {
        var step = new Step.Voted(node, ballot);
        String effect = step.isForItself() ? "asks for votes" : "sends its vote";
        note(
                task,
                effect,
                Optional.of(sent),
                step.earlier().equals(ballot) ? List.of() : List.of(Story.elections(node.id())));
        referee.judge(step);
        if (step.isForWinner()) {
            return;
        }
        if (task.type().equals("request_vote")
                && !step.isForItself()
                && task.field("term").asLong(0) == ballot.term()) {
            referee.judge(new Step.Granted(node, ballot, endOfCandidate(task)));
        }
        node.promises().voted(ballot);
        fields.settleBallot(task, effect);
    }

    /** Only the leader of its term can count an acknowledgement. */
    private void acknowledged(long term, long index, Envelope sent, NodeTask task) {
        if (!node.group().isLeader(sent.dest(), term)) {
            return;
        }
        var step = new Step.Acknowledged(
                node,
                term,
                node.log().at(index),
                task.hasChangedLog || index > node.group().commitIndex());
        if (referee.story().isKept()) {
            note(
                    task,
                    "acknowledges " + index,
                    Optional.of(sent),
                    task.hasChangedLog ? List.of(Story.log(node.id())) : List.of());
        }
        if (!step.isPromise() && step.equals(lastAcknowledgement)) {
            return;
        }
        lastAcknowledgement = step;
        referee.judge(step);
        if (step.isPromise()
                && step.isOfCurrentTerm()
                && index >= node.log().base().index()) {
            node.promises().acknowledged(term, step.entry());
        }
    }

    private void note(NodeTask task, String effect, Optional<Envelope> sent, List<String> topics) {
        if (referee.story().isKept()) {
            referee.story().add(task.note(effect, sent), topics);
        }
    }
}
