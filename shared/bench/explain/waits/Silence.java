package bench.explain.waits;

import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.Words;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sim.event.Trace;
import text.Durations;
import text.Plural;

/** Explains nodes that no longer do anything of their own accord. */
record Silence(StuckPeriod period, Facts facts) {
    private static final int MAX_NODES = 3;

    /**
     * Whether all these nodes are silent. Many correct nodes only ever react, so that counts if a timer has stopped, if
     * its tasks pile up, or if no request failed and the anomaly is about the nodes' own work, such as an election.
     */
    boolean isOf(List<String> nodes) {
        return sendNothing(nodes)
                && (!stoppedTimers(nodes).isEmpty()
                        || hangingTasks().stream().anyMatch(waits -> waits.size() >= Cycle.MIN_TURNS)
                        || period.witness().operation().isOk());
    }

    /** Whether the client's server alone is silent. A follower may be, but its timer would be running. */
    boolean isOfServer() {
        List<String> server = List.of(period.witness().server());
        return sendNothing(server) && !stoppedTimers(server).isEmpty();
    }

    void report(List<String> nodes) {
        EventGraph graph = period.graph();
        String since = lastMessage(nodes)
                .map(last -> Durations.rounded(Math.max(0, graph.nanos(last.sent()))) + " on")
                .orElse("the start");
        facts.because(Cause.SILENCE)
                .say("From " + since + ", " + Words.some(nodes.stream().sorted())
                        + (nodes.size() == 1 ? " sends" : " send") + " nothing unless a client asks");
        List<StoppedTimer> timers = stoppedTimers(nodes);
        for (StoppedTimer timer : timers) {
            facts.detail(timer.sentence(period));
            lastMessage(List.of(timer.task().node())).ifPresent(this::reportLast);
        }
        List<List<Wait>> hanging = hangingTasks();
        hanging.forEach(this::reportHanging);
        if (timers.isEmpty() && hanging.isEmpty()) {
            reportStartedTimers(period.witness().server());
            IdleTimer.rarest(period).map(IdleTimer::sentence).ifPresent(facts::detail);
        }
        facts.show(period.witness().requests().getLast().sent());
    }

    /** Names a timer that could have woken a handler which awaits for ever. */
    void reportMissingWakeUp() {
        stoppedTimers(period.nodes()).stream()
                .filter(StoppedTimer::hasFired)
                .findFirst()
                .map(timer -> timer.sentence(period))
                .or(() -> IdleTimer.rarest(period).map(IdleTimer::sentence))
                .ifPresent(facts::detail);
    }

    /** Returns the waits of the server's background tasks that outlast the period, grouped by their line. */
    private List<List<Wait>> hangingTasks() {
        EventGraph graph = period.graph();
        Map<String, List<Wait>> byLine = graph.tasks().stream()
                .filter(task -> task.message().isEmpty()
                        && task.node().equals(period.witness().server()))
                .flatMap(task -> Wait.open(graph, task, period.end()).stream())
                .filter(wait -> !period.contains(wait.start()) && wait.wokenBy().isEmpty())
                .collect(Collectors.groupingBy(
                        wait -> graph.where(wait.start()), LinkedHashMap::new, Collectors.toList()));
        return List.copyOf(byLine.values());
    }

    private void reportHanging(List<Wait> waits) {
        EventGraph graph = period.graph();
        int first = waits.getFirst().start();
        facts.detail("A task of " + period.witness().server() + " began to await " + graph.when(first)
                + graph.where(first) + ", and still does"
                + (waits.size() == 1 ? "" : ", with " + Plural.count(waits.size() - 1, "later task")));
        facts.show(first);
    }

    private void reportStartedTimers(String node) {
        Trace trace = period.graph().trace();
        List<String> names = trace.timerLog().periods().stream()
                .filter(timer -> timer.node().equals(node))
                .map(timer -> Words.quote(timer.name()))
                .distinct()
                .toList();
        if (!trace.isFromWire()) {
            facts.detail(node + " has never started a timer"
                    + (names.isEmpty() ? "" : " other than " + Phrases.list(names)));
        }
    }

    private void reportLast(TracedMessage last) {
        facts.detail(last.src() + " last sent " + Words.quote(last.type()) + " to " + last.dest()
                + period.graph().where(last.sent()));
        facts.show(last.sent());
    }

    private boolean sendNothing(List<String> nodes) {
        return lastMessage(nodes).filter(last -> period.contains(last.sent())).isEmpty();
    }

    private Optional<TracedMessage> lastMessage(List<String> nodes) {
        return period.graph().messages().reversed().stream()
                .filter(message -> message.sent() < period.end() && nodes.contains(message.src()))
                .filter(period::isBackground)
                .findFirst();
    }

    private List<StoppedTimer> stoppedTimers(List<String> nodes) {
        return nodes.stream()
                .flatMap(node -> StoppedTimer.of(node, period).stream())
                .sorted(Comparator.comparing(timer -> !timer.hasFired()))
                .limit(MAX_NODES)
                .toList();
    }
}
