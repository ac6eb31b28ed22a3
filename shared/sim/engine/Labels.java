package sim.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import sim.fault.NodeSelector;

/**
 * The nodes' labels, such as a group or a role. A crash removes those that the node gave itself, apart from its group:
 * a leader that is down is no leader. Labels from outside stay.
 */
public final class Labels {

    private record Label(String value, boolean survivesCrash, long sequence) {}

    private final Engine engine;
    private final Map<String, Map<String, Label>> byNode = new HashMap<>();
    private final List<BiConsumer<String, String>> listeners = new ArrayList<>();
    private long changes;

    Labels(Engine engine) {
        this.engine = engine;
    }

    /** Labels a node from outside. An empty value removes the label. */
    public void set(String node, String name, String value) {
        put(node, name, value, true);
    }

    /** Adds a listener, which gets the node and the name of each label that changes. */
    public void onChange(BiConsumer<String, String> listener) {
        listeners.add(listener);
    }

    void setByNode(String node, String name, String value) {
        put(node, name, value, name.equals(NodeSelector.GROUP));
    }

    private void put(String node, String name, String value, boolean survivesCrash) {
        Objects.requireNonNull(value, "a label's value cannot be null; an empty one removes the label");
        if (!value.equals(get(node, name))) {
            changes++;
            labelsOf(node).put(name, new Label(value, survivesCrash, changes));
            engine.recorder().labelled(node, name, value);
            listeners.forEach(listener -> listener.accept(node, name));
        }
    }

    void crashed(String node) {
        new TreeMap<>(labelsOf(node)).forEach((name, label) -> {
            if (!label.survivesCrash()) {
                setByNode(node, name, "");
            }
        });
    }

    /** Returns a label's value, which is empty if the node has no such label. */
    public String get(String node, String name) {
        Label label = labelsOf(node).get(name);
        return label == null ? "" : label.value();
    }

    /** Returns the selected nodes in the order of {@link Engine#nodeIds}. A retired node is never selected. */
    public List<String> select(NodeSelector selector) {
        List<String> matches = engine.currentNodeIds().stream()
                .filter(node -> hasAll(node, selector.labels()))
                .toList();
        return switch (selector.quantity()) {
            case ALL -> matches;
            case MAJORITY -> matches.stream().limit(matches.size() / 2 + 1).toList();
            case LATEST ->
                matches.stream()
                        .max(Comparator.comparingLong(
                                node -> lastChange(node, selector.labels().keySet())))
                        .stream()
                        .toList();
        };
    }

    /** Returns the nodes in the same group as {@code node}, which are none if it has no group. */
    public List<String> groupOf(String node) {
        String group = get(node, NodeSelector.GROUP);
        return group.isEmpty() ? List.of() : select(NodeSelector.group(group));
    }

    private boolean hasAll(String node, Map<String, String> labels) {
        return labels.entrySet().stream()
                .allMatch(label -> get(node, label.getKey()).equals(label.getValue()));
    }

    private long lastChange(String node, Set<String> names) {
        return labelsOf(node).entrySet().stream()
                .filter(label -> names.contains(label.getKey()))
                .mapToLong(label -> label.getValue().sequence())
                .max()
                .orElse(0);
    }

    private Map<String, Label> labelsOf(String node) {
        return byNode.computeIfAbsent(node, _ -> new HashMap<>());
    }
}
