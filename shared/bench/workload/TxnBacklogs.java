package bench.workload;

import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.history.Op;
import java.util.random.RandomGenerator;

/**
 * Gives one node backlogs of writes to replicate. In each round, its clients write in one burst, and then all clients
 * read while the backlog drains. The other nodes' clients never write, because a newer write would hide what arrives.
 */
final class TxnBacklogs implements Generator<Txn> {
    /** A key that gets fewer writes may be out of use before they arrive. */
    static final int MIN_WRITES_PER_KEY = 5_000;

    /** A burst does not fit into the batches of 50 to 500 writes that programmers choose. */
    private static final int WRITES_PER_BURST = 700;

    private static final int READS_PER_ROUND = 150;

    private final Generator<Txn> usual;
    private final Options options;
    private final int writer;
    private long writes;
    private int reads;

    TxnBacklogs(Generator<Txn> usual, Options options, RandomGenerator random) {
        this.usual = usual;
        this.options = options;
        this.writer = random.nextInt(options.nodeCount());
    }

    @Override
    public Txn next(int process, long nowNanos) {
        Txn action = usual.next(process, nowNanos);
        if (reads == READS_PER_ROUND) {
            reads = 0;
            writes = 0;
        }
        if (!isBurst()) {
            reads++;
        } else if (process % options.concurrency() % options.nodeCount() == writer) {
            writes += action.txn().stream().filter(step -> !step.isRead()).count();
            return action;
        }
        return new Txn(action.txn().stream()
                .map(MicroOp::key)
                .distinct()
                .map(MicroOp::read)
                .toList());
    }

    private boolean isBurst() {
        return writes < WRITES_PER_BURST;
    }

    @Override
    public long pauseNanos(long drawnNanos) {
        return isBurst() ? 0 : drawnNanos;
    }

    @Override
    public void observe(Op<Txn> op) {
        usual.observe(op);
    }

    @Override
    public boolean hasFinalPhase() {
        return true;
    }

    @Override
    public Txn nextFinal(int process, long sinceQuietNanos) {
        return usual.nextFinal(process, sinceQuietNanos);
    }
}
