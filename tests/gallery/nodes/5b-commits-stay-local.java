///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200
// warned of: committed-offset-unseen
// seeds: 1

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;

/** The first node keeps every log, but each node keeps the commits of its own clients to itself. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new TreeMap<>();

    LogNode() {
        on(Send.class, request -> isLeader() ? append(request) : rpc(nodes().getFirst(), request));
        on(Poll.class, request -> isLeader() ? read(request) : rpc(nodes().getFirst(), request));
        on(CommitOffsets.class, request -> {
            request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max)); // blamed
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, request -> {
            var offsets = new TreeMap<>(committed);
            offsets.keySet().retainAll(request.keys());
            return new ListCommittedOffsetsOk(offsets);
        });
    }

    private boolean isLeader() {
        return id().equals(nodes().getFirst());
    }

    private SendOk append(Send request) {
        var log = logs.computeIfAbsent(request.key(), key -> new ArrayList<>());
        log.add(new Entry(log.size(), request.msg()));
        return new SendOk(log.size() - 1);
    }

    private PollOk read(Poll request) {
        var messages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, offset) -> {
            var log = logs.getOrDefault(key, List.of());
            if (offset < log.size()) {
                messages.put(key, List.copyOf(log.subList(offset, log.size())));
            }
        });
        return new PollOk(messages);
    }

    void main() {
        serve();
    }
}
