package warmup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import node.Json;
import node.Node;
import node.Notice;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * Does once what most nodes do, so that the JVM can record the classes and call sites that it takes. {@code node.sh}
 * connects its output to its input, so it is its own client and peer.
 *
 * <p>It is compiled against the kernel of the user's node, which may be an old copy, so it uses only the oldest API.
 */
final class WarmUpNode extends Node {
    private static final Duration TICK = Duration.ofMillis(1);
    private static final Duration TIME_LIMIT = Duration.ofMinutes(1);

    record Entry(String key, long offset, int term, boolean committed, Optional<Long> previous) {}

    record Add(JsonNode value, long delta) implements Request<AddOk> {}

    record AddOk() {}

    record Gossip(List<JsonNode> values, Set<Integer> ids, Map<String, List<String>> topology)
            implements Request<GossipOk> {}

    record GossipOk(Set<JsonNode> values, Map<String, Long> offsets, List<List<Long>> pairs) {}

    record Append(List<Entry> entries) implements Notice {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(JsonNode value) {}

    private final Set<JsonNode> values = new LinkedHashSet<>();
    private final Map<String, List<Entry>> logs = new TreeMap<>();

    WarmUpNode() {
        on(Add.class, (add, sender) -> {
            values.add(add.value());
            return new AddOk();
        });
        on(Gossip.class, gossip -> {
            gossip.values().forEach(value -> values.add(value));
            return new GossipOk(values, lastOffsets(), List.of(List.of(1L, 2L)));
        });
        on(Append.class, append -> append.entries().forEach(this::store));
        on(Read.class, read -> {
            throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "no key at " + now().toEpochMilli());
        });
        every(TICK, logs::clear);
        whenInitialised(() -> go(this::converseAndExit));
    }

    private void store(Entry entry) {
        logs.computeIfAbsent(entry.key() + "/" + entry.offset(), _ -> new ArrayList<>())
                .add(entry);
    }

    private Map<String, Long> lastOffsets() {
        return logs.values().stream()
                .flatMap(List::stream)
                .filter(Entry::committed)
                .distinct()
                .sorted(Comparator.comparingLong(Entry::offset))
                .collect(Collectors.toMap(Entry::key, Entry::offset, Math::max));
    }

    private void converseAndExit() {
        try {
            converse();
            ProcessHandle.current().info().totalCpuDuration(); // The kernel calls this when its input ends.
        } finally {
            System.exit(0);
        }
    }

    private void converse() {
        sleep(TICK.multipliedBy(2));
        var entry = new Entry("k", random().nextLong(), 1, true, Optional.of(1L));
        JsonNode number = Json.MAPPER.valueToTree(7);
        JsonNode object = Json.MAPPER.valueToTree(entry);
        retry(() -> rpc(id(), new Add(number, 1)));
        send(id(), new Append(List.of(entry, Json.MAPPER.treeToValue(object, Entry.class))));
        rpc(id(), new Gossip(new ArrayList<>(List.of(number, object)), Set.of(1), Map.of(id(), peers())), TIME_LIMIT);
        try {
            rpc(id(), new Read());
        } catch (RpcError expected) {
            log(expected.getMessage());
        }
    }

    /** Its input never ends, so a kernel with a bug must not be able to keep it, and the build, running. */
    private static void haltAtTimeLimit() {
        try {
            Thread.sleep(TIME_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(1);
    }

    void main() {
        Thread.ofPlatform().daemon().start(WarmUpNode::haltAtTimeLimit);
        serve();
    }
}
