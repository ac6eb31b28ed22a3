package puzzles;

/** Stage 5b: a message has its offset before every node has the message. */
final class OvertakeACopy extends Puzzle {
    OvertakeACopy() {
        super("5b-offsets-replicated.java", 2);
        goal("Make the consumer skip a message.", "A poll begins with");
        hint("You need not deliver messages in order. Let the consumer poll while n0's log has a hole in the middle.");
        defence("In the solution, one node owns the log, and stores a message as it assigns the offset.");
        show("logs");
        hold("replicate", "forward");
        client("Producer A", "n1", "send [[\"send\", \"k1\", 10]]", "send [[\"send\", \"k1\", 30]]");
        client("Producer B", "n1", "send [[\"send\", \"k1\", 20]]");
        client("Consumer", "n0", "assign [\"k1\"]", "poll [[\"poll\"]]");
        open("assign", "send k1 10", "Deliver");
        allow(1, Move.Kind.DUPLICATE);
    }
}
