package score;

import bench.run.Limits;
import bench.workload.Options;

/**
 * What no answer can do without.
 *
 * <p>Between servers, where a stage limits the latency to D (3d, 3e) and clients are answered at once. (Where a read asks others
 * first, nobody has to be told, and clients wait; a write that waits is known before it is acknowledged.) Latency ends where the
 * last read begins that misses the value, and a read that comes while a message is on its way to the node waits behind it. So
 * what counts is when messages set out. Say that one to a node sets out at a time s; it carries only what was acknowledged by
 * then. The next value is acknowledged elsewhere after a gap g, in the mean, and has to be on its way within D, so the next
 * message sets out by s + g + D. Each of n nodes so receives at least 1 / (D + g) messages a second, whatever way they come.
 * With f operations a second that is n / (D + g) / f an operation. Half of them bring a value, and n - 1 in n of these to other
 * nodes, so g = 2 n / (n - 1) / f. Where values are rare, the bound comes to one message a value for each other node.
 *
 * <p>A hub cannot come so low. What waits for company does so at the leaf or at the hub, a value takes a hop h to get there, and
 * there is a message up for each one down: about 2 (n - 1) / (D - h) / f where values are so many that g does not count and
 * no leaf is idle. The chapters of 3d and 3e have both numbers.
 *
 * <p>The course sets no limit to the lag of a log. We ask for 300 ms, and with that for D the same holds of logs on several nodes
 * whose polls are answered at once.
 *
 * <p>Where no latency is limited the bound is 0: whatever has to cross may wait until it can cross in one message. Clients'
 * messages are no answer's to save: two an operation, and for logs those of the commits.
 */
public final class Bound {
    /** The worst lag that we allow a log, where messages take no time; else news goes there and a promise back besides. */
    private static final double LAG_MILLIS = 300;

    /** The part of all operations that broadcast a value, or send one to a log. */
    private static final double WRITES = 1 / 2d;

    private Bound() {}

    /** Server messages an operation. */
    public static double serverMessagesPerOp(Options options, Limits limits) {
        boolean isSharedLog = options.workload().equals("kafka") && options.nodeCount() > 1;
        if (limits.maxMillis() == null && !isSharedLog) return 0;
        double maxMillis = isSharedLog ? LAG_MILLIS + 2 * options.latencyMillis() : limits.maxMillis();
        double nodes = options.nodeCount();
        double gapSeconds = nodes / (nodes - 1) / (WRITES * options.rate());
        return nodes / (maxMillis / 1000 + gapSeconds) / options.rate();
    }
}
