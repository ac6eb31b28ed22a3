package sim.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** How the services' state changed, for the cluster view. A trace's events have only the changes of nodes. */
public final class ServiceLog {
    public record Change(String field, JsonNode value) {}

    private record Field(String service, String name) {}

    private final Map<Field, JsonNode> values = new HashMap<>();
    private final Map<Integer, List<Change>> changesByTask = new HashMap<>();

    /** Returns what a service changed in the task that handled a request. */
    public List<Change> changesOf(int task) {
        return List.copyOf(changesByTask.getOrDefault(task, List.of()));
    }

    void update(int task, String service, Map<String, JsonNode> fields) {
        fields.forEach((name, value) -> {
            JsonNode before = values.put(new Field(service, name), value);
            if (!value.equals(before)) {
                changesByTask.computeIfAbsent(task, _ -> new ArrayList<>()).add(new Change(name, value));
            }
        });
    }
}
