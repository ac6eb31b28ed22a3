///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Greets its peers at once. One that is not initialised yet refuses, which ends the task: it counts as being told for ever. */
final class BroadcastNode extends SeenValuesNode {
    record News(Map<String, Set<JsonNode>> values) implements Request<News> {}

    private final Set<String> beingTold = new HashSet<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(this::tell));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            peers().forEach(this::tell);
            return new BroadcastOk();
        });
        on(News.class, news -> {
            news.values().values().forEach(seen::addAll);
            return new News(Map.of(id(), seen));
        });
    }

    private void tell(String peer) {
        if (!beingTold.add(peer)) return; // blamed
        go(() -> {
            int told;
            do {
                told = seen.size();
                rpc(peer, new News(Map.of(id(), seen))); // blamed
            } while (told < seen.size());
            beingTold.remove(peer);
        });
    }
}
