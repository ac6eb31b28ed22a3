///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../shared/node/*.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * 3c: Broadcast through partitions. Each node logs what its clients tell it, and tells every other node. Each message and each
 * answer says how long the sender's logs are, so a node knows what the others lack, and tells them until they have it: no
 * deadline, since a fault may last longer than any (anti-entropy: Demers et al., 1987).
 *
 * <p>So a link that works costs a message and an answer a value at most, and as much when all has come to rest; a link that is
 * cut costs one message every few seconds however many values wait, and one message when it is back.
 *
 * <p>A log belongs to one life of a node. The next life asks the others for what there is, and cares for the logs of all its
 * lives: they may have ended before all were told.
 */
final class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    // tag::state[]
    /** How long the sender's logs are, and the ends that the other lacks. The answer is the same in return. */
    record News(Map<String, Integer> lengths, Map<String, List<JsonNode>> ends) implements Request<News> {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Map<String, List<JsonNode>> logs = new HashMap<>(); // by node and life
    private final List<JsonNode> own = new ArrayList<>(); // this node's log in this life
    private final Map<String, Map<String, Integer>> known = new HashMap<>(); // the lengths that each peer last told
    private final Set<String> beingTold = new HashSet<>();
    // end::state[]

    BroadcastNode() {
        whenInitialised(() -> {
            logs.put(id() + "-" + Integer.toHexString(random().nextInt()), own);
            peers().forEach(this::tell); // and hear what an earlier life had
        });
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        // tag::handlers[]
        on(Broadcast.class, m -> {
            seen.add(m.message());
            own.add(m.message()); // also what another node has told: that one may be gone
            peers().forEach(this::tell);
            return new BroadcastOk();
        });
        on(News.class, (news, from) -> {
            learn(from, news);
            return newsFor(from);
        });
        // end::handlers[]
        every(Duration.ZERO, this::doubtSilence);
    }

    // tag::tell[]
    /** One message at a time is under way to a peer, and the next takes along what has come since. */
    private void tell(String peer) {
        if (!beingTold.add(peer)) return;
        go(() -> {
            do learn(peer, retry(() -> rpc(peer, newsFor(peer))));
            while (isBehind(peer));
            beingTold.remove(peer);
        });
    }

    /** Whether {@code peer} lacks something of this node's logs, or of its own earlier lives'; or may lack anything. */
    private boolean isBehind(String peer) {
        return lacks(peer, log -> isOf(id(), log) || isOf(peer, log));
    }

    private boolean lacks(String peer, Predicate<String> ofLogs) {
        var has = known.get(peer);
        return has == null
                || logs.keySet().stream()
                        .filter(ofLogs)
                        .anyMatch(name ->
                                has.getOrDefault(name, 0) < logs.get(name).size());
    }

    private static boolean isOf(String node, String log) {
        return log.startsWith(node + "-");
    }
    // end::tell[]

    // tag::silence[]
    /** Who has told some and not all may never come back. So when nothing new has come for a while, all answer for all logs. */
    private void doubtSilence() {
        int had = seen.size();
        sleep(Duration.ofSeconds(10));
        if (seen.size() == had) for (var peer : peers()) if (lacks(peer, log -> true)) tell(peer);
    }
    // end::silence[]

    // tag::learn[]
    private News newsFor(String peer) {
        var has = known.getOrDefault(peer, Map.of());
        var lengths = new HashMap<String, Integer>();
        logs.forEach((name, log) -> lengths.put(name, log.size()));
        var ends = new HashMap<>(logs);
        ends.replaceAll((name, log) -> log.subList(Math.min(has.getOrDefault(name, 0), log.size()), log.size()));
        return new News(lengths, ends);
    }

    private void learn(String from, News news) {
        news.ends().forEach((name, end) -> {
            var log = logs.computeIfAbsent(name, n -> new ArrayList<>());
            int had = news.lengths().get(name) - end.size(); // as the teller thinks; it may have been an earlier life
            if (had > log.size()) return;
            end.stream().skip(log.size() - had).forEach(log::add);
            seen.addAll(end);
        });
        boolean isLatestLife =
                logs.keySet().stream().filter(name -> isOf(from, name)).allMatch(news.lengths()::containsKey);
        if (isLatestLife) known.put(from, news.lengths());
        else known.remove(from); // it has ended, or has yet to hear of those before it
        peers().stream().filter(this::isBehind).forEach(this::tell);
    }
    // end::learn[]

    void main() {
        serve();
    }
}
