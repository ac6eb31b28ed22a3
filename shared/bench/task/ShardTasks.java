package bench.task;

import static bench.task.Rule.allows;
import static bench.task.Rule.fails;
import static bench.task.Rule.notChecked;

import bench.checker.txn.ListAppendChecker;
import java.time.Duration;
import java.util.List;

/** The conditions and rules of stages 9a to 9c. */
public final class ShardTasks {
    public static final Conditions GROUPS_CONDITIONS =
            Conditions.stress(4, Duration.ofMinutes(9)).withCrashes();

    private static final Rule NO_FALSE_MOVE = fails(
            "The reply to `move_shard` is true. In particular, a move to a group without a majority is not confirmed.",
            "false move");

    private static final Rule MOVES_FINISH = fails(
            "After the faults, every shard is served and can move again, so an interrupted move must be finished or"
                + " undone. The judge then stops one group, and the shards that have moved to the others must still be"
                + " served.",
            "stranded shard");

    private static final Rule IMPOSSIBLE_MOVES = fails(
            "A request to move a shard that does not exist, or to a group that does not exist, leaves every shard in"
                    + " service.",
            "stranded shard");

    public static final List<Rule> GROUPS = List.of(
            fails(
                    "The history of each key is linearizable, and a request takes effect at most once, wherever a node"
                            + " retries it.",
                    "nonlinearizable"),
            fails(
                    "A group without a majority stops only its own keys. While nodes are down or cut off, a node that"
                            + " can reach a majority of a shard's group must serve that shard again within 40 seconds,"
                            + " whatever has happened to the other groups.",
                    "no failover"),
            RaftTasks.RECOVERY,
            fails("At the end, a client must be able to use every shard.", "stranded shard"),
            RaftTasks.NO_SERVICES,
            RaftTasks.REFUSALS,
            allows("A `get` may reply with error 20 in place of the empty string."),
            RaftTasks.ONE_WAY_FAILOVER,
            notChecked("That nodes which are left over join the last group."));

    public static final List<Rule> MOVES = Rule.extend(
            GROUPS,
            NO_FALSE_MOVE,
            fails(
                    "While a shard moves, the others keep serving, even if that move is stuck. Afterwards, a node must"
                            + " find a shard even if its former group is unreachable.",
                    "no failover"),
            fails("A node waits or retries while a shard moves, for half a second at least.", "out of service"),
            MOVES_FINISH,
            IMPOSSIBLE_MOVES,
            fails(
                    "Moved data leaves the old group. In a run without faults, ten seconds after `move_shard_ok`, no"
                            + " file on that group's nodes may contain a value from before the move. That includes the"
                            + " Raft log.",
                    "leftover data"),
            allows("A shard may be unavailable while it moves, and a move may fail while another is under way."),
            notChecked("Leftover data in files that do not hold values as plain text."));

    public static final List<Rule> TRANSACTIONS = List.of(
            new Rule(
                    Rule.Kind.FAILS,
                    "The history is _strictly serializable_: every transaction appears to take effect at one instant"
                            + " between its request and its reply, also while its shards move. The anomalies have the"
                            + " names in xref:../docs/consistency-models.adoc[Consistency models].",
                    isolationAnomalies()),
            fails(
                    "No key stays locked, whether by a deadlock or by a crash. While every group has a connected"
                        + " majority, every key must become usable again within 40 seconds, even if the node that ran"
                        + " a transaction stays down.",
                    "no failover",
                    "locked key"),
            fails(
                    "While a group has no majority, transactions on new keys of the other groups must still succeed,"
                            + " also across those groups, at any node whose own group has a majority.",
                    "no failover"),
            fails(
                    "In a run without faults, a transaction is not aborted unless another one uses its keys, or one of"
                            + " its shards moves.",
                    "needless abort"),
            fails(
                    "After the faults, a single client must be able to use every key, and to commit a transaction on"
                            + " all six shards.",
                    "locked key",
                    "needless abort"),
            NO_FALSE_MOVE,
            MOVES_FINISH,
            IMPOSSIBLE_MOVES,
            RaftTasks.RECOVERY,
            RaftTasks.NO_SERVICES,
            RaftTasks.REFUSALS,
            allows("A transaction may be aborted as soon as another one uses one of its keys."),
            RaftTasks.ONE_WAY_FAILOVER);

    private ShardTasks() {}

    /** The strongest model forbids every anomaly of a history. */
    private static List<String> isolationAnomalies() {
        var checker = new ListAppendChecker(List.of("strict-serializable"), 1, 1);
        return List.copyOf(checker.anomalies());
    }
}
