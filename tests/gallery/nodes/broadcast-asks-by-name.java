///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Notice;
import tools.jackson.databind.JsonNode;

/**
 * Values travel on demand. Twice a second each node announces the names of all that it has; who lacks some of them asks
 * for these, and is given them. Several nodes may announce the same name, and one of them is enough.
 */
final class BroadcastNode extends BaseBroadcastNode {
    record Announce(Set<String> names) implements Notice {}

    record Want(List<String> names) implements Notice {}

    record Give(Map<String, JsonNode> messages) implements Notice {}

    private final Map<String, JsonNode> messages = new LinkedHashMap<>(); // by name: a node, and a number of its own
    private final Set<String> asked = new LinkedHashSet<>(); // names that somebody has been asked for

    BroadcastNode() {
        on(Read.class, m -> new ReadOk(messages.values()));
        on(Broadcast.class, m -> {
            messages.put(id() + "-" + messages.size(), m.message());
            return new BroadcastOk();
        });
        on(Announce.class, (m, from) -> {
            var wanted = m.names().stream()
                    .filter(name -> !messages.containsKey(name))
                    .filter(asked::add)
                    .toList();
            if (!wanted.isEmpty()) send(from, new Want(wanted));
        });
        on(Want.class, (m, from) -> {
            var found = new LinkedHashMap<>(messages);
            found.keySet().retainAll(m.names());
            send(from, new Give(found));
        });
        on(Give.class, m -> {
            messages.putAll(m.messages());
        });
        every(Duration.ofMillis(500), () -> {
            for (var peer : peers()) send(peer, new Announce(messages.keySet()));
        });
    }
}
