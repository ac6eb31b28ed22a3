///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Everybody asks everybody for news, again and again, and mostly there are none. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private static final Duration PERIOD = Duration.ofMillis(100);

    record Ask(int had) implements Request<News> {}

    record News(List<JsonNode> messages) {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final List<JsonNode> own = new ArrayList<>();
    private final Map<String, Integer> had = new HashMap<>(); // by peer

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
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

    void main() {
        serve();
    }
}
