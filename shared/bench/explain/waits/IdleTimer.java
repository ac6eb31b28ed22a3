package bench.explain.waits;

import bench.explain.graph.TracedTask;
import bench.explain.why.Reasons;
import bench.explain.why.Reasons.Reason;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A timer that still fires, but whose task skips its work, for example because of a flag that is never cleared. */
record IdleTimer(TracedTask task, Reason reason) {
    /** Most such conditions say that there is no work. The rarest one is the likeliest to hold work up. */
    static Optional<IdleTimer> rarest(StuckPeriod period) {
        var reasons = new Reasons(period.graph());
        Map<String, List<IdleTimer>> byCondition = period.graph().tasks().stream()
                .filter(task -> period.contains(task.start()) && period.nodes().contains(task.node()))
                .filter(task ->
                        task.message().isEmpty() && period.graph().sentBy(task).isEmpty())
                .flatMap(task -> reasons.forSkipping(task).stream().map(reason -> new IdleTimer(task, reason)))
                .collect(Collectors.groupingBy(timer -> timer.reason.code(), LinkedHashMap::new, Collectors.toList()));
        return byCondition.values().stream()
                .filter(alike -> alike.size() >= Cycle.MIN_TURNS)
                .min(Comparator.comparing(List::size))
                .map(List::getLast);
    }

    String sentence() {
        return "A timer of " + task.node() + " keeps firing, and" + reason.clause();
    }
}
