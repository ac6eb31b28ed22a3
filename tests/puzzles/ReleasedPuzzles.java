package puzzles;

/** Definitions as they were released at 4c15e4fb, which find their moves and rules by text. Do not update them. */
final class ReleasedPuzzles {
    private ReleasedPuzzles() {}

    static final class LoseAValue extends Puzzle {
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

    static final class MissAnAdd extends Puzzle {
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

    static final class OvertakeACopy extends Puzzle {
        OvertakeACopy() {
            super("5b-offsets-replicated.java", 2);
            goal("Make the consumer skip a message.", "A poll begins with");
            hint("You need not deliver messages in order. Let the consumer poll while n0's log has a hole in the"
                    + " middle.");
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

    static final class SkipAMessage extends Puzzle {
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

    static final class SplitTheReplicas extends Puzzle {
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

    static final class ElectTwoLeaders extends Puzzle {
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

    static final class LoseACommit extends Puzzle {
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
            open(
                    "n0: Time out",
                    "n1 request_vote",
                    "n2 request_vote",
                    "n1 append_entries",
                    "n2 append_entries",
                    "write");
        }
    }

    static final class VoteTwice extends Puzzle {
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
}
