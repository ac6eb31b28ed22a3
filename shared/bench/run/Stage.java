package bench.run;

import bench.task.Task;
import bench.task.TaskWorkload;
import bench.workload.Workload;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import sim.fault.Fault;

/**
 * A stage of the course and its official runs.
 *
 * <p>To add a stage, declare it in {@link #ALL}, and refine it with {@link #optional}, {@link #stressed},
 * {@link #stressedBy}, {@link #excusedBy} or {@link #alsoSurviving}. The verbs read that list, and recognise the id in a
 * file name such as {@code 3c-mine.java}. {@code ./jbang test} then fails until each of these agrees with it:
 *
 * <ul>
 *   <li>The solution, {@code challenges/ID.java}, and its alias in {@code jbang-catalog.json}, with
 *       {@code "optional": true} for an optional stage. The workshop copies the solution's other {@code //SOURCES} to
 *       {@code given/}.
 *   <li>An exercise in {@code challenges/exercises/exercises.toml}, and its entry in {@code solutions/completions.toml}.
 *   <li>Its rules, in {@code bench.task.Task}.
 *   <li>The chapter, {@code challenges/ID.adoc}, and its place in {@code docs/site/Course.java}.
 *   <li>If the stage has an excuse, its row in {@code docs/networks-and-faults.adoc}.
 * </ul>
 *
 * @param id as in {@code challenges/3c.java}
 * @param runs every one of them has to pass
 * @param excuse why its solution need not survive some of the standard faults
 * @param extraFaults faults that its solution must survive in addition to the standard ones
 * @param isOptional whether {@code check} runs it only when it is named
 * @param stressRuns is present if a plain {@code check} of it makes stress runs, after which its nodes must recover
 */
