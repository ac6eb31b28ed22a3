package bench.run;

import bench.task.BroadcastTasks;
import bench.task.CounterTasks;
import bench.task.IntroductoryTasks;
import bench.task.LogTasks;
import bench.task.RaftTasks;
import bench.task.ShardTasks;
import bench.task.TransactionTasks;
import java.util.List;
import sim.fault.Fault;

/**
 * Declares each simulated stage: its official runs, its task, its faults and the further runs of a check.
 *
 * <p>To add a stage, declare it in {@link #declare} with a {@link StageBuilder}. Its conditions and rules go in
 * {@code bench.task}. Make it either {@code tuned} or {@code stressedBy}, which gives it the runs that reach its
 * conditions. The verbs recognise its id in a file name such as {@code 3c-mine.java}. {@code ./jbang test} then fails
 * until each of these agrees with it:
 *
 * <ul>
 *   <li>The solution, {@code challenges/ID.java}, and its alias in {@code jbang-catalog.json}, with
 *       {@code "optional": true} for an optional stage. The workshop copies the solution's other {@code //SOURCES} to
 *       {@code given/}.
 *   <li>An exercise in {@code challenges/exercises/exercises.toml}, and its entry in {@code solutions/completions.toml}.
 *   <li>The chapter, {@code challenges/ID.adoc}, and its place in {@code docs/site/Course.java}.
 *   <li>If the stage has an excuse, its row in {@code docs/networks-and-faults.adoc}.
 * </ul>
 */
final class Stages {
    private static final String BROADCAST_25 = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100";
    private static final String TXN =
            "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total";

    /** The partitions last long enough to require a leader of the majority while they do. */
    private static final String ELECTION =
            "-w election --node-count 5 --time-limit 60 --rate 10 --nemesis partition --nemesis-interval 20";

    private static final String LIN_KV =
            "-w lin-kv --node-count 3 --concurrency 2n --time-limit 20 --rate 100 --nemesis partition"
                    + " --nemesis-interval 3";

    private static final String THREE_GROUPS =
            " --node-count 9 --concurrency 2n --time-limit 20 --rate 50 --nemesis partition --nemesis-interval 3";

    private static final String PARTITIONS = " --nemesis partition";

    private static final String LONG_BROADCAST_25 = "--rate 10 --time-limit 60 --nemesis=partition";
    private static final String LONG_LOG = "--rate 100 --time-limit 60 --max-writes-per-key 200";
    private static final String LONG_TXN = "--rate 200 --time-limit 50 --nemesis-interval 25 --max-writes-per-key 8";

    private Stages() {}

