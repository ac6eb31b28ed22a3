package bench.slice;

import bench.slice.Step.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kv.Kv;
import node.Message;
import tools.jackson.databind.JsonNode;

/** Records what a key-value service does as a read or a write by the task that asked for it. */
final class Stores {
    private final Recording recording;
    private final Map<String, TrackedObject> stores = new HashMap<>();

    Stores(Recording recording) {
        this.recording = recording;
    }

    static boolean isStore(String endpoint) {
        return List.of(Kv.LIN, Kv.SEQ, Kv.LWW).contains(endpoint);
    }

    /** Names the arguments of a method of {@link Kv} as its request does. */
    static Map<String, Step> fields(List<Step> arguments) {
        Step last = arguments.getLast();
        return Map.of(
                "key", arguments.getFirst(), "from", arguments.get(arguments.size() / 2), "to", last, "value", last);
    }

    Step serve(Step request, Message reply) {
        TrackedObject store =
                stores.computeIfAbsent(reply.src(), name -> new TrackedObject(new TrackedObject.Store(name)));
        Optional<Step> keyField = request.object.part("key");
        String key = keyField.map(field -> Contents.flatten(field.value)).orElse("");
        Optional<Step> written = request.object
                .part("to")
                .or(() -> request.object.part("value"))
                .filter(_ -> !reply.type().equals("error"));
        Step access = recording.add(
                written.isPresent() ? Kind.WRITE : Kind.READ,
                request.context,
                reply.src() + "[" + key + "]",
                keyField.stream().toList());
        access.method = request.template;
        if (written.isPresent()) {
            recording.heap.write(access.copying(written.get()), store, key);
            return access;
        }
        access.location = new Location(store, key);
        store.accesses.add(access);
        // A stale read returns an earlier write than the last.
        JsonNode returned = reply.body().path("value");
        Stream.iterate(store.part(key).orElse(null), Objects::nonNull, write -> write.replaced)
                .filter(write -> request.template.equals("cas") || returned.equals(write.value))
                .findFirst()
                .ifPresent(access::copying);
        return access;
    }
}
