package broker.check;

/** A request to a broker did not succeed: the broker replied with an error, or no reply arrived. */
public final class RequestException extends RuntimeException {
    /** The {@link #status} if no reply arrived. */
    public static final int NO_REPLY = 0;

    private static final long serialVersionUID = 1;

    private final int status;
    private final boolean mayHaveHappened;

    public RequestException(String message, int status, boolean mayHaveHappened) {
        super(message);
        this.status = status;
        this.mayHaveHappened = mayHaveHappened;
    }

    /** The HTTP status, or {@link #NO_REPLY}. */
    public int status() {
        return status;
    }

    /** False only if the request certainly wrote nothing. */
    public boolean mayHaveHappened() {
        return mayHaveHappened;
    }

    /** Whether the same request may succeed later. */
    public boolean isTransient() {
        return status == NO_REPLY || status == 429 || status == 503;
    }
}
