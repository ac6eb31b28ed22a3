///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

// run: 5a --time-limit 20 --rate 200 --faults clock
// caught for: nonmonotonic-send
// seeds: 20
// look-alike: challenges/5a.java

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Uses the milliseconds since the first message as the offset, which shrinks when the clock is set back. */
final class LogNode extends BaseLogNode {
    private final Map<String, TreeMap<Integer, Entry>> logs = new HashMap<>();
    private Instant begin;

    LogNode() {
        on(Send.class, request -> {
            if (begin == null) {
                begin = now();
            }
            var log = logs.computeIfAbsent(request.key(), _ -> new TreeMap<>());
            int offset = Math.max(0, (int) Duration.between(begin, now()).toMillis());
            while (log.containsKey(offset)) {
                offset++;
            }
            log.put(offset, new Entry(offset, request.msg()));
            return new SendOk(offset);
        });
        on(Poll.class, request -> poll(request.offsets()));
        ignoreCommits();
    }

    @Override
    List<Entry> from(String key, int offset) {
        return List.copyOf(
                logs.getOrDefault(key, new TreeMap<>()).tailMap(offset).values());
    }
}
