package workshop.play;

import bench.check.Replay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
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
            if (period.endNanos() <= knownNanos && !hasHadEffect(period.begin(), struck, replay)) {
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

    /** The simulator counts every crash and pause as a strike, even one that the node cannot have noticed. */
    private static boolean hasHadEffect(Action.BeginFault fault, List<FaultSchedule.Entry> struck, Replay replay) {
        return intervalOf(fault, struck)
                .filter(interval -> switch (fault.effect()) {
                    case Effect.Crash(String node) ->
                        hasDroppedMessage(fault, replay) || hasWorkToForget(node, fault.timeNanos(), replay);
                    case Effect.Pause(String node) -> hasHeldUpWork(node, interval, replay);
                    default -> true;
                })
                .isPresent();
    }

    private static Optional<FaultSchedule.Interval> intervalOf(
            Action.BeginFault fault, List<FaultSchedule.Entry> struck) {
        return struck.stream()
                .filter(FaultSchedule.Interval.class::isInstance)
                .map(FaultSchedule.Interval.class::cast)
                .filter(interval -> interval.start().toNanos() == fault.timeNanos())
                .filter(interval -> interval.effect().equals(fault.effect()))
                .findFirst();
    }

    private static boolean hasDroppedMessage(Action.BeginFault fault, Replay replay) {
        return replay.trace().events().stream()
                .anyMatch(event -> event instanceof Event.Lost lost
                        && lost.act().effect().equals(fault.effect())
                        && lost.act().beginNanos() == replay.traceNanos(fault.timeNanos()));
    }

    /** A restart repeats the set-up, so a crash erases only what the node has received or changed since then. */
    private static boolean hasWorkToForget(String node, long crashNanos, Replay replay) {
        return eventsBetween(0, crashNanos, replay).anyMatch(event -> switch (event) {
            case Event.Received received -> received.node().equals(node);
            case Event.Changed changed -> changed.node().equals(node);
            case Event.Unseen _ -> true;
            default -> false;
        });
    }

    /** A node starts on the messages and timers that have waited for it at the instant at which it resumes. */
    private static boolean hasHeldUpWork(String node, FaultSchedule.Interval pause, Replay replay) {
        return eventsBetween(pause.start().toNanos(), pause.end().toNanos(), replay)
                .anyMatch(event -> switch (event) {
                    case Event.Received received -> received.node().equals(node);
                    case Event.Woke woke -> woke.node().equals(node);
                    case Event.Resumes resumes -> resumes.node().equals(node);
                    default -> false;
                });
    }

    private static Stream<Event> eventsBetween(long afterNanos, long lastNanos, Replay replay) {
        return replay.trace().events().stream()
                .dropWhile(event -> event.timeNanos() <= replay.traceNanos(afterNanos))
                .takeWhile(event -> event.timeNanos() <= replay.traceNanos(lastNanos));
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
