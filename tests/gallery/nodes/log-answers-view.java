///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;

/** A poll is answered with a part of the log itself, after a pause in which others may append to it. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, List<Entry>> logs = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logs.computeIfAbsent(m.key(), key -> new ArrayList<>());
            log.add(new Entry(log.size(), m.msg()));
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new HashMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> {
                var log = logs.getOrDefault(key, List.of());
                msgs.put(key, log.subList(Math.min(offset, log.size()), log.size()));
            });
            sleep(Duration.ofMillis(5));
            return new PollOk(msgs); // blamed
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    void main() {
        serve();
    }
}
