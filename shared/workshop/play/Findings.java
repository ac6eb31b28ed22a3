package workshop.play;

import static workshop.play.PageState.NANOS_PER_MICRO;

import bench.check.Replay;
import bench.checker.Anomaly;
import bench.steps.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import sim.event.Event;

/** Describes a run's anomalies for the page. */
final class Findings {
    private static final Pattern CLIENT = Pattern.compile("\\bclient (c\\d+)\\b");

    private Findings() {}

    static List<PageState.Finding> of(Replay replay) {
        return replay.outcome().anomalies().stream()
                .map(anomaly -> new PageState.Finding(
                        anomaly.type(),
                        withNodes(anomaly.text(), replay),
                        anomaly.severity() == Anomaly.Severity.FAILS,
                        timeNanosOf(anomaly, replay) / NANOS_PER_MICRO))
                .toList();
    }

    /** Adds each client's node, because the clients of the final reads are not in the picture. */
    private static String withNodes(String text, Replay replay) {
        Map<String, String> firstReceivers = new HashMap<>();
        for (Event event : replay.trace().events()) {
            if (event instanceof Event.Sent sent) {
                firstReceivers.putIfAbsent(sent.content().src(), sent.content().dest());
            }
        }
        return CLIENT.matcher(text)
                .replaceAll(client -> firstReceivers.containsKey(client.group(1))
                        ? firstReceivers.get(client.group(1)) + "'s $0"
                        : "$0");
    }

    /**
     * Returns when an anomaly happened, on the history's clock: at the step that broke a rule, at the end of the last
     * operation that shows it, or else at the end of the run.
     */
    static long timeNanosOf(Anomaly anomaly, Replay replay) {
        Optional<Violation> violation = anomaly.symptom(Violation.class);
        if (violation.isPresent() && !violation.get().story().isEmpty()) {
            return violation.get().story().getLast().timeNanos() - replay.run().originNanos();
        }
        List<Integer> lines = anomaly.evidence().allLines();
        return replay.run().outcome().history().operations().stream()
                .filter(operation -> operation.completion() != null
                        && (lines.contains(operation.invocation().index())
                                || lines.contains(operation.completion().index())))
                .mapToLong(operation -> operation.completion().timeNanos())
                .max()
                .orElse(replay.run().endNanos());
    }
}
