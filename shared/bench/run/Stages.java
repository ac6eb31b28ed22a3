package bench.run;

import bench.task.BroadcastTasks;
import bench.task.Conditions;
import bench.task.CounterTasks;
import bench.task.IntroductoryTasks;
import bench.task.LogTasks;
import bench.task.RaftTasks;
import bench.task.Rule;
import bench.task.ShardTasks;
import bench.task.Task;
import bench.task.TransactionTasks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sim.fault.Fault;

/**
 * Declares each simulated stage: its official runs, its conditions, its rules and its step rules.
 *
 * <p>To add a stage, declare it in {@link #declare}, with conditions and rules from {@code bench.task}. Refine it with
 * {@link Stage#optional}, {@link Stage#stressed}, {@link Stage#stressedBy}, {@link Stage#excusedBy} or {@link
 * Stage#alsoSurviving}. The verbs recognise its id in a file name such as {@code 3c-mine.java}. {@code ./jbang test}
 * then fails until each of these agrees with it:
 *
 * <ul>
 *   <li>The solution, {@code challenges/ID.java}, and its alias in {@code jbang-catalog.json}, with
 *       {@code "optional": true} for an optional stage. The workshop copies the solution's other {@code //SOURCES} to
 *       {@code given/}.
 *   <li>An exercise in {@code challenges/exercises/exercises.toml}, and its entry in {@code solutions/completions.toml}.
 *   <li>The chapter, {@code challenges/ID.adoc}, and its place in {@code docs/site/Course.java}.
 *   <li>Unless it is stressed, its line in {@code bench.plan.RunKinds}, which gives it the runs that reach its conditions.
 *   <li>If the stage has an excuse, its row in {@code docs/networks-and-faults.adoc}.
 * </ul>
 */
public final class Stages {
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

    private Stages() {}

