package bench.checker.election;

/**
 * Asks a node for its term and its leader.
 *
 * @param value null until the node has replied
 */
public record Status(View value) {
    /**
     * What {@code node} believes.
     *
     * @param leader the leader of {@code term}, or null if the node knows of none
     */
    public record View(String node, long term, String leader) {}
}
