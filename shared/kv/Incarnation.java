package kv;

import node.Node;

/** Which life of a node this is. A node that begins anew remembers nothing, so it has to ask the services. */
public final class Incarnation {
    private Incarnation() {}

    /**
     * Leaves a mark under the node's id in lin-kv, and asks lin-tso where one is there already. To be called once in a life. It
     * awaits, and asks until it is answered.
     *
     * @return 0 in the first life that gets as far; in any other, more than any node has been told before
     */
    public static long of(Node node) {
        var hasLived = new Kv<>(node, Kv.LIN, Boolean.class);
        if (node.retry(() -> hasLived.read(node.id())).isPresent()) return node.retry(new Tso(node)::next) + 1;
        node.retry(() -> hasLived.casOrCreate(node.id(), true, true));
        return 0;
    }
}
