///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/GalleryNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import node.Notice;
import node.Request;

/** Compares boxed integers with ==, so an acknowledgement of a value above 127 never matches. */
final class BroadcastNode extends GalleryNode {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(Integer message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Integer> messages) {}

    record Deliver(Integer value) implements Notice {}

    record Ack(Integer value) implements Notice {}

    record Pending(String peer, Integer value) {}

    private final Set<Integer> seen = new HashSet<>();
    private final List<Pending> pending = new ArrayList<>();

    BroadcastNode() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            seen.add(request.message());
            peers().forEach(peer -> pending.add(new Pending(peer, request.message())));
            return new BroadcastOk();
        });
        on(Deliver.class, (deliver, from) -> {
            seen.add(deliver.value());
            send(from, new Ack(deliver.value()));
        });
        on(Ack.class, (ack, from) -> {
            pending.removeIf(each -> each.peer().equals(from) && each.value() == ack.value());
        });
        every(Duration.ofSeconds(1), () -> pending.forEach(each -> send(each.peer(), new Deliver(each.value()))));
    }
}
