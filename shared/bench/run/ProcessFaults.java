package bench.run;

import bench.process.Platform;
import bench.workload.Options;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import sim.fault.Fault;

/** Knows which faults the judge can inject into processes. */
public final class ProcessFaults {
    /** The judge controls neither the speed nor the clock of a process. */
    private static final Set<Fault> SIMULATOR_ONLY = Set.of(Fault.SLOW, Fault.CLOCK);

    private ProcessFaults() {}

    /**
     * Returns {@code trial} as processes can run it. For them, {@code --faults all} means all faults that are possible.
     *
     * @param given Maelstrom's options from the command line
     * @throws IllegalArgumentException if the command line names a fault that is not possible, or a service time
     */
    public static Trial restrict(Trial trial, List<String> given) {
        Options options = trial.options();
        if (options.serviceTime().isPositive()) {
            throw new IllegalArgumentException(Arguments.SERVICE_TIME + " works only in the simulator, because a"
                    + " process takes its own time for a message. Remove it.");
        }
        boolean wantsAll = Collections.indexOfSubList(given, List.of("--faults", "all")) >= 0;
        Set<Fault> possible = EnumSet.noneOf(Fault.class);
        for (Fault fault : options.faults()) {
            if (isPossible(fault)) {
                possible.add(fault);
            } else if (!wantsAll || options.nemesisFaults().contains(fault)) {
                throw new IllegalArgumentException(refusal(fault));
            }
        }
        return trial.with(options.struckBy(options.partition(), possible));
    }

    public static boolean isPossible(Fault fault) {
        return fault == Fault.PAUSE ? Platform.current().isUnix() : !SIMULATOR_ONLY.contains(fault);
    }

    private static String refusal(Fault fault) {
        if (fault == Fault.PAUSE) {
            return "the fault pause needs signals that Windows does not have. Remove it, or use WSL.";
        }
        return "the fault " + fault.word() + " works only in the simulator, because the judge controls neither the"
                + " speed nor the clock of a process. Remove it; every other fault works with processes.";
    }
}
