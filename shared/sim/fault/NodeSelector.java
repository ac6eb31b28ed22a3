package sim.fault;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes nodes by their labels: {@code group("2").leader()}, or {@code labelled("zone", "west").majority()}.
 *
 * <p>Even without a selector, in a cluster with several groups half of all random partitions, pauses and crashes hit a
 * whole group, its majority or its leader. Maelstrom's partitions ignore groups.
 */
public record NodeSelector(Map<String, String> labels, Quantity quantity) {
    /** The label that random faults and the cluster view take for a node's group. */
    public static final String GROUP = "group";

    /** Which of the nodes with these labels are selected. */
    public enum Quantity {
        ALL,
        /** The first ones that make a majority. */
        MAJORITY,
        /** The one that got the labels last. */
        LATEST
    }

    public NodeSelector {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    public static NodeSelector all() {
        return new NodeSelector(Map.of(), Quantity.ALL);
    }

    public static NodeSelector labelled(String name, String value) {
        return all().and(name, value);
    }

    public static NodeSelector group(String group) {
        return labelled(GROUP, group);
    }

    public NodeSelector and(String name, String value) {
        var more = new TreeMap<>(labels);
        more.put(name, value);
        return new NodeSelector(more, quantity);
    }

    /** Selects the node whose {@code role} became {@code leader} last, since a deposed one may not have noticed yet. */
    public NodeSelector leader() {
        return new NodeSelector(and("role", "leader").labels(), Quantity.LATEST);
    }

    public NodeSelector majority() {
        return new NodeSelector(labels, Quantity.MAJORITY);
    }
}
