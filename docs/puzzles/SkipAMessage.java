package puzzles;

/** Stage 5c: a node cannot tell a gap in the offsets from a message that it has not received yet. */
final class SkipAMessage extends Puzzle {
    SkipAMessage() {
        super("5c-unstable.java", 2);
        goal("Make the consumer skip a message.", "A poll begins with");
        hint("Get n1 to use an offset between two of n0's, and poll before n0 knows of it.");
        defence("A poll of the solution holds a message back until the peer promises to use no lower offset.");
        show("clock", "logs", "peersByName[n0].promisedTime", "peersByName[n1].promisedTime");
        hold("news", "sync");
        client("Producer", "n0", "send [[\"send\", \"k1\", 10]]", "send [[\"send\", \"k1\", 30]]");
        client("Producer", "n1", "send [[\"send\", \"k1\", 20]]");
        client("Consumer", "n0", "assign [\"k1\"]", "poll [[\"poll\"]]");
        open("assign", "send k1 10");
        allowTimers(2, "n. every .*", "Send a batch");
    }
}
