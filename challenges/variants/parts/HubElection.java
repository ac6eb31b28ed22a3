import node.Node;

/**
 * One node's opinion of which node is the hub.
 *
 * <p>Nodes count hub changes in a <i>view</i> number. The hub of view v is node v modulo the number of nodes: with five
 * nodes, n0 in view 0, n3 in view 3 and n1 in view 6. A node takes over by moving to the next view in which it is the
 * hub. Every message carries the sender's view and the highest view wins, so there is no vote.
 *
 * <p>This is much weaker than the leader election of a consensus protocol. During a partition each side may have its
 * own hub. That is safe here, because a hub only forwards values and decides nothing.
 *
 * <p>Views only grow, so a replaced hub does not get its role back when it recovers. This is deliberate: an overloaded
 * hub looks healthy as soon as it is relieved, and would otherwise be overloaded again and again.
 */
final class HubElection {
    private final Node node;
    private int view;

    HubElection(Node node) {
        this.node = node;
    }

    int view() {
        return view;
    }

    /** Follows another node's view if it is newer. */
    void observe(int otherView) {
        view = Math.max(view, otherView);
    }

    String hub() {
        return nodeAt(view);
    }

    boolean isHub() {
        return hub().equals(node.id());
    }

    void becomeHub() {
        while (!isHub()) {
            view++;
        }
    }

    /** Returns the first leaf after this node in the ring of all nodes, or this node if there is no other leaf. */
    String nextLeaf() {
        int position = node.nodes().indexOf(node.id());
        var next = nodeAt(position + 1);
        return next.equals(hub()) ? nodeAt(position + 2) : next;
    }

    private String nodeAt(int position) {
        return node.nodes().get(Math.floorMod(position, node.nodes().size()));
    }
}
