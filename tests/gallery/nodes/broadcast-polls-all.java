///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Everybody asks everybody for news, again and again, and mostly there are none. */
final class BroadcastNode extends SeenValuesNode {
    private static final Duration PERIOD = Duration.ofMillis(100);

    record Ask(int had) implements Request<News> {}

    record News(List<JsonNode> messages) {}

    private final List<JsonNode> own = new ArrayList<>();
    private final Map<String, Integer> had = new HashMap<>(); // by peer

    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) own.add(m.message());
            return new BroadcastOk();
        });
        on(Ask.class, m -> new News(List.copyOf(own.subList(m.had(), own.size()))));
        whenInitialised(() -> peers().forEach(peer -> every(PERIOD, () -> ask(peer))));
    }

    private void ask(String peer) {
        int before = had.getOrDefault(peer, 0);
        var news = rpc(peer, new Ask(before)).messages();
        seen.addAll(news);
        had.put(peer, before + news.size());
    }
}
