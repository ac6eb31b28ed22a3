package bench.workload;

import bench.checker.linearizable.KvAction;
import bench.checker.linearizable.KvAction.Cas;
import bench.checker.linearizable.KvAction.Change;
import bench.checker.linearizable.KvAction.Keyed;
import bench.checker.linearizable.KvAction.Read;
import bench.checker.linearizable.KvAction.Write;
import bench.history.Op;
import java.util.HashMap;
import java.util.Map;
import java.util.PrimitiveIterator;

/**
 * Gives each write and each compare-and-set of another generator a value of its own. Among Jepsen's five values, some
 * write with an unknown outcome can explain almost any read, which hides lost and repeated writes.
 */
final class UniqueValuesGenerator implements Generator<KvAction> {
    private final Generator<KvAction> operations;
    private final PrimitiveIterator.OfLong values = Recognisable.values();

    /** The value that a client last saw in each key. A compare-and-set expects it, and so usually succeeds. */
    private final Map<Object, Long> lastSeen = new HashMap<>();

    UniqueValuesGenerator(Generator<KvAction> operations) {
        this.operations = operations;
    }

    @Override
    public KvAction next(int process, long nowNanos) {
        return switch (operations.next(process, nowNanos)) {
            case Read read -> read;
            case Write write -> new Write(new Keyed<>(write.key(), values.nextLong()));
            case Cas cas -> {
                var change = new Change(lastSeen.getOrDefault(cas.key(), 0L), values.nextLong());
                yield new Cas(new Keyed<>(cas.key(), change));
            }
        };
    }

    @Override
    public boolean drawsThreads() {
        return operations.drawsThreads();
    }

    @Override
    public void observe(Op<KvAction> op) {
        operations.observe(op);
        KvAction action = op.action();
        Object value = action instanceof Cas(var cas)
                ? cas.value().to()
                : action.value().value();
        if (op.type() == Op.Type.OK && value instanceof Number number) {
            lastSeen.put(action.key(), number.longValue());
        }
    }
}
