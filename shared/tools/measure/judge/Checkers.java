package tools.measure.judge;

import bench.checker.Checker;
import bench.checker.linearizable.LinearizabilityChecker;
import bench.checker.txn.Txn;
import bench.edn.EdnHistory;
import bench.edn.HistoryReader;
import bench.edn.TxnNotation;
import bench.history.History;
import bench.history.Op;
import bench.workload.TxnListAppendWorkload;
import bench.workload.TxnRwRegisterWorkload;
import bench.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Measures checkers, and what reads and writes histories, on histories that grow by the factor ten. */
public final class Checkers {
    private static final int SHORTEST = 1_000;
    private static final int GOALS_LENGTH = 1_000_000;
    private static final int LONGEST_OF_ONE_REGISTER = 10_000;

    private final int longest;
    private final Sheet sheet;

    /** @param longest operations in the longest history */
    public Checkers(int longest, Sheet sheet) {
        this.longest = longest;
        this.sheet = sheet;
    }

    private static IntStream lengths(int longest) {
        return IntStream.iterate(SHORTEST, length -> length <= longest, length -> 10 * length);
    }

    /** Transactions on registers. */
    public void measureRegisters() {
        measureTransactions("registers,", new TxnRwRegisterWorkload(), 5);
    }

    /** Transactions on lists. */
    public void measureLists() {
        measureTransactions("lists,", new TxnListAppendWorkload(), 8);
    }

    private void measureTransactions(String name, Workload<Txn> workload, double goalSeconds) {
        Checker<Txn> checker = workload.checker(Histories.options(workload));
        lengths(longest).forEach(length -> {
            var history = Histories.ofTransactions(workload, length);
            sheet.many(
                    name,
                    length,
                    () -> requireVerdict(true, checker, history),
                    length == GOALS_LENGTH ? goalSeconds : null);
        });
    }

    /** One register, with nothing wrong, and with a last read that fits nowhere. */
    public void measureLinearizability() {
        for (boolean isValid : List.of(true, false))
            lengths(Math.min(longest, LONGEST_OF_ONE_REGISTER)).forEach(length -> {
                var history = Histories.ofOneRegister(length);
                var judged = isValid ? history : Histories.withWrongEnd(history);
                sheet.many(
                        isValid ? "linearizable," : "not linearizable,",
                        length,
                        () -> requireVerdict(isValid, new LinearizabilityChecker(), judged),
                        null);
            });
    }

    private static <A> void requireVerdict(boolean isValid, Checker<A> checker, History<A> history) {
        var findings = checker.check(history);
        if (findings.isValid() != isValid)
            throw new IllegalStateException(
                    "a history that is " + (isValid ? "valid" : "not valid") + " got the wrong verdict: " + findings);
    }

    /** Histories as Jepsen's files: how long it takes to write one, and to read it. */
    public void measureFiles() throws IOException {
        var workload = new TxnRwRegisterWorkload();
        var file = Files.createTempFile("bench-judge-", ".edn");
        try {
            lengths(longest).forEach(length -> {
                var history = Histories.ofTransactions(workload, length);
                sheet.many("written as EDN,", length, () -> write(history, file), null);
            });
            lengths(longest).forEach(length -> {
                write(Histories.ofTransactions(workload, length), file);
                sheet.many("read as EDN,", length, () -> requireLength(length, read(file)), null);
            });
        } finally {
            Files.delete(file);
        }
    }

    private static void write(History<Txn> history, Path file) {
        try (var writer = Files.newBufferedWriter(file)) {
            EdnHistory.write(history, TxnNotation.ofRegisters(), writer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static History<Txn> read(Path file) {
        try (var bytes = Files.newInputStream(file)) {
            return HistoryReader.read(bytes, TxnNotation.ofRegisters()).history();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void requireLength(int length, History<?> history) {
        long invocations =
                history.ops().stream().filter(op -> op.type() == Op.Type.INVOKE).count();
        if (invocations != length)
            throw new IllegalStateException(invocations + " of " + length + " operations came back from a file");
    }
}
