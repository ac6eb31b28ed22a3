package bench.search;

import sim.engine.Envelope;
import sim.explore.Mishap;
import sim.explore.Step;
import sim.explore.Step.Arrival;
import sim.explore.Step.Begin;
import sim.explore.Step.Draw;
import sim.explore.Step.Passing;
import sim.explore.Step.Relent;
import sim.explore.Step.Strike;
import sim.explore.Step.Timer;

/**
 * Which steps may change places without anybody noticing: Mazurkiewicz's independence. Two steps at different places are
 * independent, for a node sees nothing of what happens elsewhere. Clients are no exception, but that a history shows whether one
 * operation ended before another one began.
 */
record Dependence(Mishap mishap) {
    boolean between(Step a, Step b) {
        return a.place().equals(b.place()) || concerns(a, b) || concerns(b, a);
    }

    private boolean concerns(Step a, Step b) {
        return switch (a) {
            case Passing passing -> true; // whoever sets a timer sees the clock
            case Strike strike -> mishap.touches(b);
            case Relent relent ->
                mishap.touches(b) || b instanceof Begin begin && begin.isPatient(); // it gives these out
            case Timer(var owner, long due) -> owner.isEmpty() && Envelope.isClient(b.place()); // gives out others
            case Begin begin -> b instanceof Begin other ? exclude(begin, other) : Envelope.isClient(b.place());
            case Arrival arrival -> false;
            case Draw draw -> false;
        };
    }

    /** Of two that may wait while time passes, the first may let it pass only for the second. */
    private static boolean exclude(Begin a, Begin b) {
        return a.isPatient() && b.isPatient();
    }
}
