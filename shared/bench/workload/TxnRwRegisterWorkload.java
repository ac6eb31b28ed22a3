package bench.workload;

import bench.checker.Checker;
import bench.checker.txn.MicroOp;
import bench.checker.txn.MicroOp.Kind;
import bench.checker.txn.RegisterChecker;
import bench.checker.txn.Txn;
import bench.edn.Notation;
import bench.edn.TxnNotation;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Transactions that read and write registers; judged as Elle's {@code rw-register}. */
public final class TxnRwRegisterWorkload extends TxnWorkload {
    /** Returns how many of the most recently written keys the final reads cover. */
    public static int keysInFinalReads(Options options) {
        return TxnGenerator.keyCount(options);
    }

    @Override
    public String name() {
        return "txn-rw-register";
    }

    @Override
    public Client<Txn> client(Options options) {
        return new TxnClient(Kind.WRITE);
    }

    @Override
    public Generator<Txn> generator(Options options, RandomGenerator random) {
        var usual = new TxnGenerator(options, random, Kind.WRITE);
        if (!BurstGenerator.isAskedFor(options)) {
            return usual;
        }
        if (options.maxWritesPerKey() >= TxnBacklogs.MIN_WRITES_PER_KEY) {
            return new TxnBacklogs(usual, options, random);
        }
        var mix = new SkewedMix<>(usual, txn -> txn.txn().stream().allMatch(MicroOp::isRead), random);
        return new BurstGenerator<>(mix, usual, options, random);
    }

    @Override
    public Checker<Txn> checker(Options options) {
        return new RegisterChecker(options.consistencyModels(), options.concurrency(), options.nodeCount());
    }

    @Override
    public Optional<ReadBack<Txn>> readBack() {
        return Optional.of(new ReadBack<>(
                number -> new Txn(List.of(new MicroOp(MicroOp.Kind.WRITE, number, number))),
                number -> List.of(new Txn(List.of(MicroOp.read(number)))),
                (read, number) -> number.equals(read.txn().getFirst().value())));
    }

    @Override
    public List<String> warmUpRequests() {
        return """
            {"type":"txn","txn":[["w",1,1],["r",1,null]]}
            """.lines().toList();
    }

    @Override
    public Notation<Txn> notation() {
        return TxnNotation.ofRegisters();
    }
}
