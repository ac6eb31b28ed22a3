//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/BaseLogNode.java
//MAIN LogNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * A counter never catches up with the peer's, so an idle peer holds the watermark down. Without a peer the watermark
 * stays down too, but for a reason that cannot occur on the stage's two nodes.
 */
final class LogNode extends BaseLogNode {
    record Append(String key, int offset, JsonNode msg) {}

    record Sync(List<Append> appends, int counter) implements Request<SyncOk> {}

    record SyncOk() {}

    private final Map<String, NavigableMap<Integer, Entry>> logs = new HashMap<>();
    private final List<Append> unsent = new ArrayList<>();
    private int counter;
    private int peerCounter;

    LogNode() {
        on(Send.class, this::append);
        on(Poll.class, request -> poll(request.offsets()));
        on(Sync.class, sync -> {
            sync.appends().forEach(this::store);
            peerCounter = sync.counter();
            return new SyncOk();
        });
        ignoreCommits();
        every(Duration.ofMillis(100), this::sendSync);
    }

    private SendOk append(Send request) {
        counter++;
        int offset = counter * nodes().size() + nodes().indexOf(id());
        var append = new Append(request.key(), offset, request.msg());
        store(append);
        unsent.add(append);
        return new SendOk(offset);
    }

    private void sendSync() {
        var sync = new Sync(List.copyOf(unsent), counter);
        unsent.clear();
        for (String peer : peers()) {
            retry(() -> rpc(peer, sync));
        }
    }

    private void store(Append append) {
        logOf(append.key()).put(append.offset(), new Entry(append.offset(), append.msg()));
    }

    @Override
    List<Entry> from(String key, int offset) {
        int watermark = (Math.min(counter, peerCounter) + 1) * nodes().size();
        return List.copyOf(
                logOf(key).subMap(offset, Math.max(offset, watermark)).values());
    }

    private NavigableMap<Integer, Entry> logOf(String key) {
        return logs.computeIfAbsent(key, _ -> new TreeMap<>());
    }
}
