package puzzles;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sim.event.Event;
import sim.event.Trace;
import sim.fault.Effect;
import sim.service.Services;

/** Reads the servers' latest fields from a trace. */
final class Fields {
    /** The picture writes these into a node's circle. */
    private static final List<String> STANDING = List.of("role", "currentTerm");

    private final Map<String, Position.Field> latest = new TreeMap<>();

    private Fields() {}

    static List<Position.Field> of(Trace trace, List<String> shown) {
        var fields = new Fields();
        trace.initialFields().forEach(fields::set);
        for (Event event : trace.events()) {
            if (event instanceof Event.Changed change) {
                fields.set(change);
            } else if (event instanceof Event.Received request) {
                trace.serviceLog()
                        .changesOf(request.task())
                        .forEach(change -> fields.set(request.node(), change.field(), change.value()));
            } else if (event instanceof Event.Began began
                    && began.act().effect() instanceof Effect.Crash(String node)) {
                fields.latest.values().removeIf(field -> field.server().equals(node));
                trace.initialFields().stream()
                        .filter(field -> field.node().equals(node))
                        .forEach(fields::set);
            }
        }
        return fields.latest.values().stream()
                .filter(field -> isShown(field, shown))
                .toList();
    }

    private static boolean isShown(Position.Field field, List<String> shown) {
        return Services.IDS.contains(field.server())
                || STANDING.contains(field.name())
                || shown.stream().anyMatch(field.name()::startsWith);
    }

    private void set(Event.Changed change) {
        set(change.node(), change.field(), change.after());
    }

    private void set(String server, String name, Object value) {
        String key = server + " " + name;
        if (value == null) {
            latest.remove(key);
        } else {
            List<?> elements = value instanceof List<?> list ? list : List.of(value);
            List<String> texts = elements.stream().map(String::valueOf).toList();
            latest.put(key, new Position.Field(server, name, texts, value instanceof List));
        }
    }
}
