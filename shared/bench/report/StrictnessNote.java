package bench.report;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.plan.Mode;
import bench.run.Stages;
import java.util.List;
import java.util.Optional;

/** The line below a verdict that says when {@code --official} or {@code --strict} would change it. */
public final class StrictnessNote {
    static final String ADD_STRICT = "To treat warnings as failures, add --strict.";

    private static final String WATCH_FAILS =
            "`watch` and a grade will fail this node, because they treat warnings as failures. To do that here, add"
                    + " --strict.";

    private StrictnessNote() {}

    /** Returns whether the anomalies fail a run that Maelstrom would accept. */
    static boolean failsOnlyHere(List<Anomaly> anomalies) {
        var failures = anomalies.stream()
                .filter(anomaly -> anomaly.severity() == Severity.FAILS)
                .toList();
        return !failures.isEmpty() && failures.stream().allMatch(Anomaly::missedByMaelstrom);
    }

    static String acceptedBy(String official) {
        return official + " does not detect this and would accept it. For its verdict, add --official.";
    }

    /** Under its own options, a check may warn of something that no exercise asks for. */
    static Optional<String> of(CheckResult check) {
        CheckRequest request = check.request();
        boolean isAsInWatch =
                request.stage().flatMap(stage -> Stages.find(stage.id())).isPresent()
                        && (request.mode() == Mode.EXERCISE
                                || (request.mode() == Mode.DEFAULT
                                        && request.options().isEmpty()));
        return of(check.verdict().word(), check.anomalies(), "Maelstrom")
                .map(note -> isAsInWatch && note.equals(ADD_STRICT) ? WATCH_FAILS : note);
    }

    /** @param official the tool whose verdict {@code --official} gives */
    public static Optional<String> of(String verdict, List<Anomaly> anomalies, String official) {
        if (failsOnlyHere(anomalies)) {
            return Optional.of(acceptedBy(official));
        }
        if (!verdict.equals("pass") || anomalies.isEmpty()) {
            return Optional.empty();
        }
        if (anomalies.stream().anyMatch(Anomaly::missedByMaelstrom)) {
            return Optional.of("This is " + official + "'s verdict. Without --official, the verdict is fail.");
        }
        return Optional.of(ADD_STRICT);
    }
}
