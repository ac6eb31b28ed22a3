package workshop.play;

import sim.fault.Effect;
import sim.fault.Fault;

/** Something that the user does to the cluster. Times count from the end of set-up. */
sealed interface Action {
    long timeNanos();

    /** @param operation one of the workload's actions */
    record Request(long timeNanos, int thread, Object operation) implements Action {}

    record Load(long timeNanos, boolean isOn) implements Action {}

    /** An early timer, or a change of the nodes. */
    record InstantFault(long timeNanos, Fault kind, Effect effect) implements Action {}

    record BeginFault(long timeNanos, Fault kind, Effect effect) implements Action {}

    /** Ends the oldest active fault that has this effect, if there is one. */
    record EndFault(long timeNanos, Fault kind, Effect effect) implements Action {}

    /** Affects the first message on the fate's link from this time on, after {@code skip} others. */
    record MessageFault(long timeNanos, Fault kind, int skip, Effect.Fate fate) implements Action {}
}