public record Stage(
        String id,
        String title,
        List<Official> runs,
        Optional<Excuse> excuse,
        Set<Fault> extraFaults,
        boolean isOptional,
        Optional<StageRuns> stressRuns) {
    /**
     * A run as the course asks for it.
     *
     * @param arguments Maelstrom's command line, without the program
     */
    public record Official(String arguments, Limits limits) {
        /**
         * This run with more arguments, which win over its own. Where they make it another one, the limits are not asked.
         *
         * @throws IllegalArgumentException where one of them is none of Maelstrom's
         */
        public Trial with(List<String> more) {
            var trial = Arguments.trial(arguments, more);
            boolean isOfficial = more.isEmpty() || trial.options().equals(Arguments.parse(arguments, List.of()));
            return isOfficial ? trial.with(limits) : trial;
        }
    }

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

    /** Every simulated stage, in the order of the course. This is the only place that declares one. */
    public static final List<Stage> ALL = List.of(
            stage("1", "Echo", "-w echo --node-count 1 --time-limit 10").excusedBy(Excuse.ALWAYS_REPLIES),
            stage(
                    "2",
                    "Unique IDs",
                    "-w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis"
                            + " partition"),
            stage("3a", "Broadcast: one node", "-w broadcast --node-count 1 --time-limit 20 --rate 10")
                    .excusedBy(Excuse.SINGLE_NODE),
            stage("3b", "Broadcast: many nodes", "-w broadcast --node-count 5 --time-limit 20 --rate 10")
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            stage(
                            "3c",
                            "Broadcast: partitions",
                            "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition")
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            new Stage(
                            "3d",
                            "Broadcast: fast, few messages",
                            List.of(
                                    new Official(BROADCAST_25, new Limits(30d, 400d, 600d)),
                                    new Official(BROADCAST_25 + " --nemesis partition", Limits.NONE)))
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            new Stage(
                            "3e",
                            "Broadcast: fewer messages",
                            List.of(
                                    new Official(BROADCAST_25, new Limits(20d, 1000d, 2000d)),
                                    new Official(BROADCAST_25 + " --nemesis partition", Limits.NONE)))
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            stage(
                            "4",
                            "Grow-only counter",
                            "-w g-counter --node-count 3 --time-limit 20 --rate 100 --nemesis partition")
                    .excusedBy(Excuse.COLD_CACHE),
            stage("5a", "Log: one node", "-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000")
                    .excusedBy(Excuse.SINGLE_NODE),
            stage("5b", "Log: many nodes", "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000")
                    .excusedBy(Excuse.SINGLE_OWNER),
            stage("5c", "Log: few messages", "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000")
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            stage("6a", "Transactions: one node", TXN + " --node-count 1 --consistency-models read-uncommitted")
                    .excusedBy(Excuse.SINGLE_NODE),
            stage(
                            "6b",
                            "Transactions: read uncommitted",
                            TXN + " --node-count 2 --consistency-models read-uncommitted",
                            TXN + " --node-count 2 --consistency-models read-uncommitted --nemesis partition")
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            stage(
                            "6c",
                            "Transactions: read committed",
                            TXN + " --node-count 2 --consistency-models read-committed --nemesis partition")
                    .excusedBy(Excuse.ASYNCHRONOUS_REPLICATION),
            stage("8a", "Raft: leader election", ELECTION)
                    .excusedBy(Excuse.NO_DISK)
                    .optional()
                    .stressed(),
            stage("8b", "Raft: a replicated log", LIN_KV)
                    .excusedBy(Excuse.NO_DISK)
                    .optional()
                    .stressed(),
            stage("8c", "Raft: persistence", LIN_KV)
                    .alsoSurviving(Fault.POWER_LOSS)
                    .optional()
                    .stressed(),
            stage("8d", "Raft: snapshots", LIN_KV + " --disk-quota 64")
                    .alsoSurviving(Fault.POWER_LOSS)
                    .optional()
                    .stressed(),
            stage("8e", "Raft: membership changes", LIN_KV.replace("lin-kv", "lin-kv-members") + " --disk-quota 64")
                    .alsoSurviving(Fault.POWER_LOSS)
                    .optional()
                    .stressed(),
            stage("9a", "Shards: several Raft groups", "-w kv-sharded" + THREE_GROUPS)
                    .alsoSurviving(Fault.POWER_LOSS)
                    .optional()
                    .stressedBy(new ShardRuns()),
            stage("9b", "Shards: moving a shard", "-w kv-moving" + THREE_GROUPS)
                    .alsoSurviving(Fault.POWER_LOSS)
                    .optional()
                    .stressedBy(new ShardRuns()),
            stage("9c", "Shards: two-phase commit", "-w txn-sharded" + THREE_GROUPS)
                    .alsoSurviving(Fault.POWER_LOSS)
                    .optional()
                    .stressedBy(new ShardRuns()));

    /** The stages that a plain {@code check} runs. */
    public static final List<Stage> DEFAULT =
            ALL.stream().filter(stage -> !stage.isOptional).toList();

    /** Creates a stage that a plain {@code check} runs, and whose solution must survive the standard faults. */
    public Stage(String id, String title, List<Official> runs) {
        this(id, title, runs, Optional.empty(), Set.of(), false, Optional.empty());
    }

    private static Stage stage(String id, String title, String... arguments) {
        return new Stage(
                id,
                title,
                List.of(arguments).stream()
                        .map(run -> new Official(run, Limits.NONE))
                        .toList());
    }

    /** Returns this stage, whose solution need not survive the faults of {@code reason}. */
    public Stage excusedBy(Excuse reason) {
        return new Stage(id, title, runs, Optional.of(reason), extraFaults, isOptional, stressRuns);
    }

    /** Returns this stage, whose solution must survive {@code faults} too. */
    public Stage alsoSurviving(Fault... faults) {
        return new Stage(id, title, runs, excuse, Set.of(faults), isOptional, stressRuns);
    }

    /** Returns this stage, which a plain {@code check} leaves out. */
    public Stage optional() {
        return new Stage(id, title, runs, excuse, extraFaults, true, stressRuns);
    }

    /** Returns this stage, which a plain {@code check} judges with the stress runs of stage 8. */
    public Stage stressed() {
        return stressedBy(new RaftRuns());
    }

    /** Returns this stage, which a plain {@code check} judges with these stress runs. */
    public Stage stressedBy(StageRuns series) {
        return new Stage(id, title, runs, excuse, extraFaults, isOptional, Optional.of(series));
    }

    public boolean isStressed() {
        return stressRuns.isPresent();
    }

    /** Returns the faults that a solution must survive, which are those that {@code --faults all} injects. */
    public Set<Fault> chapter() {
        Set<Fault> faults = EnumSet.copyOf(Fault.STANDARD);
        excuse.ifPresent(reason -> faults.removeAll(reason.faults()));
        faults.addAll(extraFaults);
        return faults;
    }

    /** What its clients do, by Maelstrom's name for it. */
    String workload() {
        return runs.getFirst().with(List.of()).options().workload();
    }

    /**
     * Returns the workload of a stage's official runs. A run of it is judged by the rules of the stage's task.
     *
     * @throws IllegalArgumentException if there is no such stage
     */
    public static Workload<?> workloadOf(String id) {
        return posed(id, false);
    }

    /** As {@link #workloadOf}, but a run ends with the audit that reads everything back. */
    public static Workload<?> auditedWorkloadOf(String id) {
        return posed(id, true);
    }

    private static Workload<?> posed(String id, boolean audits) {
        Stage stage = find(id).orElseThrow(() ->
                new IllegalArgumentException("there is no simulated stage \"" + id + "\"; name one such as 3c"));
        return new TaskWorkload<>(
                stage.runs.getFirst().with(List.of()).workload(), Task.of(id).orElseThrow(), audits);
    }

    /** Returns the lettered stages of a number, such as 8a to 8e for 8. */
    public static List<Stage> partsOf(String number) {
        return ALL.stream()
                .filter(stage -> stage.id.matches(Pattern.quote(number) + "[a-z]"))
                .toList();
    }

    public static Optional<Stage> find(String id) {
        return ALL.stream().filter(stage -> stage.id.equals(id)).findFirst();
    }
}
