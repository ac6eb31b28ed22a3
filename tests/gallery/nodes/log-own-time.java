///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;

/**
 * Every node takes messages, with offsets by a Lamport clock, of which each node has its own. Ten times a second a node fetches
 * what the others took, and until when that is all. Polls show what lies before the earliest of these times.
 */
final class LogNode extends Node implements LogMessages {

    record Taken(String key, Entry entry) {}

    record Fetch(long after) implements Request<News> {}

    record News(List<Taken> taken, Map<String, Long> committed, long until) {}

    private final TreeMap<Long, Taken> own = new TreeMap<>(); // what this node took
    private final Map<String, TreeMap<Long, Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    private final Map<String, Long> heard = new HashMap<>(); // until when all is here, by peer
    private long clock;

    LogNode() {
        on(Send.class, m -> {
            clock = (clock / nodes().size() + 1) * nodes().size() + nodes().indexOf(id());
            var taken = new Taken(m.key(), new Entry(clock, m.msg()));
            own.put(clock, taken);
            keep(taken);
            return new SendOk(clock);
        });
        on(Poll.class, m -> {
            long stable = peers().stream()
                    .mapToLong(peer -> heard.getOrDefault(peer, 0L))
                    .min()
                    .orElse(clock);
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> {
                var rest = logs.getOrDefault(key, new TreeMap<>())
                        .tailMap(offset.longValue())
                        .values();
                msgs.put(
                        key,
                        rest.stream()
                                .takeWhile(entry -> entry.offset() <= stable)
                                .toList());
            });
            msgs.values().removeIf(List::isEmpty);
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            m.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            var offsets = new TreeMap<>(committed);
            offsets.keySet().retainAll(m.keys());
            return new ListCommittedOffsetsOk(offsets);
        });
        on(Fetch.class, m -> new News(List.copyOf(own.tailMap(m.after(), false).values()), committed, clock));
        every(Duration.ofMillis(100), () -> peers().forEach(this::fetch));
    }

    private void fetch(String peer) {
        var news = retry(() -> rpc(peer, new Fetch(heard.getOrDefault(peer, 0L))));
        news.taken().forEach(this::keep);
        news.committed().forEach((key, offset) -> committed.merge(key, offset, Math::max));
        heard.merge(peer, news.until(), Math::max);
    }

    private void keep(Taken taken) {
        logs.computeIfAbsent(taken.key(), key -> new TreeMap<>())
                .put(taken.entry().offset(), taken.entry());
    }

    void main() {
        serve();
    }
}
