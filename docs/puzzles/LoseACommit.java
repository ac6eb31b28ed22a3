package puzzles;

/** Stage 8b: a leader that lacks a committed entry overwrites it. */
final class LoseACommit extends Puzzle {
    LoseACommit() {
        super("8b-any-candidate.java", 3);
        goal("Get the write of 7 committed, and then overwritten.", "Every node commits and applies the same");
        hint("Two of three nodes are enough to commit the write. What if the third becomes the next leader?");
        defence("In the solution, a node refuses its vote to a candidate whose log is behind its own.");
        show("commitIndex", "store.values", "log.entries");
        cut("n0", "n2");
        hold("append_entries", "request_vote");
        client("Client", "n0", "write [1, 7]");
        allowTimers(1, "n. electionTimer", "Time out");
        open("n0: Time out", "n1 request_vote", "n2 request_vote", "n1 append_entries", "n2 append_entries", "write");
    }
}
