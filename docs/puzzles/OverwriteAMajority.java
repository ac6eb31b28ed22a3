package puzzles;

import bench.steps.LogRules;
import puzzles.Action.Deliver;
import puzzles.Action.DeliverAll;
import puzzles.Action.Timer;

/** Stage 8b: figure 8 of the Raft paper, from its step (b) on. Three nodes are enough: n0 is S1, and n2 is S5. */
final class OverwriteAMajority extends Puzzle {
    OverwriteAMajority() {
        super("8b", "Figure 8 of the Raft paper", 3);
        goal("Get the entry of term 2 committed, and then overwritten.", LogRules.SAME_ENTRIES);
        narrate(_ ->
                "You let n0 commit its entry of term 2, and then elected n2, which replaced n1's copy with an entry"
                        + " of term 3.");
        legend(LoseACommit.LEGEND);

        situation("n0 led term 2, and n2 leads term 3. Each has an entry at index 2 that no other node has. A message"
                + " carries one entry, and replies arrive at once.");
        prepare(
                Timer.election("n1"),
                new DeliverAll(),
                Timer.election("n0"),
                new Deliver("n0", "n1", "request_vote"),
                new Deliver("n0", "n2", "request_vote"),
                Timer.election("n2"),
                new Deliver("n2", "n1", "request_vote"),
                new Deliver("n0", "n1", "append_entries"));
        LoseACommit.showLogs(this);
        allow(2, Move.Kind.TIMER);
        offer("Time out", Timer.election("n0"), Timer.election("n2"));
        remark(turn -> turn.isIdle(Move.Kind.DELIVER), "The request is from an earlier term, so n1 refuses it.");

        firstAttempt("tests/raft/nodes/8b-counts-replicas.java")
                .code("void advanceCommitIndex(", "void replicate(", "boolean isUpToDate(")
                .hint("Elect n0, and let it copy its old entry to n1, but not its new one. "
                        + "n2 steps down when n1 refuses its message. Would n1 then vote for n2?")
                .explain("`advanceCommitIndex` commits an entry of an earlier term by counting its copies. A log that"
                        + " ends in a later term can still win an election.");
        solution("Count copies only for the current term", "tests/raft/nodes/8b-one-entry.java")
                .code("void advanceCommitIndex(", "void replicate(", "boolean isUpToDate(")
                .explain("The old entry is committed only together with one of the leader's own term, and then n1"
                        + " refuses to vote for n2.");
    }
}
