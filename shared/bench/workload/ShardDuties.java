package bench.workload;

import bench.checker.txn.Txn;
import bench.history.Operation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.RpcError;

/**
 * Decides which operations a sharded store must serve while only some nodes are connected. It knows where a shard may
 * be from the moves in the history, and assumes nothing about who moves shards or coordinates transactions.
 */
record ShardDuties(Options options, List<String> connected, List<Operation<Object>> all) {
    /** A transaction may release its locks this long after its reply. */
    private static final Duration TIME_TO_UNLOCK = Duration.ofSeconds(1);

    List<Duty> of(Operation<Object> operation, String node) {
        List<List<String>> groups = Shards.groups(options.nodeIds());
        List<Integer> shards = Shards.usedBy(operation.action());
        List<Long> keys = Shards.keysOf(operation.action());
        boolean isTransaction = operation.action() instanceof Txn;
        if (operation.completion().isError(RpcError.TXN_CONFLICT)
                && competitorsOf(operation).findAny().isPresent()) {
            return List.of();
        }
        if (groups.stream().allMatch(this::hasMajority)) {
            return isTransaction ? duties("key ", keys) : duties("shard ", shards);
        }

        // A move may depend on an unreachable group, and so may the holder of a lock or the node's own coordinator.
        boolean hasOwnGroup = groups.stream().anyMatch(group -> group.contains(node) && hasMajority(group));
        if (isTransaction && (!hasOwnGroup || wasAnyKeyUsed(keys, operation))) {
            return List.of();
        }
        boolean areShardsAtHand = shards.stream()
                .map(shard -> possibleOwners(shard, operation))
                .allMatch(owners -> owners.size() == 1 && hasMajority(groups.get(owners.getFirst())));
        if (!areShardsAtHand) {
            return List.of();
        }
        return shards.size() == 1 ? duties("shard ", shards) : List.of(acrossShards(shards, operation));
    }

    /** This is a duty of its own, so that the transactions within one shard cannot vouch for it. */
    private Duty acrossShards(List<Integer> shards, Operation<Object> operation) {
        String owners = shards.stream()
                .map(shard -> "group " + possibleOwners(shard, operation).getFirst())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
        return new Duty(Optional.of("transactions across shards of " + owners), false);
    }

    private static List<Duty> duties(String kind, List<? extends Number> numbers) {
        return numbers.stream()
                .map(number -> new Duty(Optional.of(kind + number), false))
                .toList();
    }

    private boolean hasMajority(List<String> group) {
        return CalmPeriods.hasMajority(connected, group);
    }

    /** A successful move cancels the moves that were over when it began. An indefinite one is never over. */
    private List<Integer> possibleOwners(int shard, Operation<Object> operation) {
        List<Operation<Object>> moves = begunBeforeEndOf(operation)
                .filter(other -> !other.isFailed() && other.action() instanceof MoveShard move && move.shard() == shard)
                .toList();
        OptionalLong lastStart = moves.stream()
                .filter(move -> move.endNanos() < operation.startNanos())
                .mapToLong(Operation::startNanos)
                .max();
        Stream<Integer> targets = moves.stream()
                .filter(move -> move.endNanos() >= lastStart.orElse(0))
                .map(move -> ((MoveShard) move.action()).group());
        Stream<Integer> initial =
                lastStart.isPresent() ? Stream.empty() : Stream.of(Shards.initialOwners(options)[shard]);
        return Stream.concat(initial, targets).distinct().toList();
    }

    /** Returns the operations on its keys, and the moves of its shards, that overlapped with it or came just before. */
    Stream<Operation<Object>> competitorsOf(Operation<Object> operation) {
        long sinceNanos = operation.startNanos() - TIME_TO_UNLOCK.toNanos();
        List<Integer> shards = Shards.usedBy(operation.action());
        List<Long> keys = Shards.keysOf(operation.action());
        return begunBeforeEndOf(operation)
                .filter(other ->
                        other.completion() == null || other.completion().timeNanos() >= sinceNanos)
                .filter(other -> connected.contains(nodeOf(other)))
                .filter(other -> other.action() instanceof AdminAction
                        ? !Collections.disjoint(shards, Shards.usedBy(other.action()))
                        : usesAnyOf(keys, other));
    }

    private String nodeOf(Operation<Object> operation) {
        return options.nodeIds().get(operation.process() % options.concurrency() % options.nodeCount());
    }

    private Stream<Operation<Object>> begunBeforeEndOf(Operation<Object> operation) {
        return all.stream()
                .takeWhile(other ->
                        other.invocation().index() < operation.completion().index())
                .filter(other -> other != operation);
    }

    /** Looks at the latest operations first, because the workload retires old keys. */
    private boolean wasAnyKeyUsed(List<Long> keys, Operation<Object> operation) {
        return begunBeforeEndOf(operation).toList().reversed().stream().anyMatch(other -> usesAnyOf(keys, other));
    }

    private static boolean usesAnyOf(List<Long> keys, Operation<Object> operation) {
        return !Collections.disjoint(keys, Shards.keysOf(operation.action()));
    }
}
