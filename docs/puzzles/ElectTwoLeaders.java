package puzzles;

/** Stage 8a: without votes, nothing stops two nodes from claiming the same term. */
final class ElectTwoLeaders extends Puzzle {
    ElectTwoLeaders() {
        super("8a-no-votes.java", 3);
        goal("Give one term two leaders.", "Only the one winner");
        hint("A node that has heard of term 1 would begin term 2. Which node can miss it?");
        defence("The solution needs the votes of a majority, and each node has one vote per term.");
        show("votedFor", "leader");
        cut("n0", "n2");
        hold("request_vote");
        allowTimers(2, "n. electionTimer", "Time out");
    }
}
