package bench.workload;

import bench.run.Arguments;
import bench.workload.Options.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import node.Node;
import sim.Simulator;

/** One node and one client, face to face on a network of their own. */
final class Table {
    private Table() {}

    private static final Options USUAL = options(1, 4, Topology.GRID, 16); // to parse them takes milliseconds

    static Options options(int nodeCount, int concurrency, Topology topology, int maxWritesPerKey) {
        return Arguments.parse(
                "--rate 100 --time-limit 20 --node-count %d --concurrency %d --topology %s --max-writes-per-key %d"
                        .formatted(nodeCount, concurrency, topology.name().toLowerCase(Locale.ROOT), maxWritesPerKey),
                List.of());
    }

    static Options options() {
        return USUAL;
    }

    @SuppressWarnings("unchecked") // a test knows its workload's actions
    static <A> Workload<A> workload(String name) {
        return (Workload<A>) Workloads.named(name);
    }

    /** Returns what a client of the workload makes of one action. */
    static <A> A invoke(Workload<A> workload, Node node, A action) {
        var completed = new ArrayList<A>();
        talk(workload, options(), node, client -> completed.add(client.invoke("n0", action)));
        return completed.getFirst();
    }

    /** Lets a client of the workload talk to {@code node}, which is known as n0. What {@code talk} throws comes out here. */
    static <A> void talk(Workload<A> workload, Options options, Node node, Consumer<Client<A>> talk) {
        try (var simulator = new Simulator(1)) {
            var cluster = simulator.cluster(1, () -> node);
            var client = cluster.addClient(workload.client(options));
            cluster.execute(() -> talk.accept(client));
        }
    }
}
