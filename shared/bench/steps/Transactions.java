package bench.steps;

import bench.source.Starter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** How each transaction has really fared. A step is JSON, as a client sends it, and no two appends are equal. */
final class Transactions {
    static final String COMMIT = Starter.COMMIT.name();

    private final Map<String, Attempt> byId = new HashMap<>();
    private final Map<JsonNode, Set<Attempt>> byAppend = new HashMap<>();

    Attempt attempt(String id) {
        return byId.computeIfAbsent(id, Attempt::new);
    }

    /** A coordinator may try a client's transaction again under a new id. */
    List<Attempt> attemptsAt(JsonNode steps) {
        return steps.valueStream()
                .flatMap(step -> byAppend.getOrDefault(step, Set.of()).stream())
                .distinct()
                .toList();
    }

    private static boolean isAppend(JsonNode step) {
        return step.path(0).asString("").equals("append");
    }

    private static int shardOf(JsonNode step) {
        return ShardState.numberOf(step.path(1));
    }

    /** The commands with one transaction id. */
    final class Attempt {
        private final String id;
        private final Set<JsonNode> steps = new LinkedHashSet<>();
        private final Map<Integer, List<JsonNode>> appendsByShard = new HashMap<>();
        private final Set<Integer> yesVotes = new HashSet<>();
        private JsonNode committedAtOnce = MissingNode.getInstance();
        private String decision = "";
        private int decidedBy;

        private Attempt(String id) {
            this.id = id;
        }

        String id() {
            return id;
        }

        /** A command may carry only one shard's part of the steps. */
        void includes(JsonNode someSteps) {
            for (JsonNode step : someSteps) {
                boolean isNew = steps.add(step);
                if (isNew && isAppend(step)) {
                    appendsByShard
                            .computeIfAbsent(shardOf(step), _ -> new ArrayList<>())
                            .add(step);
                    byAppend.computeIfAbsent(step, _ -> new LinkedHashSet<>()).add(this);
                }
            }
        }

        void votedYes(int shard) {
            yesVotes.add(shard);
        }

        List<Integer> missingVotes() {
            return steps.stream()
                    .map(Transactions::shardOf)
                    .filter(shard -> !yesVotes.contains(shard))
                    .toList();
        }

        void decided(int shard, String outcome) {
            if (!isDecided()) {
                decision = outcome;
                decidedBy = shard;
            }
        }

        void committedAtOnce(JsonNode someSteps) {
            committedAtOnce = someSteps;
        }

        boolean isDecided() {
            return !decision.isEmpty();
        }

        /** Returns the first decision of any shard, or the empty string. */
        String decision() {
            return decision;
        }

        int decidedBy() {
            return decidedBy;
        }

        /** The shards that only read may be locked while the only one that writes commits at once. */
        boolean hasCommitted(JsonNode allSteps) {
            return decision.equals(COMMIT)
                    || allSteps.valueStream()
                            .allMatch(step -> committedAtOnce.valueStream().anyMatch(step::equals)
                                    || (!isAppend(step) && yesVotes.contains(shardOf(step))));
        }

        private List<JsonNode> appendsTo(int shard) {
            return appendsByShard.getOrDefault(shard, List.of());
        }

        boolean writesTo(int shard) {
            return !appendsTo(shard).isEmpty();
        }

        /** Two transactions that only read a key may share its lock. */
        boolean conflictsWith(Attempt other, int shard) {
            return appendsTo(shard).stream().anyMatch(other::usesKeyOf)
                    || other.appendsTo(shard).stream().anyMatch(this::usesKeyOf);
        }

        private boolean usesKeyOf(JsonNode other) {
            return steps.stream().anyMatch(step -> step.path(1).equals(other.path(1)));
        }

        /** Whether the shard has each of the appended elements so many times. It ignores those that were retried. */
        boolean isWrittenTo(ShardState shard, int times) {
            for (JsonNode append : appendsTo(shard.number())) {
                if (occurrences(append, shard) != times && byAppend.get(append).size() == 1) {
                    return false;
                }
            }
            return true;
        }

        private static int occurrences(JsonNode append, ShardState shard) {
            return shard.values().get(append.path(1)) instanceof JsonNode list
                    ? Collections.frequency(list.values(), append.path(2))
                    : 0;
        }
    }
}
