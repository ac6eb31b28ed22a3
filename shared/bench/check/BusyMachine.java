package bench.check;

import static java.util.stream.Collectors.joining;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.checker.AnomalyTrait;
import bench.run.Outcome;
import bench.run.ProcessNotes;
import bench.run.Ruling;
import bench.run.Symptom;
import bench.run.Verdict;
import java.util.List;

/**
 * The rule for a run on a busy machine: if slowness can explain all that failed it, the run is undecided. {@link
 * Checks} repeats such a run alone, and a check that still has one cannot pass.
 */
final class BusyMachine {
    private BusyMachine() {}

    /** An undecided run keeps its anomalies as warnings, but nodes that started slowly are not told to flush. */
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
                        .filter(anomaly -> !anomaly.equals(ProcessNotes.NO_REPLY_TO_INIT))
                        .map(anomaly -> Ruling.asWarning(anomaly, ""))
                        .toList());
        String reason = "the machine was busy, which may have caused what the judge saw (" + seenIn(doubted)
                + "). Close other programs, or stop the nodes from spinning, and try again";
        return run.with(doubted.with(run.load().get()).vacuous(reason));
    }

    /**
     * Whether a repeat takes the place of an undecided run. A race can leave work unfinished too, and load can hide a
     * race, so only a pass on an idle machine clears that suspicion.
     */
    static boolean isReplacedBy(Run undecided, Run repeat) {
        if (repeat.outcome().verdict() != Verdict.PASS) {
            return repeat.failed() || repeat.isUndecided();
        }
        return repeat.load().isEmpty()
                || undecided.outcome().anomalies().stream()
                        .map(Anomaly::type)
                        .noneMatch(AnomalyTrait.UNFINISHED::appliesTo);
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
