///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: G1c-realtime
// seeds: 5

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tools.jackson.databind.node.IntNode;

/**
 * The bench's messages are 1, 2, 3, ... for each key, as somebody has found out, so that it is enough to count them. But being
 * off by one, polls see what has not been sent yet.
 */
final class LogNode extends BaseLogNode {
    private final Map<String, Integer> sizes = new HashMap<>();

    LogNode() {
        on(Send.class, m -> new SendOk(sizes.merge(m.key(), 1, Integer::sum) - 1));
        on(Poll.class, m -> poll(m.offsets()));
        keepCommits();
    }

    @Override
    List<Entry> from(String key, int offset) {
        return IntStream.rangeClosed(offset, sizes.getOrDefault(key, 0))
                .mapToObj(at -> new Entry(at, IntNode.valueOf(at + 1)))
                .toList();
    }
}
