package bench.run;

import bench.workload.Options;
import java.util.List;
import java.util.Optional;
import sim.engine.Engine;
import sim.engine.FaultLog;
import sim.engine.Traffic;
import sim.fault.Cut;
import sim.fault.Fault;

/** Finds out whether the random faults that a run asked for really happened. If not, the run is vacuous. */
final class IdleFaults {
    /** Up to this many messages may all escape a fault by chance. */
    private static final long FEW_MESSAGES = 200;

    private IdleFaults() {}

    /**
     * Returns why the run is vacuous, if it is. Of several faults, one may apply to messages that these nodes do not
     * send. That is no reason as long as another fault has had an effect.
     */
    static Optional<String> reason(Engine engine, Trial trial) {
        if (trial.faults().isPresent() || trial.stress().isPresent()) {
            return Optional.empty();
        }
        Options options = trial.options();
        FaultLog log = engine.faults().log();
        boolean testsSingleNode =
                engine.nodeIds().size() == 1 && !options.faults().isEmpty();
        if (options.partition() && !hasSeparatedNodes(log) && !testsSingleNode) {
            return Optional.of(Opinions.NO_PARTITION);
        }
        boolean hasAnyStruck = options.faults().stream().anyMatch(fault -> log.strikes(fault) > 0);
        List<String> idle = options.faults().stream()
                .filter(fault -> log.strikes(fault) == 0)
                .filter(fault -> fault != Fault.CONTENTION) // Its bursts need no message between servers.
                .filter(fault ->
                        !hasAnyStruck || hadTargets(fault, engine.network().traffic()))
                .map(Fault::word)
                .toList();
        return idle.isEmpty()
                ? Optional.empty()
                : Optional.of("these faults affected nothing: " + String.join(", ", idle));
    }

    private static boolean hasSeparatedNodes(FaultLog log) {
        return log.acts().stream()
                .anyMatch(act ->
                        act.fault() == Fault.PARTITION && act.effect() instanceof Cut cut && cut.separatesSomebody());
    }

    private static boolean hadTargets(Fault fault, Traffic traffic) {
        return switch (fault) {
            case SLOW, PAUSE, CRASH, CLOCK, POWER_LOSS -> true;
            case PARTITION -> traffic.servers() > traffic.services();
            case SERVICE_TIMEOUT -> traffic.services() > FEW_MESSAGES;
            case ONE_WAY, LINK, LOSS, DUPLICATION, REORDERING, SPIKE, CONTENTION -> traffic.servers() > 0;
        };
    }
}
