///usr/bin/env true; exec "$(dirname "$0")/../../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN DurableBroadcastNode

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Disk;
import node.Node;
import node.Request;

/** Stage 3a with a write-ahead log, so that every acknowledged value survives a power loss. */
final class DurableBroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(long message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Long> messages) {}

    // tag::disk[]
    private final Disk disk = new Disk(this);
    private final Set<Long> seen = new LinkedHashSet<>();

    DurableBroadcastNode() {
        whenInitialised(this::recover);
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            var entry = ByteBuffer.allocate(Long.BYTES).putLong(request.message());
            disk.append("log", entry.array());
            disk.sync();
            seen.add(request.message());
            return new BroadcastOk();
        });
    }

    private void recover() {
        ByteBuffer log = ByteBuffer.wrap(disk.read("log"));
        while (log.remaining() >= Long.BYTES) {
            seen.add(log.getLong());
        }
        disk.truncate("log", log.position()); // a crash can leave half an entry
    }
    // end::disk[]

    void main() {
        serve();
    }
}
