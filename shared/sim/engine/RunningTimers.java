package sim.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import sim.event.NodeTimer;

/** The timers of one incarnation. Every rpc adds one, so those that have ended are removed in batches. */
final class RunningTimers {
    private static final int MIN_BATCH = 16;

    private final List<NodeTimer> timers = new ArrayList<>();
    private int capacity = MIN_BATCH;

    void add(NodeTimer timer) {
        if (timers.size() >= capacity) {
            timers.removeIf(each -> !each.isRunning());
            capacity = 2 * timers.size() + MIN_BATCH;
        }
        timers.add(timer);
    }

    Stream<NodeTimer> byDeadline() {
        return timers.stream().filter(NodeTimer::isRunning).sorted(Comparator.comparingLong(NodeTimer::dueNanos));
    }
}
