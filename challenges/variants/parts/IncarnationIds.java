import node.Node;

/**
 * Names for incarnations. An <i>incarnation</i> is one run of a node, from its start to its crash. A restarted node has
 * the same node id but an empty memory, so whatever it numbers from scratch needs a name that its earlier incarnations
 * did not use.
 *
 * <p>The name is the node id and a random suffix, such as {@code n1-b0dd73e9}. It needs no disk and no service, but it
 * does not say which of two incarnations is the later one.
 */
final class IncarnationIds {
    private IncarnationIds() {}

    /** Returns a new id. Call this once, when the node is initialised. */
    static String create(Node node) {
        return node.id() + "-" + Integer.toHexString(node.random().nextInt());
    }

    static boolean belongsTo(String incarnationId, String nodeId) {
        return incarnationId.startsWith(nodeId + "-");
    }
}
