package node;

/**
 * Lets a node state what must hold across the whole cluster, so that the simulator can stop a run at the first
 * violation, long before a client would notice it:
 *
 * <pre>{@code
 * invariants.agree("leader of term " + term, id());
 * }</pre>
 *
 * <p>For a property of one node, use Java's {@code assert}. In a process, the calls here do nothing.
 */
public final class Invariants {
    private final Node node;
    private final String suffix;

    public Invariants(Node node) {
        this(node, "");
    }

    private Invariants(Node node, String suffix) {
        this.node = node;
        this.suffix = suffix;
    }

    /**
     * Returns invariants that are compared only with those of the same scope. Within {@code "group 2"}, the name
     * {@code "leader of term 3"} becomes {@code "leader of term 3 in group 2"}.
     */
    public Invariants within(String scope) {
        return new Invariants(node, " in " + scope + suffix);
    }

    /**
     * Declares that {@code name} has this value on every node for the rest of the run, also after restarts. The run
     * fails as soon as any node declares another value.
     *
     * @param value anything that could be part of a message. Values are compared as JSON, so use a sorted collection
     *     in place of a {@code HashSet}.
     */
    public void agree(String name, Object value) {
        node.context().requireStarted("Invariants.agree()").agree(name + suffix, value);
    }
}
