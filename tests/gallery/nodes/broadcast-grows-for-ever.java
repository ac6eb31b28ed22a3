///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/**
 * Anti-entropy by pulling: each node has a log for every node, of what clients told that one. Twenty times a second it tells
 * another node, drawn at random, how long its logs are, and gets what they lack.
 */
final class BroadcastNode extends BaseBroadcastNode {
    record Pull(Map<String, Integer> lengths) implements Request<PullOk> {}

    record PullOk(Map<String, List<JsonNode>> ends) {}

    private final Map<String, List<JsonNode>> logs = new TreeMap<>(); // by the node that was told

    BroadcastNode() {
        whenInitialised(() -> nodes().forEach(node -> logs.put(node, new ArrayList<>())));
        on(Read.class, m -> {
            var all = new LinkedHashSet<JsonNode>();
            logs.values().forEach(all::addAll);
            return new ReadOk(all);
        });
        on(Broadcast.class, m -> {
            logs.get(id()).add(m.message());
            return new BroadcastOk();
        });
        on(Pull.class, m -> {
            var ends = new TreeMap<String, List<JsonNode>>();
            logs.forEach((node, log) -> {
                int length = m.lengths().get(node);
                if (length < log.size()) ends.put(node, log.subList(length, log.size()));
            });
            return new PullOk(ends);
        });
        every(Duration.ofMillis(50), () -> {
            if (!peers().isEmpty()) go(() -> pullFrom(peers().get(random().nextInt(peers().size()))));
        });
    }

    private void pullFrom(String peer) {
        var lengths = new TreeMap<String, Integer>();
        logs.forEach((node, log) -> lengths.put(node, log.size()));
        try {
            var answer = rpc(peer, new Pull(lengths));
            answer.ends().forEach((node, end) -> logs.get(node).addAll(end));
        } catch (RpcError e) {
            log(peer + " did not answer: " + e.getMessage());
        }
    }
}
