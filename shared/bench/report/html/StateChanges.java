package bench.report.html;

import static bench.report.html.RunData.NONE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sim.event.Event;
import sim.event.ServiceLog;

/** Encodes the changes to the servers' fields. */
final class StateChanges {
    private record Field(String node, String name) {}

    private final Pool<String> texts;
    private final List<RunData.Change> changes = new ArrayList<>();
    private final Map<Field, List<?>> lastValues = new HashMap<>();

    StateChanges(Pool<String> texts) {
        this.texts = texts;
    }

    /** Returns the index of the encoded change. */
    int add(Event.Changed change) {
        List<?> before = elements(change.before());
        List<?> after = elements(change.after());
        List<?> last = lastValues.put(new Field(change.node(), change.field()), after);
        List<Integer> initial =
                before.equals(last) ? null : before.stream().map(this::text).toList();
        int field = texts.add(change.field());
        changes.add(
                switch (change.after()) {
                    case null -> new RunData.Change(field, initial, NONE, null);
                    case List<?> _ -> new RunData.Change(field, initial, NONE, edit(before, after));
                    default -> new RunData.Change(field, initial, text(change.after()), null);
                });
        return changes.size() - 1;
    }

    int add(ServiceLog.Change change) {
        changes.add(new RunData.Change(texts.add(change.field()), null, text(change.value()), null));
        return changes.size() - 1;
    }

    RunData.InitialField initial(int node, Event.Changed field) {
        List<Integer> elements =
                elements(field.after()).stream().map(this::text).toList();
        return new RunData.InitialField(node, texts.add(field.field()), elements, field.after() instanceof List);
    }

    /** Makes the next change of each of this node's fields carry its previous value, as the node has lost its state. */
    void forget(String node) {
        lastValues.keySet().removeIf(field -> field.node().equals(node));
    }

    List<RunData.Change> changes() {
        return changes;
    }

    private static List<?> elements(Object value) {
        return switch (value) {
            case null -> List.of();
            case List<?> list -> list;
            default -> List.of(value);
        };
    }

    /** The edit is always correct. It is also minimal if the elements are distinct and keep their order. */
    private RunData.Edit edit(List<?> before, List<?> after) {
        Set<Object> kept = new HashSet<>(after);
        var removed = new ArrayList<Integer>();
        var added = new ArrayList<RunData.Element>();
        int old = 0;
        for (int position = 0; position < after.size(); position++) {
            while (old < before.size() && !kept.contains(before.get(old))) {
                removed.add(old);
                old++;
            }
            if (old < before.size() && before.get(old).equals(after.get(position))) {
                old++;
            } else {
                added.add(new RunData.Element(position, text(after.get(position))));
            }
        }
        for (; old < before.size(); old++) {
            removed.add(old);
        }
        return new RunData.Edit(removed, added);
    }

    private int text(Object element) {
        return texts.add(String.valueOf(element));
    }
}
