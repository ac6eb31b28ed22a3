package bench.checker;

import java.util.Optional;

/** Says which failure an anomaly is, as data, where its type alone does not. */
public interface Symptom {
    /** A node looped or blocked, so every re-run takes seconds. */
    record Runaway() implements Symptom {}

    /** A node sent messages without end. Unlike a busy loop, the beginning of that is quick to replay. */
    record Flood() implements Symptom {}

    /** The heap filled up during the run. Another run at the same time may have filled it. */
    record FullHeap() implements Symptom {}

    /** A node was not ready in time, or missed a limit on a figure. All figures depend on the machine's speed. */
    record Late() implements Symptom {}

    /** The nodes spent the run's budget of messages, so the run was stopped. */
    record OverBudget() implements Symptom {}

    /** A node's files outgrew the quota. */
    record FullDisk() implements Symptom {}

    /** A node failed an assertion, or contradicted what a node had declared. */
    record BrokenInvariant() implements Symptom {
        @Override
        public boolean breaksInvariant() {
            return true;
        }
    }

    /**
     * No operation of one kind succeeded.
     *
     * @param operation the kind, such as {@code read}
     * @param firstError the code of the error with which the first of them failed
     */
    record NeverOk(String operation, Optional<Integer> firstError) implements Symptom {}

    /** A majority did not serve while the other nodes were out, and failed its operations with this error. */
    record NoFailover(int errorCode) implements Symptom {}

    /** A request was still unanswered long after the nodes had last finished one, so it was not merely slow. */
    record Abandoned() implements Symptom {}

    /** No client finished its final reads, so the run cannot show whether a value is lost. */
    record UnfinishedReads() implements Symptom {}

    /** A node replied to a client that had given up waiting. */
    record LateReply(String node) implements Symptom {
        @Override
        public boolean identifiesFailure() {
            return false;
        }
    }

    /** Whether a smaller run must have an equal symptom to count as the same failure. */
    default boolean identifiesFailure() {
        return true;
    }

    /** Whether a step of a node was wrong, whatever the clients saw. */
    default boolean breaksInvariant() {
        return false;
    }

    /** Returns an anomaly that fails a run and has this symptom. */
    default Anomaly fails(String type, String text) {
        return Anomaly.fails(type, 1, text).with(this);
    }
}
