///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** There is no log yet where nobody has sent anything, and a poll of it throws. */
final class LogNode extends GalleryNode implements LogMessages {
    private final Map<String, List<JsonNode>> logs = new TreeMap<>();
    private final Map<String, Long> committed = new TreeMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logs.computeIfAbsent(m.key(), key -> new ArrayList<>());
            log.add(m.msg());
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            committed.putAll(m.offsets());
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(committed));
    }

    private List<Entry> page(String key, long offset) {
        var page = new ArrayList<Entry>();
        for (long at = offset; at < logs.get(key).size(); at++) { // blamed
            page.add(new Entry(at, logs.get(key).get((int) at)));
        }
        return page;
    }
}