    /** Returns the stages in the order of the course. */
    static List<StageDefinition> declare() {
        return List.of(
                stage(
                                "1",
                                "Echo",
                                IntroductoryTasks.ECHO_CONDITIONS,
                                IntroductoryTasks.ECHO,
                                "-w echo --node-count 1 --time-limit 10")
                        .excusedBy(Excuse.ALWAYS_REPLIES),
                stage(
                        "2",
                        "Unique IDs",
                        IntroductoryTasks.UNIQUE_IDS_CONDITIONS,
                        IntroductoryTasks.UNIQUE_IDS,
                        "-w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total" + PARTITIONS),
                stage(
                                "3a",
                                "Broadcast: one node",
                                BroadcastTasks.ONE_NODE_CONDITIONS,
                                BroadcastTasks.ONE_NODE,
                                "-w broadcast --node-count 1 --time-limit 20 --rate 10")
                        .excusedBy(Excuse.SINGLE_NODE),
                stage(
                                "3b",
                                "Broadcast: many nodes",
                                BroadcastTasks.MANY_NODES_CONDITIONS,
                                BroadcastTasks.MANY_NODES,
                                "-w broadcast --node-count 5 --time-limit 20 --rate 10")
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage(
                                "3c",
                                "Broadcast: partitions",
                                BroadcastTasks.PARTITIONS_CONDITIONS,
                                BroadcastTasks.PARTITIONS,
                                "-w broadcast --node-count 5 --time-limit 20 --rate 10" + PARTITIONS)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage(
                                "3d",
                                "Broadcast: fast, few messages",
                                BroadcastTasks.LARGE_CLUSTER_CONDITIONS,
                                BroadcastTasks.FAST,
                                broadcastWithin(new Limits(30d, 400d, 600d)))
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage(
                                "3e",
                                "Broadcast: fewer messages",
                                BroadcastTasks.LARGE_CLUSTER_CONDITIONS,
                                BroadcastTasks.FRUGAL,
                                broadcastWithin(new Limits(20d, 1000d, 2000d)))
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage(
                                "4",
                                "Grow-only counter",
                                CounterTasks.COUNTER_CONDITIONS,
                                CounterTasks.COUNTER,
                                "-w g-counter --node-count 3 --time-limit 20 --rate 100" + PARTITIONS)
                        .excusedBy(Excuse.COLD_CACHE),
                stage(
                                "5a",
                                "Log: one node",
                                LogTasks.ONE_NODE_CONDITIONS,
                                LogTasks.LOG,
                                "-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000")
                        .excusedBy(Excuse.SINGLE_NODE),
                stage(
                                "5b",
                                "Log: many nodes",
                                LogTasks.TWO_NODES_CONDITIONS,
                                LogTasks.LOG,
                                "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000")
                        .excusedBy(Excuse.SINGLE_OWNER),
                stage(
                                "5c",
                                "Log: few messages",
                                LogTasks.TWO_NODES_CONDITIONS,
                                LogTasks.LOG,
                                "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000")
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage(
                                "6a",
                                "Transactions: one node",
                                TransactionTasks.ONE_NODE_CONDITIONS,
                                TransactionTasks.ONE_NODE,
                                TXN + " --node-count 1 --consistency-models read-uncommitted")
                        .excusedBy(Excuse.SINGLE_NODE),
                stage(
                                "6b",
                                "Transactions: read uncommitted",
                                TransactionTasks.TWO_NODES_CONDITIONS,
                                TransactionTasks.READ_UNCOMMITTED,
                                TXN + " --node-count 2 --consistency-models read-uncommitted",
                                TXN + " --node-count 2 --consistency-models read-uncommitted" + PARTITIONS)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage(
                                "6c",
                                "Transactions: read committed",
                                TransactionTasks.TWO_NODES_CONDITIONS,
                                TransactionTasks.READ_COMMITTED,
                                TXN + " --node-count 2 --consistency-models read-committed" + PARTITIONS)
                        .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
                stage("8a", "Raft: leader election", RaftTasks.ELECTION_CONDITIONS, RaftTasks.ELECTION, ELECTION)
                        .refined(stage ->
                                stage.excusedBy(Excuse.NO_DISK).optional().stressed())
                        .withStepRulesOf("8a"),
                stage("8b", "Raft: a replicated log", RaftTasks.LOG_CONDITIONS, RaftTasks.LOG, LIN_KV)
                        .refined(stage ->
                                stage.excusedBy(Excuse.NO_DISK).optional().stressed())
                        .withStepRulesOf("8a", "8b"),
                stage("8c", "Raft: persistence", RaftTasks.PERSISTENCE_CONDITIONS, RaftTasks.PERSISTENCE, LIN_KV)
                        .refined(stage ->
                                stage.alsoSurviving(Fault.POWER_LOSS).optional().stressed())
                        .withStepRulesOf("8a", "8b", "8c"),
                stage(
                                "8d",
                                "Raft: snapshots",
                                RaftTasks.SNAPSHOTS_CONDITIONS,
                                RaftTasks.SNAPSHOTS,
                                LIN_KV + " --disk-quota 64")
                        .refined(stage ->
                                stage.alsoSurviving(Fault.POWER_LOSS).optional().stressed())
                        .withStepRulesOf("8a", "8b", "8c", "8d"),
                stage(
                                "8e",
                                "Raft: membership changes",
                                RaftTasks.SNAPSHOTS_CONDITIONS,
                                RaftTasks.MEMBERSHIP,
                                LIN_KV.replace("lin-kv", "lin-kv-members") + " --disk-quota 64")
                        .refined(stage ->
                                stage.alsoSurviving(Fault.POWER_LOSS).optional().stressed())
                        .withStepRulesOf("8a", "8b", "8c", "8d", "8e"),
                stage(
                                "9a",
                                "Shards: several Raft groups",
                                ShardTasks.GROUPS_CONDITIONS,
                                ShardTasks.GROUPS,
                                "-w kv-sharded" + THREE_GROUPS)
                        .refined(stage ->
                                stage.alsoSurviving(Fault.POWER_LOSS).optional().stressedBy(new ShardRuns()))
                        .withStepRulesOf("8a", "8b", "8c", "8d", "9a"),
                stage(
                                "9b",
                                "Shards: moving a shard",
                                ShardTasks.GROUPS_CONDITIONS,
                                ShardTasks.MOVES,
                                "-w kv-moving" + THREE_GROUPS)
                        .refined(stage ->
                                stage.alsoSurviving(Fault.POWER_LOSS).optional().stressedBy(new ShardRuns()))
                        .withStepRulesOf("8a", "8b", "8c", "8d", "9a", "9b"),
                stage(
                                "9c",
                                "Shards: two-phase commit",
                                ShardTasks.GROUPS_CONDITIONS,
                                ShardTasks.TRANSACTIONS,
                                "-w txn-sharded" + THREE_GROUPS)
                        .refined(stage ->
                                stage.alsoSurviving(Fault.POWER_LOSS).optional().stressedBy(new ShardRuns()))
                        .withStepRulesOf("8a", "8b", "8c", "8d", "9a", "9b", "9c"));
    }

    private static StageDefinition stage(
            String id, String title, Conditions conditions, List<Rule> rules, String... commands) {
        List<Stage.Official> runs = Stream.of(commands)
                .map(command -> new Stage.Official(command, Limits.NONE))
                .toList();
        return stage(id, title, conditions, rules, runs);
    }

    private static StageDefinition stage(
            String id, String title, Conditions conditions, List<Rule> rules, List<Stage.Official> runs) {
        return StageDefinition.of(new Stage(id, title, runs), conditions, rules);
    }

    private static List<Stage.Official> broadcastWithin(Limits limits) {
        return List.of(
                new Stage.Official(BROADCAST_25, limits), new Stage.Official(BROADCAST_25 + PARTITIONS, Limits.NONE));
    }

    /** Returns nothing for the broker, and for a stage that a user has made. */
    public static Optional<StageDefinition> find(String id) {
        return Stage.DEFINITIONS.stream()
                .filter(definition -> definition.stage().id().equals(id))
                .findFirst();
    }

    /** @throws java.util.NoSuchElementException if there is no such simulated stage */
    public static Task task(String id) {
        return find(id).orElseThrow().task();
    }
}
