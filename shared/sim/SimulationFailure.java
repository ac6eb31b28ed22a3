package sim;

/**
 * Thrown by a {@link Cluster} when a node fails, an invariant breaks, or a condition does not come true in time. Its
 * message ends with the last events of the run.
 */
public final class SimulationFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String summary;

    SimulationFailure(String summary, String context, Throwable cause) {
        super(summary + "\n" + context, cause);
        this.summary = summary;
    }

    /** Returns what went wrong, without the events. */
    public String summary() {
        return summary;
    }
}
