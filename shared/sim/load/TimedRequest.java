package sim.load;

import node.RpcError;

/**
 * One request of a load. Its times count from the start of the load.
 *
 * @param dueNanos when its client wanted to send it
 * @param endNanos when it ended, or the time of the measurement if it is still open
 * @param error the text of its error, or empty if it has not failed
 * @param endsOperation false if its client went on with another request, as a consumer commits after a poll
 */
public record TimedRequest(
        String type,
        long dueNanos,
        long endNanos,
        Status status,
        String error,
        Disturbance disturbance,
        boolean endsOperation) {
    /** How a request ended. */
    public enum Status {
        SERVED,
        /** A transaction was aborted in favour of another. */
        CONFLICT,
        ERROR,
        TIMEOUT,
        OPEN;

        static Status of(RpcError error) {
            return switch (error.code()) {
                case RpcError.TIMEOUT -> TIMEOUT;
                case RpcError.TXN_CONFLICT -> CONFLICT;
                default -> ERROR;
            };
        }
    }

    /** The fault that may have affected a request. */
    public enum Disturbance {
        NONE,
        /** A fault was active somewhere, or had ended only a few seconds before. */
        ANY_FAULT,
        /** The node that the client asked was down or paused. */
        OWN_NODE_OUT
    }

    public long waitNanos() {
        return endNanos - dueNanos;
    }

    public boolean isServed() {
        return status == Status.SERVED;
    }

    public boolean hasFailed() {
        return status != Status.SERVED && status != Status.OPEN;
    }
}
