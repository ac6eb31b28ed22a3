package tools.measure.judge;

import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.KvStore;
import bench.checker.linearizable.MachineChecker;
import bench.checker.linearizable.MachineChecker.Verdict;
import bench.checker.linearizable.StateMachine;
import bench.checker.linearizable.Step;
import bench.history.History;
import bench.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Measures the checker on recorded histories of the workload {@code kv}, and on ones ten times as long. */
public final class KvFiles {
    private static final int COPIES = 10;

    /** The store as a user would first write it: an initial state, a step and a key. */
    private record WithoutHints(KvStore store) implements StateMachine<String, KvStore.Command> {
        @Override
        public String initial() {
            return store.initial();
        }

        @Override
        public Step<String> step(String state, KvStore.Command request) {
            return store.step(state, request);
        }

        @Override
        public Object key(KvStore.Command request) {
            return store.key(request);
        }
    }

    private final MachineChecker<?, ?> builtIn = new MachineChecker<>(new KvStore());
    private final MachineChecker<?, ?> withoutHints = new MachineChecker<>(new WithoutHints(new KvStore()));
    private final Sheet sheet;
    private Optional<History<Exchange>> lastValid = Optional.empty();

    public KvFiles(Sheet sheet) {
        this.sheet = sheet;
    }

    /** The long history starts with nine copies of the latest valid one, so that a violation comes near its end. */
    public void measure(String name, History<Exchange> history) {
        if (builtIn.verdict(history) == Verdict.LINEARIZABLE) {
            lastValid = Optional.of(history);
        }
        List<History<Exchange>> parts = new ArrayList<>(Collections.nCopies(COPIES - 1, lastValid.orElse(history)));
        parts.add(history);
        measureCheckers(name, history);
        measureCheckers(name + " x" + COPIES, joined(parts));
    }

    private void measureCheckers(String name, History<Exchange> history) {
        Verdict verdict = builtIn.verdict(history);
        sheet.warm(name + ": " + word(verdict), () -> builtIn.verdict(history));
        sheet.warm(name + ", no hints: " + word(withoutHints.verdict(history)), () -> withoutHints.verdict(history));
        if (verdict == Verdict.NOT_LINEARIZABLE) {
            sheet.warm(name + ", explained", () -> builtIn.check(history));
        }
    }

    private static String word(Verdict verdict) {
        return switch (verdict) {
            case LINEARIZABLE -> "pass";
            case NOT_LINEARIZABLE -> "fail";
            case UNDECIDED -> "undecided";
        };
    }

    /** Returns the histories one after another on the same keys, which puts reset in between. */
    private static History<Exchange> joined(List<History<Exchange>> parts) {
        List<Op<Exchange>> ops = new ArrayList<>();
        Set<String> keys = new TreeSet<>();
        for (History<Exchange> part : parts) {
            for (String key : keys) {
                var reset = new KvStore.Put(key, "");
                append(ops, 0, Op.Type.INVOKE, Exchange.of(reset));
                append(ops, 0, Op.Type.OK, new Exchange(reset, new KvStore.PutOk()));
            }
            for (Op<Exchange> op : part.ops()) {
                append(ops, op.process(), op.type(), op.action());
                keys.add(((KvStore.Command) op.action().request()).key());
            }
        }
        return new History<>(ops);
    }

    private static void append(List<Op<Exchange>> ops, int process, Op.Type type, Exchange action) {
        ops.add(new Op<>(ops.size(), ops.size(), process, type, action, null));
    }
}
