///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Notice;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Each node keeps copies of the others' logs. It is sent the first two entries, the very first twice to be sure, and fetches the
 * others from where its copy ends.
 */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Entry(JsonNode message) implements Notice {}

    record More() implements Notice {}

    record Fetch(int from) implements Request<FetchOk> {}

    record FetchOk(List<JsonNode> entries) {}

    private final List<JsonNode> own = new ArrayList<>();
    private final Map<String, List<JsonNode>> copies = new HashMap<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> copies.put(peer, new ArrayList<>())));
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> {
            var all = new ArrayList<>(own);
            copies.values().forEach(all::addAll);
            return new ReadOk(all.stream().distinct().toList());
        });
        on(Broadcast.class, m -> {
            own.add(m.message());
            for (var peer : peers()) {
                if (own.size() > 2) send(peer, new More());
                else send(peer, new Entry(m.message()));
                if (own.size() == 1) send(peer, new Entry(m.message()));
            }
            return new BroadcastOk();
        });
        on(Entry.class, (m, from) -> {
            copies.get(from).add(m.message()); // blamed
        });
        on(More.class, (m, from) -> {
            var copy = copies.get(from);
            copy.addAll(rpc(from, new Fetch(copy.size())).entries()); // blamed
        });
        on(Fetch.class, m -> new FetchOk(List.copyOf(own.subList(Math.min(m.from(), own.size()), own.size()))));
    }

    void main() {
        serve();
    }
}
