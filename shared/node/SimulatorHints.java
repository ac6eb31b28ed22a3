package node;

/**
 * Tells the simulator where a node is most likely to go wrong, so that stress runs find its bugs sooner:
 *
 * <pre>{@code
 * hints.mark("became leader");
 * int batchSize = hints.vary("batch size", 64, 1, 2);
 * }</pre>
 *
 * <p>Only labels matter in other simulated runs, and in a process hints change nothing.
 */
public final class SimulatorHints {
    private final Node node;

    public SimulatorHints(Node node) {
        this.node = node;
    }

    /** Marks a moment at which a fault of this node would be awkward. A stress run may aim one at it. */
    public void mark(String moment) {
        node.context().requireStarted("SimulatorHints.mark()").mark(moment);
    }

    /**
     * Sets one of this node's labels, such as its {@code "group"} or its {@code "role"}. The cluster view shows labels,
     * and faults are aimed by them. An empty value removes a label, and a crash removes all but the group.
     */
    public void label(String name, String value) {
        node.context().requireStarted("SimulatorHints.label()").label(name, value);
    }

    /**
     * Returns {@code usual}, or in a stress run any of the values. All nodes get the same value for the whole run. The
     * node must be correct with each of them.
     *
     * @param others values that make rare code run often, such as a tiny batch size
     */
    public int vary(String name, int usual, int... others) {
        return node.context().requireStarted("SimulatorHints.vary()").vary(name, usual, others);
    }
}
