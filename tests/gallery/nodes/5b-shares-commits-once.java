///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults loss
// warned of: committed-offset-unseen
// seeds: 20

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Notice;

/** A node sends each commit to its peers only once, so a peer never lists a commit that the network has dropped. */
final class LogNode extends Node implements LogMessages {
    record Share(Map<String, Long> offsets) implements Notice {}

    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new TreeMap<>();

    LogNode() {
        on(Send.class, request -> isLeader() ? append(request) : rpc(nodes().getFirst(), request));
        on(Poll.class, request -> isLeader() ? read(request) : rpc(nodes().getFirst(), request));
        on(CommitOffsets.class, request -> {
            commit(request.offsets());
            peers().forEach(peer -> send(peer, new Share(request.offsets())));
            return new CommitOffsetsOk();
        });
        on(Share.class, share -> commit(share.offsets()));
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

    private void commit(Map<String, Long> offsets) {
        offsets.forEach((key, offset) -> committed.merge(key, offset, Math::max));
    }

    void main() {
        serve();
    }
}
