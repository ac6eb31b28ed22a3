package puzzles;

/** Stage 4: a sequentially consistent store need not show a node anything after that node's own last write. */
final class MissAnAdd extends Puzzle {
    MissAnAdd() {
        super("4-one-key-plain.java", 2);
        goal("Make the final read at n1 miss an add.", "Each final read equals");
        hint("The store must show n1 everything up to n1's own last write, and nothing more. Which node should"
                + " write last?");
        defence("The solution writes to the store before each refresh, and so must be shown the latest sums.");
        show("sums");
        hold("read", "cas");
        client("Client", "n0", "add 3");
        client("Client", "n1", "add 6");
        open("add 3", "add 6");
        allowTimers(1, "n1 every .*", "Refresh");
        endWithReads("read", "n1");
    }
}
