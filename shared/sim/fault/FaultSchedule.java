package sim.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Faults as data: what goes wrong, and when. A test can write a schedule, and every run records the one that it
 * applied, so that it can be replayed. Times count from the moment at which the schedule is injected.
 *
 * {@snippet :
 * FaultSchedule.EMPTY
 *         .partition(ofSeconds(1), ofSeconds(3), List.of("n0"), List.of("n1", "n2"))
 *         .crash(ofSeconds(2), ofSeconds(4), "n1");
 * }
 */
public record FaultSchedule(List<Entry> entries) {
    public static final FaultSchedule EMPTY = new FaultSchedule(List.of());

    /** One fault of a schedule. */
    public sealed interface Entry {
        Fault fault();

        Duration start();
    }

    /** A fault that lasts for a while. At the end of a crash, the node restarts. */
    public record Interval(Fault fault, Duration start, Duration end, Effect effect) implements Entry {
        public Interval {
            if (start.isNegative() || end.compareTo(start) < 0) {
                throw new IllegalArgumentException("a fault cannot last from " + start + " to " + end);
            }
            if (effect instanceof Effect.Fate) {
                throw new IllegalArgumentException("a fault of a single message has no duration; use OnMessage");
            }
        }
    }

    /**
     * A fault of one message: the first that is sent over the fate's link at {@code start} or later.
     *
     * @param skip how many such messages to let pass first
     */
    public record OnMessage(Fault fault, Duration start, int skip, Effect.Fate fate) implements Entry {}

    public FaultSchedule {
        entries = entries.stream().sorted(Comparator.comparing(Entry::start)).toList();
    }

    /** Returns the ids that the faults mention. */
    public SortedSet<String> endpoints() {
        var ids = new TreeSet<String>();
        for (Entry entry : entries) {
            switch (entry) {
                case OnMessage fault ->
                    ids.addAll(List.of(fault.fate().src(), fault.fate().dest()));
                case Interval fault when fault.effect() instanceof Effect.OfNode effect -> ids.add(effect.node());
                case Interval fault when fault.effect() instanceof EarlyTimer early -> ids.add(early.node());
                case Interval fault when fault.effect() instanceof NodeChange change -> ids.add(change.node());
                case Interval fault
                when fault.effect() instanceof Cut cut -> {
                    ids.addAll(cut.deafTo().keySet());
                    cut.deafTo().values().forEach(ids::addAll);
                }
                case Interval _ -> {}
            }
        }
        return ids;
    }

    /** Returns the ids of the nodes that this schedule adds. */
    public List<String> addedNodes() {
        var added = new ArrayList<String>();
        for (Entry entry : entries) {
            if (entry instanceof Interval fault
                    && fault.effect() instanceof NodeChange change
                    && change.kind() == NodeChange.Kind.ADD) {
                added.add(change.node());
            }
        }
        return List.copyOf(added);
    }

    public FaultSchedule with(Entry entry) {
        var more = new ArrayList<>(entries);
        more.add(entry);
        return new FaultSchedule(more);
    }

    /** Adds a partition that drops the messages between two groups of servers, in both directions. */
    public FaultSchedule partition(Duration start, Duration end, List<String> oneSide, List<String> otherSide) {
        return with(new Interval(Fault.PARTITION, start, end, Cut.between(oneSide, otherSide)));
    }

    /** Adds a crash at {@code start} and a restart at {@code end}. */
    public FaultSchedule crash(Duration start, Duration end, String node) {
        return with(new Interval(Fault.CRASH, start, end, new Effect.Crash(node)));
    }

    /** Adds a crash of all nodes at {@code start} and their restart at {@code end}. */
    public FaultSchedule powerLoss(Duration start, Duration end) {
        return with(new Interval(Fault.POWER_LOSS, start, end, new Effect.PowerLoss()));
    }

    public FaultSchedule pause(Duration start, Duration end, String node) {
        return with(new Interval(Fault.PAUSE, start, end, new Effect.Pause(node)));
    }

    /** Adds a period in which a node's wall clock is ahead by {@code offset}, or behind if that is negative. */
    public FaultSchedule skewClock(Duration start, Duration end, String node, Duration offset) {
        return with(new Interval(Fault.CLOCK, start, end, new Effect.Clock(node, offset.toNanos())));
    }

    /** Fires a node's next timer of this name early, if one is running then. The cluster view shows the names. */
    public FaultSchedule fireTimer(Duration time, String node, String timer) {
        return with(new Interval(Fault.CLOCK, time, time, new EarlyTimer(node, timer)));
    }

    /** Starts a new node, unless the cluster has one with this id by then. */
    public FaultSchedule add(Duration time, String node) {
        return change(time, NodeChange.Kind.ADD, node);
    }

    /** Stops a node for good. */
    public FaultSchedule retire(Duration time, String node) {
        return change(time, NodeChange.Kind.RETIRE, node);
    }

    /** Deletes a node's files. A node that is up crashes, and restarts at once. */
    public FaultSchedule wipe(Duration time, String node) {
        return change(time, NodeChange.Kind.WIPE, node);
    }

    private FaultSchedule change(Duration time, NodeChange.Kind kind, String node) {
        return with(new Interval(Fault.CRASH, time, time, new NodeChange(kind, node)));
    }

    /** Adds the loss of the first message that {@code src} sends to {@code dest} at {@code start} or later. */
    public FaultSchedule drop(Duration start, String src, String dest) {
        return onMessage(Fault.LOSS, start, src, dest);
    }

    /** Adds a delay of the first message that {@code src} sends to {@code dest} at {@code start} or later. */
    public FaultSchedule delay(Duration start, String src, String dest, Duration delay) {
        return onMessage(Fault.REORDERING, start, src, dest, delay);
    }

    /** Adds a copy, which takes {@code delay} longer, of the first such message. */
    public FaultSchedule duplicate(Duration start, String src, String dest, Duration delay) {
        return onMessage(Fault.DUPLICATION, start, src, dest, Duration.ZERO, delay);
    }

    private FaultSchedule onMessage(Fault fault, Duration start, String src, String dest, Duration... delays) {
        List<Long> delaysNanos = Stream.of(delays).map(Duration::toNanos).toList();
        return with(new OnMessage(fault, start, 0, new Effect.Fate(src, dest, delaysNanos)));
    }
}