    /** Returns the stages in the order of the course. */
    static List<Stage> declare() {
        return List.of(
                new StageBuilder("1", "Echo")
                        .run("-w echo --node-count 1 --time-limit 10")
                        .task(IntroductoryTasks.ECHO_CONDITIONS, IntroductoryTasks.ECHO)
                        .excusedBy(Excuse.ALWAYS_REPLIES)
                        .tuned(20, RunBudget.ONE_NODE, List.of(), "--time-limit 600")
                        .build(),
                new StageBuilder("2", "Unique IDs")
                        .run("-w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total"
                                + PARTITIONS)
                        .task(IntroductoryTasks.UNIQUE_IDS_CONDITIONS, IntroductoryTasks.UNIQUE_IDS)
                        .tuned(3, RunBudget.IDS, Race.IDS, "--time-limit 165")
                        .build(),
                new StageBuilder("3a", "Broadcast: one node")
                        .run("-w broadcast --node-count 1 --time-limit 20 --rate 10")
                        .task(BroadcastTasks.ONE_NODE_CONDITIONS, BroadcastTasks.ONE_NODE)
                        .excusedBy(Excuse.SINGLE_NODE)
                        .tuned(20, RunBudget.ONE_NODE, List.of(), "--time-limit 120")
                        .build(),
                new StageBuilder("3b", "Broadcast: many nodes")
                        .run("-w broadcast --node-count 5 --time-limit 20 --rate 10")
                        .task(BroadcastTasks.MANY_NODES_CONDITIONS, BroadcastTasks.MANY_NODES)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION)
                        .tuned(20, RunBudget.BROADCAST, Race.BROADCAST, "--time-limit 120")
                        .build(),
                new StageBuilder("3c", "Broadcast: partitions")
                        .run("-w broadcast --node-count 5 --time-limit 20 --rate 10" + PARTITIONS)
                        .task(BroadcastTasks.PARTITIONS_CONDITIONS, BroadcastTasks.PARTITIONS)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION)
                        .tuned(20, RunBudget.BROADCAST, Race.BROADCAST, "--time-limit 120 --nemesis-interval 40")
                        .build(),
                new StageBuilder("3d", "Broadcast: fast, few messages")
                        .run(BROADCAST_25, new Limits(30d, 400d, 600d))
                        .run(BROADCAST_25 + PARTITIONS)
                        .task(BroadcastTasks.LARGE_CLUSTER_CONDITIONS, BroadcastTasks.FAST)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION)
                        .tuned(5, RunBudget.LARGE_BROADCAST, Race.LARGE_BROADCAST, LONG_BROADCAST_25)
                        .build(),
                new StageBuilder("3e", "Broadcast: fewer messages")
                        .run(BROADCAST_25, new Limits(20d, 1000d, 2000d))
                        .run(BROADCAST_25 + PARTITIONS)
                        .task(BroadcastTasks.LARGE_CLUSTER_CONDITIONS, BroadcastTasks.FRUGAL)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION)
                        .tuned(5, RunBudget.LARGE_BROADCAST, Race.LARGE_BROADCAST, LONG_BROADCAST_25)
                        .build(),
                new StageBuilder("4", "Grow-only counter")
                        .run("-w g-counter --node-count 3 --time-limit 20 --rate 100" + PARTITIONS)
                        .task(CounterTasks.COUNTER_CONDITIONS, CounterTasks.COUNTER)
                        .excusedBy(Excuse.OPTIONAL_STORE)
                        .tuned(20, RunBudget.COUNTER, Race.COUNTER, "--time-limit 80")
                        .build(),
                new StageBuilder("5a", "Log: one node")
                        .run("-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000")
                        .task(LogTasks.ONE_NODE_CONDITIONS, LogTasks.LOG)
                        .excusedBy(Excuse.SINGLE_NODE)
                        .tuned(3, RunBudget.LOG, Race.LOG, LONG_LOG)
                        .build(),
                new StageBuilder("5b", "Log: many nodes")
                        .run("-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000")
                        .task(LogTasks.TWO_NODES_CONDITIONS, LogTasks.LOG)
                        .excusedBy(Excuse.OPTIONAL_STORE)
                        .tuned(3, RunBudget.LOG, Race.LOG, LONG_LOG)
                        .build(),
                new StageBuilder("5c", "Log: few messages")
                        .run("-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000")
                        .task(LogTasks.TWO_NODES_CONDITIONS, LogTasks.LOG)
                        .excusedBy(Excuse.OPTIONAL_STORE)
                        .tuned(3, RunBudget.LOG, Race.LOG, LONG_LOG)
                        .build(),
                new StageBuilder("6a", "Transactions: one node")
                        .run(TXN + " --node-count 1 --consistency-models read-uncommitted")
                        .task(TransactionTasks.ONE_NODE_CONDITIONS, TransactionTasks.ONE_NODE)
                        .excusedBy(Excuse.SINGLE_NODE)
                        .tuned(3, RunBudget.TRANSACTIONS, Race.TRANSACTIONS, LONG_TXN)
                        .build(),
                new StageBuilder("6b", "Transactions: read uncommitted")
                        .run(TXN + " --node-count 2 --consistency-models read-uncommitted")
                        .run(TXN + " --node-count 2 --consistency-models read-uncommitted" + PARTITIONS)
                        .task(TransactionTasks.TWO_NODES_CONDITIONS, TransactionTasks.READ_UNCOMMITTED)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION)
                        .tuned(3, RunBudget.TRANSACTIONS, Race.REPLICATION, LONG_TXN + " --nemesis=partition")
                        .build(),
                new StageBuilder("6c", "Transactions: read committed")
                        .run(TXN + " --node-count 2 --consistency-models read-committed" + PARTITIONS)
                        .task(TransactionTasks.TWO_NODES_CONDITIONS, TransactionTasks.READ_COMMITTED)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION)
                        .tuned(3, RunBudget.TRANSACTIONS, Race.REPLICATION, LONG_TXN)
                        .build(),
                new StageBuilder("8a", "Raft: leader election")
                        .run(ELECTION)
                        .task(RaftTasks.ELECTION_CONDITIONS, RaftTasks.ELECTION, "8a")
                        .excusedBy(Excuse.NO_DISK)
                        .optional()
                        .stressedBy(new RaftRuns())
                        .build(),
                new StageBuilder("8b", "Raft: a replicated log")
                        .run(LIN_KV)
                        .task(RaftTasks.LOG_CONDITIONS, RaftTasks.LOG, "8a", "8b")
                        .excusedBy(Excuse.NO_DISK)
                        .optional()
                        .stressedBy(new RaftRuns())
                        .build(),
                new StageBuilder("8c", "Raft: persistence")
                        .run(LIN_KV)
                        .task(RaftTasks.PERSISTENCE_CONDITIONS, RaftTasks.PERSISTENCE, "8a", "8b", "8c")
                        .alsoSurviving(Fault.POWER_LOSS)
                        .optional()
                        .stressedBy(new RaftRuns())
                        .build(),
                new StageBuilder("8d", "Raft: snapshots")
                        .run(LIN_KV + " --disk-quota 64")
                        .task(RaftTasks.SNAPSHOTS_CONDITIONS, RaftTasks.SNAPSHOTS, "8a", "8b", "8c", "8d")
                        .alsoSurviving(Fault.POWER_LOSS)
                        .optional()
                        .stressedBy(new RaftRuns())
                        .build(),
                new StageBuilder("8e", "Raft: membership changes")
                        .run(LIN_KV.replace("lin-kv", "lin-kv-members") + " --disk-quota 64")
                        .task(RaftTasks.SNAPSHOTS_CONDITIONS, RaftTasks.MEMBERSHIP, "8a", "8b", "8c", "8d", "8e")
                        .alsoSurviving(Fault.POWER_LOSS)
                        .optional()
                        .stressedBy(new RaftRuns())
                        .build(),
                new StageBuilder("9a", "Shards: several Raft groups")
                        .run("-w kv-sharded" + THREE_GROUPS)
                        .task(ShardTasks.GROUPS_CONDITIONS, ShardTasks.GROUPS, "8a", "8b", "8c", "8d", "9a")
                        .alsoSurviving(Fault.POWER_LOSS)
                        .optional()
                        .stressedBy(new ShardRuns())
                        .build(),
                new StageBuilder("9b", "Shards: moving a shard")
                        .run("-w kv-moving" + THREE_GROUPS)
                        .task(ShardTasks.GROUPS_CONDITIONS, ShardTasks.MOVES, "8a", "8b", "8c", "8d", "9a", "9b")
                        .alsoSurviving(Fault.POWER_LOSS)
                        .optional()
                        .stressedBy(new ShardRuns())
                        .build(),
                new StageBuilder("9c", "Shards: two-phase commit")
                        .run("-w txn-sharded" + THREE_GROUPS)
                        .task(
                                ShardTasks.GROUPS_CONDITIONS,
                                ShardTasks.TRANSACTIONS,
                                "8a",
                                "8b",
                                "8c",
                                "8d",
                                "9a",
                                "9b",
                                "9c")
                        .alsoSurviving(Fault.POWER_LOSS)
                        .optional()
                        .stressedBy(new ShardRuns())
                        .build());
    }
}
