package twophase;

import bench.checker.Checker;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.checker.Tally;
import bench.history.History;
import bench.history.Operation;
import bench.workload.Client;
import bench.workload.Generator;
import bench.workload.Options;
import bench.workload.Workload;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Clients commit transactions, and in the end every node must agree with the outcomes that they saw. */
final class CommitWorkload implements Workload<CommitWorkload.Action> {
    // tag::client[]
    sealed interface Action {}

    record Commit(long txn) implements Action {}

    record Read(List<Long> committed) implements Action {}

    @Override
    public Client<Action> client(Options options) {
        return new Client<>() {
            @Override
            public Action invoke(String server, Action action) {
                if (action instanceof Commit(long txn)) {
                    ask(server, new TwoPhaseNode.Commit(txn));
                    return action;
                }
                return new Read(ask(server, new TwoPhaseNode.Read()).committed());
            }
        };
    }
    // end::client[]

    @Override
    public String name() {
        return "commit";
    }

    @Override
    public Generator<Action> generator(Options options, RandomGenerator random) {
        return new Generator<>() {
            private final Set<Integer> threadsThatHaveRead = new HashSet<>();

            /** The explanation can tell a number above 700 from a count or a message id. */
            private long lastTxn = 700;

            @Override
            public Action next(int process, long nowNanos) {
                lastTxn++;
                return new Commit(lastTxn);
            }

            @Override
            public boolean hasFinalPhase() {
                return true;
            }

            @Override
            public Action nextFinal(int process, long sinceQuietNanos) {
                boolean isFirstRead = threadsThatHaveRead.add(process % options.concurrency());
                return isFirstRead ? new Read(List.of()) : null;
            }
        };
    }

    @Override
    public Checker<Action> checker(Options options) {
        return new CommitChecker();
    }

    private static final class CommitChecker implements Checker<Action> {
        @Override
        public Set<String> anomalies() {
            return Set.of("not atomic");
        }

        @Override
        public Findings check(History<Action> history) {
            Tally notAtomic = Tally.fails("not atomic");
            List<Operation<Action>> commits = operations(history, Commit.class);
            List<Operation<Action>> reads = operations(history, Read.class).stream()
                    .filter(Operation::isOk)
                    .toList();
            for (Operation<Action> read : reads) {
                commits.forEach(commit -> compare(commit, read, notAtomic));
            }
            boolean isVacuous = reads.isEmpty() || commits.stream().noneMatch(Operation::isOk);
            return Findings.of(Tally.anomalies(notAtomic), isVacuous ? "no read followed a commit" : null);
        }

        private static List<Operation<Action>> operations(History<Action> history, Class<? extends Action> type) {
            return history.operations().stream()
                    .filter(operation -> type.isInstance(operation.action()))
                    .toList();
        }

        // tag::checker[]
        private static void compare(Operation<Action> commit, Operation<Action> read, Tally notAtomic) {
            if (commit.isIndefinite()) {
                return; // the request timed out, so either outcome is correct
            }
            long txn = ((Commit) commit.action()).txn();
            boolean isListed = ((Read) read.action()).committed().contains(txn);
            if (isListed != commit.isOk()) {
                String problem = isListed ? " aborted, but a node committed it" : " committed, but not on every node";
                notAtomic.add(
                        Evidence.of(commit.completion(), read.completion()).ofValue(txn),
                        () -> "transaction " + txn + problem);
            }
        }
        // end::checker[]
    }
}
