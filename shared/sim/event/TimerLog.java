package sim.event;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** When each of the nodes' timers was running, for the cluster view. */
public final class TimerLog {
    /** A node's timers are all checked after each of its tasks, so any beyond this number are left out. */
    private static final int MAX_RUNNING_PER_NODE = 100;

    /** @param endNanos when the timer fired, became obsolete or was lost in a crash */
    public record Period(
            String node, String name, boolean isResettable, long setNanos, long dueNanos, OptionalLong endNanos) {
        Period endingAt(long nanos) {
            return new Period(node, name, isResettable, setNanos, dueNanos, OptionalLong.of(nanos));
        }
    }

    private record Running(NodeTimer timer, int period) {}

    private final List<Period> periods = new ArrayList<>();
    private final Map<String, List<Running>> runningByNode = new HashMap<>();

    /** Returns the periods in the order in which they began. */
    public List<Period> periods() {
        return Collections.unmodifiableList(periods);
    }

    void add(String node, NodeTimer timer, long nowNanos) {
        List<Running> running = runningByNode.computeIfAbsent(node, _ -> new ArrayList<>());
        if (running.size() < MAX_RUNNING_PER_NODE) {
            running.add(new Running(timer, periods.size()));
            periods.add(new Period(
                    node, timer.name(), timer.isResettable(), nowNanos, timer.dueNanos(), OptionalLong.empty()));
        }
    }

    void observe(Event event) {
        switch (event) {
            case Event.Ended ended -> endPeriods(ended.node(), false, event.timeNanos());
            case Event.Awaits awaits -> endPeriods(awaits.node(), false, event.timeNanos());
            case Event.Began began ->
                runningByNode.keySet().stream()
                        .filter(began.act().effect()::crashes)
                        .forEach(node -> endPeriods(node, true, event.timeNanos()));
            default -> {}
        }
    }

    private void endPeriods(String node, boolean hasCrashed, long nowNanos) {
        var iterator = runningByNode.getOrDefault(node, List.of()).iterator();
        while (iterator.hasNext()) {
            Running running = iterator.next();
            if (hasCrashed || !running.timer().isRunning()) {
                periods.set(running.period(), periods.get(running.period()).endingAt(nowNanos));
                iterator.remove();
            }
        }
    }
}
