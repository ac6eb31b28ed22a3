package puzzles;

/** Stage 6b: replicas that apply writes in the order of arrival diverge, even if no message is lost. */
final class SplitTheReplicas extends Puzzle {
    SplitTheReplicas() {
        super("6b-in-place.java", 2);
        goal("Make the replicas disagree for good, without dropping a message.", "The nodes share their writes");
        hint("Each replica keeps the write that reaches it last. Can that be a different write for each?");
        defence("The solution keeps the write with the higher timestamp, whichever arrives last.");
        show("clock", "store");
        hold("write", "replicate");
        client("Client", "n0", "txn [[\"w\", 1, 10]]");
        client("Client", "n1", "txn [[\"w\", 1, 20]]");
        allow(1, Move.Kind.DUPLICATE);
        allowTimers(2, "n. every .*", "Send a batch");
        endWithReads("txn [[\"r\", 1, null]]", "n0", "n1");
    }
}
