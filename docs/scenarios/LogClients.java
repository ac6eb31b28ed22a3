package scenarios;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;
import sim.Cluster;
import sim.PendingReply;

/** The producers and the one consumer of the log {@code k1}, in stage 5. */
final class LogClients {
    private static final String KEY = "k1";

    record Send(String key, int msg) implements Request<SendOk> {}

    record SendOk(int offset) {}

    record Poll(Map<String, Integer> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<Entry>> msgs) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Entry(int offset, int msg) {}

    private final Cluster<Node> cluster;
    private int nextOffset;

    LogClients(Cluster<Node> cluster) {
        this.cluster = cluster;
    }

    PendingReply<SendOk> beginSend(String node, int message) {
        return cluster.client(node).send(new Send(KEY, message));
    }

    /** Returns the message's offset. */
    int send(String node, int message) {
        return beginSend(node, message).await().offset();
    }

    /** Returns the messages after the last one that the consumer has seen, by offset. */
    Map<Integer, Integer> poll(String node) {
        PollOk reply = cluster.client(node).call(new Poll(Map.of(KEY, nextOffset)));
        var messages = new TreeMap<Integer, Integer>();
        for (Entry entry : reply.msgs().getOrDefault(KEY, List.of())) {
            messages.put(entry.offset(), entry.msg());
            nextOffset = entry.offset() + 1;
        }
        return messages;
    }
}
