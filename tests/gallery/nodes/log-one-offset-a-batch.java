///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Loop;
import node.Node;
import node.Request;
import node.RpcError;

/** The first node has the logs. What clients send to another one in a few milliseconds goes there in one message. */
final class LogNode extends Node implements LogMessages {

    record SendAll(List<Send> messages) implements Request<SendAllOk> {}

    record SendAllOk(Map<String, Long> offsets) {}

    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    private Map<Loop.Await<Map<String, Long>>, Send> batch = new LinkedHashMap<>(); // by who waits for its offsets

    LogNode() {
        on(Send.class, m -> {
            if (id().equals(nodes().getFirst())) return new SendOk(append(m));
            if (batch.isEmpty()) after(Duration.ofMillis(5), this::sendBatch);
            Loop.Await<Map<String, Long>> offsets = promise();
            batch.put(offsets, m);
            return new SendOk(offsets.get().get(m.key()));
        });
        on(SendAll.class, m -> {
            var offsets = new TreeMap<String, Long>();
            for (var message : m.messages()) offsets.put(message.key(), append(message));
            return new SendAllOk(offsets);
        });
        on(Poll.class, m -> {
            if (!id().equals(nodes().getFirst())) return rpc(nodes().getFirst(), m);
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets()
                    .forEach((key, offset) -> msgs.put(
                            key,
                            logs.getOrDefault(key, List.of()).stream()
                                    .skip(offset)
                                    .toList()));
            msgs.values().removeIf(List::isEmpty);
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            if (!id().equals(nodes().getFirst())) return rpc(nodes().getFirst(), m);
            m.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            if (!id().equals(nodes().getFirst())) return rpc(nodes().getFirst(), m);
            var offsets = new TreeMap<>(committed);
            offsets.keySet().retainAll(m.keys());
            return new ListCommittedOffsetsOk(offsets);
        });
    }

    private long append(Send message) {
        var log = logs.computeIfAbsent(message.key(), key -> new ArrayList<>());
        log.add(new Entry(log.size(), message.msg()));
        return log.size() - 1;
    }

    private void sendBatch() {
        var sent = batch;
        batch = new LinkedHashMap<>();
        try {
            var offsets = rpc(nodes().getFirst(), new SendAll(List.copyOf(sent.values())))
                    .offsets();
            sent.keySet().forEach(client -> client.complete(offsets));
        } catch (RpcError e) {
            sent.keySet().forEach(client -> client.fail(e));
        }
    }

    void main() {
        serve();
    }
}
