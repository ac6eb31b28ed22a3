package workshop.play;

import bench.check.Replay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sim.fault.EarlyTimer;
import sim.fault.FaultSchedule;

/** Finds the faults of a plan that have affected no message, node or timer. That often follows a change of the node. */
final class IdleActions {
    private IdleActions() {}

    /** A fault whose time is not over when the run stops may still have an effect, so it is not among the results. */
    static Set<Action> in(Plan plan, Replay replay) {
        long knownNanos = replay.run().wasStopped()
                ? replay.run().endNanos() - replay.run().setUpNanos()
                : Long.MAX_VALUE;
        var struck = new ArrayList<>(replay.outcome().faults().entries());
        var idle = new HashSet<Action>();
        for (Plan.Period period : plan.periods()) {
            if (period.endNanos() <= knownNanos && !hasStruck(period.begin(), struck)) {
                idle.add(period.begin());
            }
        }
        for (Action.MessageFault fault : plan.all(Action.MessageFault.class)) {
            Optional<FaultSchedule.Entry> match =
                    struck.stream().filter(entry -> isStrikeOf(fault, entry)).findFirst();
            match.ifPresent(struck::remove);
            if (match.isEmpty() && fault.timeNanos() < knownNanos) {
                idle.add(fault);
            }
        }
        for (Action.InstantFault fault : plan.all(Action.InstantFault.class)) {
            if (fault.timeNanos() < knownNanos
                    && fault.effect() instanceof EarlyTimer early
                    && missesItsTimer(early, fault.timeNanos(), replay)) {
                idle.add(fault);
            }
        }
        return idle;
    }

    private static boolean hasStruck(Action.BeginFault fault, List<FaultSchedule.Entry> struck) {
        return struck.stream()
                .anyMatch(entry -> entry instanceof FaultSchedule.Interval interval
                        && interval.start().toNanos() == fault.timeNanos()
                        && interval.effect().equals(fault.effect()));
    }

    private static boolean isStrikeOf(Action.MessageFault fault, FaultSchedule.Entry entry) {
        return entry instanceof FaultSchedule.OnMessage message
                && message.start().toNanos() >= fault.timeNanos()
                && message.fate().equals(fault.fate());
    }

    /** A timer that was fired has ended at that very time. */
    private static boolean missesItsTimer(EarlyTimer early, long timeNanos, Replay replay) {
        long traceNanos = replay.traceNanos(timeNanos);
        return replay.trace().timerLog().periods().stream()
                .filter(period ->
                        period.node().equals(early.node()) && period.name().equals(early.timer()))
                .noneMatch(period -> period.setNanos() <= traceNanos
                        && traceNanos <= period.endNanos().orElse(Long.MAX_VALUE));
    }
}
