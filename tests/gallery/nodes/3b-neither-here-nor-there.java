///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

// run: 3b
// warned of: stale
// seeds: 5
// look-alike: challenges/3b.java

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * What comes is moved to the archive when there are ten of it, and until that is written, which takes a second, it is neither
 * here nor there.
 */
final class BroadcastNode extends BaseBroadcastNode {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private static final int MANY = 10;

    private final Set<JsonNode> archive = new LinkedHashSet<>();
    private Set<JsonNode> recent = new LinkedHashSet<>();

    BroadcastNode() {
        on(Read.class, m -> {
            var all = new LinkedHashSet<>(archive);
            all.addAll(recent);
            return new ReadOk(all);
        });
        on(Broadcast.class, m -> {
            take(m.message());
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, new Deliver(m.message()))));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            take(m.message());
            return new DeliverOk();
        });
    }

    private void take(JsonNode message) {
        recent.add(message);
        if (recent.size() < MANY) return;
        var full = recent;
        recent = new LinkedHashSet<>();
        go(() -> {
            sleep(Duration.ofSeconds(1));
            archive.addAll(full);
        });
    }
}
