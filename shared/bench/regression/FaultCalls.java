package bench.regression;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sim.fault.Cut;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.FaultSchedule;
import sim.fault.FaultSchedule.Interval;
import sim.fault.FaultSchedule.OnMessage;
import sim.fault.NodeChange;

/** Writes a fault as the call that adds it to a {@link FaultSchedule}. */
record FaultCalls(JavaExpressions java) {
    String of(FaultSchedule.Entry entry) {
        Optional<String> shorthand = switch (entry) {
            case Interval fault -> shorthand(fault);
            case OnMessage fault -> fault.skip() == 0 ? shorthand(fault) : Optional.empty();
        };
        return shorthand.orElseGet(() -> java.call(".with", entry));
    }

    private Optional<String> shorthand(Interval fault) {
        Duration start = fault.start();
        Duration end = fault.end();
        return switch (fault.effect()) {
            case Cut cut when fault.fault() == Fault.PARTITION -> partition(start, end, cut);
            case Effect.Crash(String node) -> call(".crash", start, end, node);
            case Effect.Pause(String node) -> call(".pause", start, end, node);
            case Effect.PowerLoss _ -> call(".powerLoss", start, end);
            case EarlyTimer(String node, String timer) -> call(".fireTimer", start, node, timer);
            case NodeChange(NodeChange.Kind kind, String node) -> call("." + kind.word(), start, node);
            case Effect.Clock(String node, long nanos) -> call(".skewClock", start, end, node, Duration.ofNanos(nanos));
            default -> Optional.empty();
        };
    }

    private Optional<String> shorthand(OnMessage fault) {
        Duration start = fault.start();
        Effect.Fate fate = fault.fate();
        List<Duration> delays =
                fate.delaysNanos().stream().map(Duration::ofNanos).toList();
        return switch (fault.fault()) {
            case LOSS -> call(".drop", start, fate.src(), fate.dest());
            case REORDERING, CONTENTION -> call(".delay", start, fate.src(), fate.dest(), delays.getFirst());
            case DUPLICATION ->
                delays.getFirst().isZero()
                        ? call(".duplicate", start, fate.src(), fate.dest(), delays.getLast())
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** Only a partition into two groups has a shorthand. A ring or a bridge has none. */
    private Optional<String> partition(Duration start, Duration end, Cut cut) {
        List<String> nodes = cut.deafTo().keySet().stream().sorted().toList();
        Set<String> unheard = cut.deafTo().get(nodes.getFirst());
        List<String> oneSide =
                nodes.stream().filter(node -> !unheard.contains(node)).toList();
        List<String> otherSide = nodes.stream().filter(unheard::contains).toList();
        return cut.equals(Cut.between(oneSide, otherSide))
                ? call(".partition", start, end, oneSide, otherSide)
                : Optional.empty();
    }

    private Optional<String> call(String method, Object... arguments) {
        return Optional.of(java.call(method, arguments));
    }
}
