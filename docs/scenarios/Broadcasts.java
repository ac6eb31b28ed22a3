package scenarios;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import sim.Cluster;

/** The requests of stage 3. */
record Broadcasts(Cluster<Node> cluster) {
    record Topology(Map<String, List<String>> topology) implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<Integer> messages) {}

    /** Tells each node its neighbours in a grid that is filled row by row. */
    void suggestGrid(int columns) {
        List<String> nodes = cluster.nodeIds();
        for (int own = 0; own < nodes.size(); own++) {
            var neighbours = new ArrayList<String>();
            for (int other = 0; other < nodes.size(); other++) {
                int distance = Math.abs(own / columns - other / columns) + Math.abs(own % columns - other % columns);
                if (distance == 1) {
                    neighbours.add(nodes.get(other));
                }
            }
            cluster.client(nodes.get(own)).call(new Topology(Map.of(nodes.get(own), neighbours)));
        }
    }

    void send(String node, int value) {
        cluster.client(node).call(new Broadcast(value));
    }

    List<Integer> read(String node) {
        return cluster.client(node).call(new Read()).messages().stream()
                .sorted()
                .toList();
    }

    List<String> nodesWith(int value) {
        var inspector = new Inspector(cluster);
        return cluster.nodeIds().stream()
                .filter(node -> inspector.elements(node, "seen").contains(Integer.toString(value)))
                .toList();
    }
}
