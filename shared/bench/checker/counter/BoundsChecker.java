package bench.checker.counter;

import bench.checker.Checker;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.checker.Tally;
import bench.history.BadHistory;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Jepsen's {@code counter} model: every read is at least the sum of the adds acknowledged before it began, and at most
 * the sum of the adds invoked before it ended. Adds that failed do not count.
 */
public final class BoundsChecker implements Checker<CounterAction> {
    @Override
    public Set<String> anomalies() {
        return Set.of("stale", "impossible read");
    }

    @Override
    public Findings check(History<CounterAction> history) {
        var failedInvocations = history.operations().stream()
                .filter(Operation::isFailed)
                .map(operation -> operation.invocation().index())
                .collect(Collectors.toSet());
        var stale = Tally.fails("stale");
        var impossible = Tally.fails("impossible read");
        var acknowledged = BigInteger.ZERO;
        var attempted = BigInteger.ZERO;
        var lowerBoundByProcess = new HashMap<Integer, BigInteger>();
        boolean hasReads = false;
        for (var op : history.ops()) {
            boolean isInvocation = op.type() == Op.Type.INVOKE;
            switch (op.action()) {
                case CounterAction.Add add
                when isInvocation && !failedInvocations.contains(op.index()) ->
                    attempted = attempted.add(increment(add, op));
                case CounterAction.Add add
                when op.type() == Op.Type.OK -> acknowledged = acknowledged.add(increment(add, op));
                case CounterAction.Read _ when isInvocation -> lowerBoundByProcess.put(op.process(), acknowledged);
                case CounterAction.Read read
                when op.type() == Op.Type.OK -> {
                    hasReads = true;
                    checkLowerBound(op, read.value(), lowerBoundByProcess.get(op.process()), stale);
                    checkUpperBound(op, read.value(), attempted, impossible);
                }
                default -> {}
            }
        }
        return Findings.of(Tally.anomalies(impossible, stale), hasReads ? null : "no read returned a value");
    }

    private static BigInteger increment(CounterAction.Add add, Op<CounterAction> op) {
        if (add.value() < 0) {
            throw new BadHistory("the counter model has no negative adds; judge this history as pn-counter", op);
        }
        return BigInteger.valueOf(add.value());
    }

    private static void checkLowerBound(Op<CounterAction> read, long value, BigInteger bound, Tally stale) {
        if (BigInteger.valueOf(value).compareTo(bound) < 0) {
            stale.add(
                    Evidence.of(read).ofValue(value),
                    () -> Tally.at(read) + " read " + value + "; the adds acknowledged before it began sum to "
                            + bound);
        }
    }

    private static void checkUpperBound(Op<CounterAction> read, long value, BigInteger bound, Tally impossible) {
        if (BigInteger.valueOf(value).compareTo(bound) > 0) {
            impossible.add(
                    Evidence.of(read).ofValue(value),
                    () -> Tally.at(read) + " read " + value + "; the adds invoked by then sum to only " + bound);
        }
    }
}
