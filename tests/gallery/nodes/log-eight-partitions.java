///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keys share eight logs, and a poll of one key shows all that is in its log. */
final class LogNode extends BaseLogNode {
    private final Map<Integer, List<Entry>> logs = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = partition(m.key());
            log.add(new Entry(log.size(), m.msg())); // blamed
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }

    private List<Entry> partition(String key) {
        return logs.computeIfAbsent(Math.floorMod(key.hashCode(), 8), number -> new ArrayList<>());
    }

    @Override
    List<Entry> from(String key, int offset) {
        return partition(key).stream().skip(offset).toList();
    }
}
