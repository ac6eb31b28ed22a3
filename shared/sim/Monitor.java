package sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import sim.engine.Engine;
import sim.engine.Incidents;
import sim.event.Event;
import sim.event.Trace;
import sim.runtime.NodeCode;
import sim.runtime.NodeEnded;
import text.Durations;

/** Checks a cluster after every step, ends its run at the first failure, and describes that failure. */
final class Monitor {
    private record Invariant(String name, BooleanSupplier holds) {}

    private final Engine engine;
    private final Trace trace;
    private final List<Invariant> invariants = new ArrayList<>();
    private Event.Threw uncaught;
    private Throwable thrownByTest;

    Monitor(Engine engine, Trace trace) {
        this.engine = engine;
        this.trace = trace;
        trace.subscribe(this::observe);
    }

    void add(String name, BooleanSupplier holds) {
        invariants.add(new Invariant(name, holds));
    }

    /** The kernel survives an exception in a handler or a timer, but a test should not. */
    private void observe(Event event) {
        if (uncaught == null
                && event instanceof Event.Threw threw
                && threw.errorCode().isEmpty()
                && engine.nodeIds().contains(threw.node())) {
            uncaught = threw;
        }
    }

    void check() {
        Incidents incidents = engine.incidents();
        if (uncaught != null && !incidents.hasFailures()) {
            incidents.fail(EventText.exception(uncaught));
        }
        for (int i = 0; i < invariants.size() && !incidents.hasFailures(); i++) {
            check(invariants.get(i));
        }
        if (incidents.hasFailures()) {
            engine.loop().close();
        }
    }

    private void check(Invariant invariant) {
        String broken = "the invariant \"" + invariant.name() + "\" does not hold";
        try {
            if (!invariant.holds().getAsBoolean()) {
                engine.incidents().fail(broken, NodeEnded.Reason.INVARIANT);
            }
        } catch (RuntimeException | AssertionError e) {
            thrownByTest = e;
            engine.incidents().fail(broken + ": " + NodeCode.describe(e), NodeEnded.Reason.INVARIANT);
        }
    }

    /** Runs a listener of a load, and fails the run if it throws. The load's client would only log the exception. */
    void runListener(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException | AssertionError e) {
            if (!engine.incidents().hasFailures()) {
                thrownByTest = e;
                engine.incidents().fail("a listener of the load threw " + NodeCode.describe(e));
            }
        }
    }

    void requireNoFailure() {
        if (engine.incidents().hasFailures()) {
            throw failure(engine.incidents().failures().getFirst().text(), thrownByTest);
        }
    }

    /** Returns what to throw when the loop has ended although no node failed. The cause may be null. */
    SimulationFailure endedEarly(Throwable cause) {
        return switch (cause) {
            case null ->
                failure(
                        "the simulation is over: the simulator has been closed, or a task awaits something that no"
                                + " message or timer can bring",
                        null);
            case NodeEnded ended -> failure("a node " + ended.getMessage(), cause);
            default -> failure("the simulation ended with " + NodeCode.describe(cause), cause);
        };
    }

    SimulationFailure failure(String summary, Throwable cause) {
        String context = "Seed " + engine.randomness().seed() + ", after "
                + Durations.seconds(engine.loop().nanoTime()) + ". The last events:\n"
                + EventText.last(trace.events());
        return new SimulationFailure(summary, context, cause);
    }
}
