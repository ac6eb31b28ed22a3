///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

// run: 4
// warned of: stale
// seeds: 5
// look-alike: challenges/4.java

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import node.Request;
import node.RpcError;

/** To share the load a read is answered by any node. One is ahead of the other: who reads twice may find less than before. */
final class CounterNode extends GalleryNode implements CounterMessages {
    record Sums(Map<String, Long> sums) implements Request<SumsOk> {}

    record SumsOk() {}

    record Total() implements Request<TotalOk> {}

    record TotalOk(long value) {}

    private final Map<String, Long> sums = new TreeMap<>(); // what each node has added

    CounterNode() {
        on(Read.class, m -> new ReadOk(readAnywhere()));
        on(Total.class, m -> new TotalOk(total()));
        on(Add.class, m -> {
            sums.merge(id(), m.delta(), Long::sum);
            return new AddOk();
        });
        on(Sums.class, m -> {
            m.sums().forEach((node, sum) -> sums.merge(node, sum, Math::max));
            return new SumsOk();
        });
        every(Duration.ofMillis(500), () -> peers().forEach(peer -> go(() -> rpc(peer, new Sums(sums)))));
    }

    private long total() {
        return sums.values().stream().mapToLong(Long::longValue).sum();
    }

    private long readAnywhere() {
        var node = nodes().get(random().nextInt(nodes().size()));
        try {
            return node.equals(id()) ? total() : rpc(node, new Total()).value();
        } catch (RpcError e) {
            return total();
        }
    }
}
