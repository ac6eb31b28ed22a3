package bench.workload;

import bench.checker.linearizable.KvAction;
import bench.checker.linearizable.KvAction.Cas;
import bench.checker.linearizable.KvAction.Keyed;
import bench.checker.linearizable.KvAction.Read;
import bench.checker.linearizable.KvAction.Write;
import bench.history.Op;
import java.util.random.RandomGenerator;

/**
 * Sends each write of another generator to the next of many keys, and its other operations to any key written so far.
 * On a single key, the next write would repair a replica that has missed one, usually before a client can notice.
 */
final class ManyKeysGenerator implements Generator<KvAction> {
    /** Few enough that a snapshot stays small. */
    private static final int KEYS = 100;

    private final Generator<KvAction> operations;
    private final RandomGenerator random;

    /** Counts the writes that have, or may have, taken effect. */
    private long writes;

    ManyKeysGenerator(Generator<KvAction> operations, RandomGenerator random) {
        this.operations = operations;
        this.random = random;
    }

    @Override
    public KvAction next(int process, long nowNanos) {
        return switch (operations.next(process, nowNanos)) {
            case Read _ -> new Read(new Keyed<>(writtenKey(), null));
            case Write(var write) -> new Write(new Keyed<>(writes % KEYS, write.value()));
            case Cas(var cas) -> new Cas(new Keyed<>(writtenKey(), cas.value()));
        };
    }

    private long writtenKey() {
        return random.nextLong(Math.clamp(writes, 1, KEYS));
    }

    @Override
    public boolean drawsThreads() {
        return operations.drawsThreads();
    }

    @Override
    public void observe(Op<KvAction> op) {
        if (op.action() instanceof Write && (op.type() == Op.Type.OK || op.type() == Op.Type.INFO)) {
            writes++;
        }
    }
}
