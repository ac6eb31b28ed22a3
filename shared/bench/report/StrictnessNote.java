package bench.report;

import bench.check.CheckResult;
import bench.checker.Anomaly;
import bench.run.Ruling;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Verdict;
import java.util.List;
import java.util.Optional;

/** The line below a verdict that says when {@code --official} or {@code --strict} would change it. */
public final class StrictnessNote {
    private static final String ADD_STRICT = "To fail a run for these notes too, add --strict.";

    private StrictnessNote() {}

    static String acceptedBy(String official) {
        return official + " does not detect this and would accept it. For its verdict, add --official.";
    }

    static Optional<String> of(CheckResult check) {
        Optional<Stage> stage = check.request().stage();
        String verdict = check.verdict().word();
        if (stage.isEmpty()) {
            return withoutStage(verdict, check.anomalies(), "Maelstrom");
        }
        boolean breaksTask = check.request().strictness() == Strictness.OFFICIAL
                && check.verdict() == Verdict.PASS
                && stage.flatMap(Stage::task)
                        .filter(task ->
                                check.anomalies().stream().map(Anomaly::type).anyMatch(task::forbids))
                        .isPresent();
        return breaksTask ? Optional.of(passedBy("Maelstrom")) : of(verdict, check.anomalies(), "Maelstrom");
    }

    static Optional<String> withoutStage(String verdict, List<Anomaly> anomalies, String official) {
        boolean hasNotes = verdict.equals("pass") && !anomalies.isEmpty();
        return of(verdict, anomalies, official).or(() -> Optional.of(ADD_STRICT).filter(_ -> hasNotes));
    }

    /** @param official the tool whose verdict {@code --official} gives */
    public static Optional<String> of(String verdict, List<Anomaly> anomalies, String official) {
        if (Ruling.failsOnlyHere(anomalies)) {
            return Optional.of(acceptedBy(official));
        }
        boolean isLenient = verdict.equals("pass") && anomalies.stream().anyMatch(Anomaly::missedByMaelstrom);
        return isLenient ? Optional.of(passedBy(official)) : Optional.empty();
    }

    private static String passedBy(String official) {
        return "This is " + official + "'s verdict. Without --official, the verdict is fail.";
    }
}
