package puzzles;

/** Stage 3c: a value that is sent only once can be lost, however many paths it takes. */
final class LoseAValue extends Puzzle {
    LoseAValue() {
        super("3c-flood-once.java", 3);
        goal("Make a node miss the value 7 for good.", "No value is lost", "The final reads of all nodes");
        hint("A node passes a value on only once. How many copies can ever be sent to n2?");
        defence("The solution sends a value again and again, until the peer acknowledges it.");
        show("seen");
        hold("deliver", "gossip", "gossip_ok");
        client("Client", "n0", "broadcast 7");
        open("broadcast 7");
        allow(2, Move.Kind.DROP);
        allowTimers(1, "n0 gossip to (n.)", "Time out on $1");
        endWithReads("read", "n0", "n1", "n2");
    }
}
