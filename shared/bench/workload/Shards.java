package bench.workload;

import bench.checker.linearizable.Exchange;
import bench.checker.linearizable.KvStore;
import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** How stage 9 divides the nodes into groups and the keys into shards. */
public final class Shards {
    public static final int COUNT = 6;

    private static final int GROUP_SIZE = 3;
    private static final long MAX_KEY = 999_999_999_999_999_999L;
    private static final Pattern KEY = Pattern.compile("0|[1-9][0-9]{0,17}");

    private Shards() {}

    /** Nodes that are left over join the last group. */
    static List<List<String>> groups(List<String> nodes) {
        int count = Math.max(1, nodes.size() / GROUP_SIZE);
        return IntStream.range(0, count)
                .mapToObj(group ->
                        nodes.subList(group * GROUP_SIZE, group == count - 1 ? nodes.size() : (group + 1) * GROUP_SIZE))
                .toList();
    }

    static int of(long key) {
        return (int) (key % COUNT);
    }

    /** Returns each shard's group at the start of a run. */
    static int[] initialOwners(Options options) {
        int groups = groups(options.nodeIds()).size();
        return IntStream.range(0, COUNT).map(shard -> shard % groups).toArray();
    }

    /**
     * Returns the keys that an action uses.
     *
     * @throws IllegalArgumentException if one of them is in no shard
     */
    public static List<Long> keysOf(Object action) {
        return switch (action) {
            case Exchange(KvStore.Command command, Object _) -> List.of(parse(command.key()));
            case Txn(List<MicroOp> steps) -> distinctKeys(steps);
            default -> List.of();
        };
    }

    private static List<Long> distinctKeys(List<MicroOp> steps) {
        var keys = new LinkedHashSet<Long>();
        for (MicroOp step : steps) {
            keys.add(numberOf(step.key()));
        }
        return List.copyOf(keys);
    }

    private static long numberOf(Object key) {
        return key instanceof Long number && number >= 0 && number <= MAX_KEY ? number : parse(key.toString());
    }

    private static long parse(String key) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    "The key " + key + " is in no shard. Use a non-negative integer, such as 7.");
        }
        return Long.parseLong(key);
    }

    static List<Integer> usedBy(Object action) {
        return switch (action) {
            case MoveShard move -> List.of(move.shard());
            case BeginMove move -> List.of(move.shard());
            default -> keysOf(action).stream().map(Shards::of).distinct().toList();
        };
    }
}
