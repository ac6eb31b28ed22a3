package kv;

import node.Node;

/** Which life of a node this is. A node that begins anew remembers nothing, so it has to ask the services. */
public final class Incarnation {
    private Incarnation() {}

    /**
     * Leaves a mark under the node's id in lin-kv, and asks lin-tso where another life's is there. To be called once in a life.
     * It awaits, and asks until it is answered.
     *
     * @return 0 in the first life that gets as far; in any other, more than any node has been told before
     */
    public static long of(Node node) {
        var marks = new Kv<>(node, Kv.LIN, Long.class);
        long mark = node.random().nextLong(); // by which a second attempt knows what the first has left
        boolean isFirst = node.retry(() -> marks.casOrCreate(node.id(), mark, mark));
        return isFirst ? 0 : node.retry(new Tso(node)::next) + 1;
    }
}
