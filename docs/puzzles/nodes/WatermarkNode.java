//SOURCES LocalLogNode.java

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The starter of 5c-prefix, with polls that stop at a watermark. Each subclass guesses where that should be. */
abstract class WatermarkNode extends LocalLogNode {
    record Append(String key, long offset, JsonNode msg) {}

    record Sync(List<Append> appends) implements Request<SyncOk> {}

    record SyncOk() {}

    private static final Duration SYNC_INTERVAL = Duration.ofMillis(100);

    private final List<Append> unsentAppends = new ArrayList<>();
    private long counter;

    WatermarkNode() {
        on(Sync.class, this::receiveSync);
        every(SYNC_INTERVAL, this::sendSync);
    }

    /** Returns the lowest offset that a poll must not return yet. */
    abstract long watermark();

    @Override
    SendOk append(Send request) {
        counter++;
        long offset = counter * nodes().size() + nodes().indexOf(id());
        var append = new Append(request.key(), offset, request.msg());
        store(append);
        unsentAppends.add(append);
        return new SendOk(offset);
    }

    void store(Append append) {
        store(append.key(), append.offset(), append.msg());
    }

    private void sendSync() {
        var sync = new Sync(List.copyOf(unsentAppends));
        unsentAppends.clear();
        for (var peer : peers()) {
            retry(() -> rpc(peer, sync));
        }
    }

    SyncOk receiveSync(Sync sync) {
        sync.appends().forEach(this::store);
        return new SyncOk();
    }

    @Override
    List<Entry> page(String key, long offset) {
        var stable = logOf(key).headMap(watermark());
        return List.copyOf(stable.tailMap(offset).values());
    }
}
