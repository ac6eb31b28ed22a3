///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Request;

/** The first node gives out offsets and brings messages to the second in batches. It clears a batch when that has come there. */
final class LogNode extends BaseLogNode {
    record Line(String key, Entry entry) {}

    record Copy(List<Line> lines) implements Request<CopyOk> {}

    record CopyOk() {}

    private final Map<String, TreeMap<Long, Entry>> logs = new HashMap<>();
    private final List<Line> batch = new ArrayList<>();

    LogNode() {
        every(Duration.ofMillis(50), () -> {
            if (batch.isEmpty()) return;
            rpc(nodes().getLast(), new Copy(batch)); // blamed
            batch.clear(); // blamed
        });
        on(Send.class, m -> {
            if (!nodes().getFirst().equals(id())) return rpc(nodes().getFirst(), m);
            var line = new Line(m.key(), new Entry(logOf(m.key()).size(), m.msg()));
            keep(line);
            batch.add(line); // blamed
            return new SendOk(line.entry().offset());
        });
        on(Copy.class, m -> {
            m.lines().forEach(this::keep);
            return new CopyOk();
        });
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }

    private TreeMap<Long, Entry> logOf(String key) {
        return logs.computeIfAbsent(key, k -> new TreeMap<>());
    }

    private void keep(Line line) {
        logOf(line.key()).put(line.entry().offset(), line.entry());
    }

    @Override
    List<Entry> from(String key, int offset) {
        return List.copyOf(logOf(key).tailMap((long) offset).values());
    }
}
