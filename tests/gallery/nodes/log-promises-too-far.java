///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Each node promises the others to give no offset up to some number, which may be the next that it gives. */
final class LogNode extends BaseLogNode {
    record Fetch(long after, long clock) implements Request<News> {}

    record News(Map<String, Map<Long, JsonNode>> logs, long promise) {}

    private final Map<String, TreeMap<Long, JsonNode>> logs = new HashMap<>();
    private final Map<String, Long> promises = new HashMap<>();
    private long clock;

    LogNode() {
        whenInitialised(() -> peers().forEach(peer -> {
            promises.put(peer, 0L);
            every(Duration.ofMillis(100), () -> fetch(peer));
        }));
        on(Send.class, m -> {
            clock = (clock / nodes().size() + 1) * nodes().size() + nodes().indexOf(id());
            messages(m.key()).put(clock, m.msg());
            return new SendOk(clock);
        });
        on(Fetch.class, m -> {
            clock = Math.max(clock, m.clock());
            var news = new HashMap<String, Map<Long, JsonNode>>();
            logs.forEach((key, log) -> news.put(key, log.tailMap(m.after(), false)));
            return new News(news, clock + nodes().size()); // blamed
        });
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }

    private void fetch(String peer) {
        var news = rpc(peer, new Fetch(promises.get(peer), clock));
        news.logs().forEach((key, log) -> messages(key).putAll(log));
        promises.put(peer, news.promise());
    }

    private TreeMap<Long, JsonNode> messages(String key) {
        return logs.computeIfAbsent(key, k -> new TreeMap<>());
    }

    @Override
    List<Entry> from(String key, int offset) {
        long stable = Collections.min(promises.values());
        return messages(key).tailMap((long) offset).entrySet().stream()
                .filter(entry -> entry.getKey() <= stable)
                .map(entry -> new Entry(entry.getKey(), entry.getValue()))
                .toList();
    }
}
