package puzzles;

import java.time.Duration;

/** Something that happens to a puzzle's cluster, as its definition names it. A {@link Move} is what the reader sees. */
sealed interface Action {
    /** A client makes its next request. */
    record Request(Setup.Caller client) implements Action {}

    /** The oldest waiting message of this type on this link arrives. */
    record Deliver(String from, String to, String type) implements Action {}

    /** The oldest waiting message of this type on this link is lost. */
    record Drop(String from, String to, String type) implements Action {}

    /** Messages arrive until none is waiting. */
    record DeliverAll() implements Action {}

    /**
     * A node's oldest running timer of this name fires.
     *
     * @param name as {@link sim.event.NodeTimer#name} returns it
     */
    record Timer(String node, String name) implements Action {
        static Timer election(String node) {
            return new Timer(node, "electionTimer");
        }

        static Timer periodic(String node, Duration period) {
            return new Timer(node, "every " + period.toMillis() + " ms");
        }

        static Timer rpcTimeout(String node, String peer, String type) {
            return new Timer(node, type + " to " + peer);
        }

        /** A task that the node has passed to {@code after}. */
        static Timer delayedTask(String node) {
            return new Timer(node, "after");
        }
    }
}
