import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import node.FatalError;

/**
 * The entries whose handlers have overflowed this replica's stack. How deep a handler can go depends on the JVM, and is
 * least just after a start. So if all replicas restart, they could agree on dropping a request that a client has seen
 * succeed. To prevent that, the leader reports its own overflows in the log.
 */
final class StackOverflows {
    /** The leader has run the entries from {@code after + 1} to {@code upTo}, and only {@code indexes} overflowed. */
    record Report(long after, long upTo, List<Long> indexes) {}

    private final NavigableSet<Long> unreported = new TreeSet<>();

    /** This replica has run all later entries itself, and no report has covered them yet. */
    private long reportedUpTo;

    void add(long index) {
        unreported.add(index);
    }

    /** A snapshot has taken the place of the entries up to this one. */
    void skipTo(long index) {
        reportedUpTo = index;
    }

    Report report(long lastApplied) {
        return new Report(reportedUpTo, lastApplied, List.copyOf(unreported));
    }

    /** Stops this replica if it has had an overflow that the leader has not. */
    void compareWith(Report report, String replica) {
        NavigableSet<Long> covered = unreported.headSet(report.upTo(), true);
        for (long index : covered) {
            if (index > report.after() && !report.indexes().contains(index)) {
                throw new FatalError(replica + " differs from its leader: the handler of entry " + index
                        + " overflowed the stack only here. Start Java with a larger stack, such as -Xss16m");
            }
        }
        covered.clear();
        reportedUpTo = Math.max(reportedUpTo, report.upTo());
    }
}
