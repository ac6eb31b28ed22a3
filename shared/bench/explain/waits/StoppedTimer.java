package bench.explain.waits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sim.event.TimerLog;

/** A timer that a node did not start again. {@code last} is its last period, which ended in {@code task}. */
record StoppedTimer(TimerLog.Period last, TracedTask task) {
    /** Returns the node's timer that stopped last. A delayed task counts only if it has scheduled itself before. */
    static Optional<StoppedTimer> of(String node, StuckPeriod period) {
        EventGraph graph = period.graph();
        long endNanos = graph.event(period.end()).timeNanos();
        Map<String, List<TimerLog.Period>> byName = graph.trace().timerLog().periods().stream()
                .filter(timer -> timer.node().equals(node) && timer.setNanos() <= endNanos)
                .collect(Collectors.groupingBy(TimerLog.Period::name, TreeMap::new, Collectors.toList()));
        return byName.values().stream()
                .filter(periods ->
                        periods.stream().allMatch(timer -> timer.endNanos().orElse(endNanos) < endNanos))
                .filter(periods -> periods.getLast().isResettable() || isRecurring(periods))
                .map(List::getLast)
                .max(Comparator.comparing(timer -> timer.endNanos().orElseThrow()))
                .flatMap(timer -> endedBy(timer, graph).map(task -> new StoppedTimer(timer, task)))
                .filter(timer -> !timer.wasSetByHandler());
    }

    private static boolean isRecurring(List<TimerLog.Period> periods) {
        String name = periods.getLast().name();
        return name.startsWith("every") || name.equals("after") && periods.size() > 1;
    }

    private static Optional<TracedTask> endedBy(TimerLog.Period timer, EventGraph graph) {
        return IntStream.range(0, graph.size())
                .filter(id -> graph.event(id).timeNanos() == timer.endNanos().orElseThrow())
                .boxed()
                .flatMap(id -> graph.taskOf(id).stream())
                .filter(task -> task.node().equals(timer.node()))
                .findFirst();
    }

    private boolean wasSetByHandler() {
        return last.name().equals("after")
                && task.parent().flatMap(TracedTask::message).isPresent();
    }

    boolean hasFired() {
        return task.message().isEmpty() && last.endNanos().orElseThrow() >= last.dueNanos();
    }

    String sentence(StuckPeriod period) {
        EventGraph graph = period.graph();
        String timer = task.node() + "'s timer " + Words.quote(last.name());
        String line = graph.trace().linesRun(task.number()).stream()
                .findFirst()
                .map(graph::where)
                .orElse("");
        String when = graph.when(task.start());
        if (!hasFired()) {
            return timer + " was cancelled " + when + ", and never started again";
        }
        String fate = Wait.open(graph, task, period.end())
                .map(wait -> ", which still awaits" + graph.where(wait.start()))
                .or(() -> graph.exceptionOf(task).map(id -> ", which threw" + graph.where(id)))
                .orElse(", and never started again");
        return timer + " last fired " + when + ", ran the code" + line + fate;
    }
}
