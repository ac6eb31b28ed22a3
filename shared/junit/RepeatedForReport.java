package junit;

import org.opentest4j.TestAbortedException;

/** Ends the run that repeats a failed seed of a {@link SimulationTest}. That run is not a test of its own. */
public final class RepeatedForReport extends TestAbortedException {
    private static final long serialVersionUID = 1;

    RepeatedForReport() {
        super("This run only added the nodes' state to the report of the failure.");
    }
}
