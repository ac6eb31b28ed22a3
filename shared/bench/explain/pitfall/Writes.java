package bench.explain.pitfall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Json;
import sim.event.Event;
import sim.runtime.NodeCode;
import tools.jackson.databind.JsonNode;

/**
 * Remembers which value each piece of JSON was written from. A message is known by its body, which the simulator
 * delivers without copying it. Any other value has gone through a store, a log or a disk, and is known by its JSON.
 */
final class Writes {
    /**
     * @param node is empty if a client or the judge wrote the value
     * @param sent is present if the value is a message
     */
    record Write(String node, Content content, Optional<Event.Sent> sent) {
        Class<?> type() {
            return content.type();
        }

        String writer() {
            return sent.map(event -> event.content().src()).orElse(node);
        }

        /** Returns {@code n1 sent} or {@code n1 stored}. */
        String action() {
            return writer() + (sent.isPresent() ? " sent" : " stored");
        }

        Optional<Integer> number() {
            return sent.map(Event.Sent::message);
        }
    }

    /** The latest write. Only the next event shows whether it is a message. */
    private record Pending(Write write, Object json) {}

    private final Map<Object, Write> messages = new IdentityHashMap<>();
    private final Map<JsonNode, List<Write>> stored = new HashMap<>();
    private Optional<Pending> pending = Optional.empty();

    void add(Write write, Object json) {
        storePending();
        pending = Optional.of(new Pending(write, json));
    }

    void sent(Event.Sent event) {
        Object body = event.content().body();
        if (pending.isPresent() && pending.get().json() == body) {
            Write write = pending.get().write();
            messages.put(body, new Write(write.node(), write.content(), Optional.of(event)));
            pending = Optional.empty();
        }
    }

    Optional<Write> ofMessage(Object body) {
        return Optional.ofNullable(messages.get(body));
    }

    /** Returns the write behind JSON that is being read as a {@code type}, unless one side is the judge's own. */
    Optional<Write> find(Object json, Class<?> type) {
        if (messages.containsKey(json)) {
            return ofMessage(json).filter(write -> NodeCode.contains(write.type()) && NodeCode.contains(type));
        }
        storePending();
        return stored.getOrDefault(parse(json), List.of()).reversed().stream()
                .filter(write -> OwnClasses.isSubtype(write.type(), type))
                .findFirst();
    }

    private void storePending() {
        Optional<Pending> byNode =
                pending.filter(latest -> !latest.write().node().isEmpty());
        pending = Optional.empty();
        byNode.ifPresent(latest -> stored.computeIfAbsent(parse(latest.json()), _ -> new ArrayList<>())
                .add(latest.write()));
    }

    /** A tree is parsed too, because the network changes the classes of its numbers. */
    private static JsonNode parse(Object json) {
        return json instanceof byte[] bytes ? Json.MAPPER.readTree(bytes) : Json.MAPPER.readTree(json.toString());
    }
}
