package puzzles;

import bench.steps.LogRules;
import java.time.Duration;
import puzzles.Action.Deliver;
import puzzles.Action.DeliverAll;
import puzzles.Action.Drop;
import puzzles.Action.Timer;

/** Stage 8b: a leader that lacks a committed entry overwrites it. */
final class LoseACommit extends Puzzle {
    static final String LEGEND =
            "In a log, the bold number is the entry's term. An entry without a command is a new leader's no-op.";

    LoseACommit() {
        super("8b", "Lose a committed write", 3);
        goal("Get the write of 7 committed, and then overwritten.", LogRules.SAME_ENTRIES);
        narrate(_ -> "You elected n2, which lacked the committed write of 7, and it erased that write from n1's log.");
        legend("`write 1 7` writes 7 to key 1, and is `[1,7]` in a message. " + LEGEND);

        situation("The leader n0 has just appended a write of 7 to key 1,"
                + " and its link to n2 has broken. Replies arrive at once.");
        Action write = client("Client", "n0", "write [1, 7]");
        prepare(Timer.election("n0"), new DeliverAll(), write);
        showLogs(this);
        allow(1, Move.Kind.TIMER);
        offer("Time out", Timer.election("n1"), Timer.election("n2"));
        firstAttempt("challenges/variants/8b-any-candidate.java")
                .code("boolean isUpToDate(", "void receiveVoteRequest(")
                .hint("Two of three nodes are enough to commit the write. What if the third becomes the next leader?")
                .explain("`isUpToDate` returns true for any candidate, even one that lacks a committed entry.");

        playRepairsIn(withAnOldLeader());
        solution("Compare last terms, then lengths", "challenges/8b.java")
                .code("boolean isUpToDate(", "void receiveVoteRequest(", "void putEntry(")
                .change("boolean isUpToDate(")
                .explain("A voter that has the committed entry refuses any log that ends in an earlier term, however"
                        + " long it is.");
        temptingRepair("Refuse a shorter log", "docs/puzzles/nodes/8b-longest-log.java")
                .level("Two leaders, three logs")
                .code("boolean isUpToDate(", "void receiveVoteRequest(", "void putEntry(")
                .change("boolean isUpToDate(")
                .hint("n2's log is too short to get n1's vote. Can it grow while n2 still thinks that it leads?")
                .explain("`isUpToDate` compares only lengths. An old leader's log can be long with entries that were"
                        + " never committed.");
    }

    private static Setup withAnOldLeader() {
        var setup = new Setup(3);
        setup.situation("n0 has won term 2, and appended a write of 7. n2 has missed that, and still leads term 1."
                + " Replies arrive at once.");
        Action staleWrite = setup.client("Client A", "n2", "write [1, 5]");
        setup.client("Client B", "n2", "write [1, 6]");
        Action write = setup.client("Client C", "n0", "write [1, 7]", "write [1, 8]");
        setup.prepare(
                Timer.election("n2"),
                new DeliverAll(),
                staleWrite,
                Timer.election("n0"),
                new Deliver("n0", "n1", "request_vote"),
                write,
                // The next heartbeat carries the no-op and the write together.
                new Drop("n0", "n1", "append_entries"),
                Timer.periodic("n0", Duration.ofMillis(50)));
        showLogs(setup);
        setup.allow(1, Move.Kind.TIMER);
        setup.offer("Time out", Timer.election("n2"));
        return setup;
    }

    /** Three nodes, of which n0 and n2 cannot reach each other. The reader delivers their requests. */
    static void showLogs(Setup setup) {
        setup.show("commitIndex", "log.entries");
        setup.hide("name", "leader_commit", "match_index", "conflict_index");
        setup.cut("n0", "n2");
        setup.hold("append_entries", "request_vote");
        setup.remark(
                turn -> turn.hasReplyWith("success=false") && turn.sends(),
                "The follower has no entry of `prev_log_term` at `prev_log_index`, so the leader goes further back.");
        setup.remark(
                turn -> turn.hasReplyWith("success=false") && turn.changes("role") && !turn.sends(),
                "The refusal carries a later term, so the old leader steps down.");
    }
}
