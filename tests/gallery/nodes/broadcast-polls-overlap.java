///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The second node asks the first for what is new, again before it has the answer, and counts what comes twice as more. */
final class BroadcastNode extends SeenValuesNode {
    record Fetch(int known) implements Request<News> {}

    record News(List<JsonNode> messages) {}

    private final Set<JsonNode> own = new LinkedHashSet<>();
    private int known; // of the other's own

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            own.add(m.message());
            return new BroadcastOk();
        });
        on(Fetch.class, m -> new News(own.stream().skip(m.known()).toList()));
        every(Duration.ofMillis(150), () -> peers().forEach(peer -> go(() -> fetch(peer))));
    }

    private void fetch(String peer) {
        var news = rpc(peer, new Fetch(known)).messages(); // blamed
        seen.addAll(news);
        known += news.size(); // blamed
    }
}
