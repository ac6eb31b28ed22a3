package node;

/**
 * Stops a node that cannot go on safely, such as a replica that cannot read an entry of its log. After an exception, a
 * node keeps running. After this error, its process prints the message and exits, and a simulated run fails.
 */
public final class FatalError extends Error {
    private static final long serialVersionUID = 1;

    /** @param message says what has happened, and what to do */
    public FatalError(String message) {
        super(message);
    }

    /** Takes over the stack trace of the cause, so that a simulated run names the line that has failed. */
    public FatalError(String message, Throwable cause) {
        super(message, cause);
        setStackTrace(cause.getStackTrace());
    }
}
