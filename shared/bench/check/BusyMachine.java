package bench.check;

import static java.util.stream.Collectors.joining;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.checker.AnomalyTrait;
import bench.run.Outcome;
import bench.run.ProcessNotes;
import bench.run.Ruling;
import bench.run.Symptom;
import java.util.List;

/**
 * The rule for a run on a busy machine: if slowness can explain all that failed it, the run is undecided. {@link
 * Checks} repeats such a run alone, and a check that still has one cannot pass.
 */
final class BusyMachine {
    private BusyMachine() {}

    /** An undecided run keeps its anomalies as warnings, but not the advice for nodes that are silent by mistake. */
    static Run judge(Run run) {
        if (run.load().isEmpty() || !run.failed()) {
            return run;
        }
        List<Anomaly> found = run.outcome().anomalies();
        if (found.stream().anyMatch(anomaly -> anomaly.severity() == Severity.FAILS && !slownessCanCause(anomaly))) {
            return run;
        }
        Outcome doubted = run.outcome()
                .withOnly(found.stream()
                        .filter(anomaly -> !anomaly.type().equals(ProcessNotes.SILENT_NODES))
                        .map(anomaly -> Ruling.asWarning(anomaly, ""))
                        .toList());
        String reason = "the machine was busy, which may have caused what the judge saw (" + seenIn(doubted)
                + "). Close other programs, or stop the nodes from spinning, and try again";
        return run.with(doubted.with(run.load().get()).vacuous(reason));
    }

    /**
     * Whether a repeat takes the place of an undecided run. If that run's replies were all on time, a race is as likely
     * as load, and load can also hide a race. So only a pass on an idle machine clears it.
     */
    static boolean isReplacedBy(Run undecided, Run repeat) {
        return repeat.failed()
                || repeat.isUndecided()
                || repeat.load().isEmpty()
                || undecided.outcome().anomalies().stream().anyMatch(BusyMachine::isLate);
    }

    static String seenIn(Outcome outcome) {
        return outcome.anomalies().stream()
                .map(Anomaly::type)
                .filter(type -> !type.equals(Outcome.BUSY_MACHINE))
                .distinct()
                .collect(joining(", "));
    }

    private static boolean slownessCanCause(Anomaly anomaly) {
        return isLate(anomaly) || AnomalyTrait.UNFINISHED.appliesTo(anomaly.type());
    }

    static boolean isLate(Anomaly anomaly) {
        return AnomalyTrait.LATE.appliesTo(anomaly.type()) || anomaly.evidence().value() instanceof Symptom.Late;
    }
}
