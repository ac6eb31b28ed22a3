package bench.checker.counter;

import bench.checker.Evidence;
import bench.checker.Tally;
import bench.checker.counter.CounterAction.Add;
import bench.checker.counter.CounterAction.Read;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a read may return at any time: the sum of some of the adds begun before it ended. It has in it what its client knows to be
 * there: its own acknowledged adds, and what it has read before (Terry et al., <i>Session Guarantees for Weakly Consistent
 * Replicated Data</i>, 1994: read your writes, monotonic reads). The final reads, of which more is asked, are left out.
 */
final class ReadBounds {
    /** Sums of deltas as Maelstrom's soon have no gaps; those of others may have so many that only the ends are kept. */
    private static final int MOST_RANGES = 1000;

    final Tally impossible = Tally.violates("impossible read");
    final Tally stale = Tally.warns("stale");
    private final Set<Integer> refused = new HashSet<>(); // invocations of adds that never happen
    private final Map<Integer, BigInteger> knownAdded =
            new HashMap<>(); // by process: the least that positive adds come to
    private final Map<Integer, BigInteger> knownTaken = new HashMap<>(); // and the most that negative ones do
    private Sums possible = Sums.of(BigInteger.ZERO);

    ReadBounds(History<CounterAction> history, List<Operation<CounterAction>> operations) {
        for (var operation : operations)
            if (operation.isFailed() || operation.isRefused())
                refused.add(operation.invocation().index());
        for (var op : history.ops().subList(0, history.finalPhase())) {
            switch (op.action()) {
                case Add(var delta) -> add(op, BigInteger.valueOf(delta));
                case Read(var value) -> {
                    if (op.type() == Op.Type.OK) read(op, BigInteger.valueOf(value));
                }
            }
        }
    }

    private void add(Op<CounterAction> op, BigInteger delta) {
        if (op.type() == Op.Type.INVOKE && !refused.contains(op.index()))
            possible = possible.perhapsPlus(delta).within(MOST_RANGES);
        if (op.type() == Op.Type.OK) {
            knownAdded.merge(op.process(), delta.max(BigInteger.ZERO), BigInteger::add);
            knownTaken.merge(op.process(), delta.min(BigInteger.ZERO), BigInteger::add);
        }
    }

    private void read(Op<CounterAction> op, BigInteger value) {
        if (!possible.mayContain(value)) {
            impossible.add(
                    Evidence.of(op),
                    () -> Tally.at(op) + " read " + value + "; the adds invoked by then can only sum to " + possible);
            return;
        }
        var least = possible.least().add(knownAdded.getOrDefault(op.process(), BigInteger.ZERO));
        var most = possible.most().add(knownTaken.getOrDefault(op.process(), BigInteger.ZERO));
        boolean isLess = value.compareTo(least) < 0;
        if (isLess || value.compareTo(most) > 0)
            stale.add(
                    Evidence.of(op),
                    () -> Tally.at(op) + " read " + value + "; its own earlier reads and adds imply at "
                            + (isLess ? "least " + least : "most " + most));
        knownAdded.merge(op.process(), value, BigInteger::max); // no negative add makes it more
        knownTaken.merge(op.process(), value, BigInteger::min);
    }
}
