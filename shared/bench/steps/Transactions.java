package bench.steps;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** How each transaction has really fared. A step is JSON, as a client sends it, and no two appends are equal. */
final class Transactions {
    static final String COMMIT = "COMMIT";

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
                steps.add(step);
                if (isAppend(step)) {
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

        private Stream<JsonNode> appendsTo(int shard) {
            return steps.stream().filter(step -> isAppend(step) && shardOf(step) == shard);
        }

        boolean writesTo(int shard) {
            return appendsTo(shard).findAny().isPresent();
        }

        /** Two transactions that only read a key may share its lock. */
        boolean conflictsWith(Attempt other, int shard) {
            return appendsTo(shard).anyMatch(other::usesKeyOf)
                    || other.appendsTo(shard).anyMatch(this::usesKeyOf);
        }

        private boolean usesKeyOf(JsonNode other) {
            return steps.stream().anyMatch(step -> step.path(1).equals(other.path(1)));
        }

        /** Whether the shard has each of the appended elements so many times. It ignores those that were retried. */
        boolean isWrittenTo(ShardState shard, int times) {
            return appendsTo(shard.number())
                    .filter(append -> byAppend.get(append).size() == 1)
                    .allMatch(append -> occurrences(append, shard) == times);
        }

        private static long occurrences(JsonNode append, ShardState shard) {
            return shard.values().get(append.path(1)) instanceof JsonNode list
                    ? list.valueStream().filter(append.path(2)::equals).count()
                    : 0;
        }
    }
}
