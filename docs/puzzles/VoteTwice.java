package puzzles;

/** Stage 8c: a vote that is not on the disk does not survive a crash. */
final class VoteTwice extends Puzzle {
    VoteTwice() {
        super("8c-forgets-vote.java", 3);
        goal("Make a node vote twice in one term.", "A node votes for one candidate");
        hint("Watch `votedFor` when a node that has voted restarts.");
        defence("The solution has a vote on the disk before it replies.");
        show("currentTerm", "votedFor");
        hold("request_vote", "request_vote_reply", "append_entries");
        allowTimers(0, "n[02] electionTimer", "Time out");
        allow(1, Move.Kind.CRASH);
        open("n0: Time out", "n2: Time out", "n0 → n2", "n2 → n0 request_vote ", "n0 → n2", "n2 → n0");
    }
}
