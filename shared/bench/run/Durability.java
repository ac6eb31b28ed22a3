package bench.run;

import bench.workload.Client;
import bench.workload.Options;
import bench.workload.ReadBack;
import bench.workload.Workload;
import bench.workload.Workloads;
import bench.world.Randomness;
import bench.world.VirtualTime;
import bench.world.World;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Fault;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import node.Node;
import node.RpcError;

/**
 * What an acknowledgement is worth: which crashes the write outlives, from the least to the most. Seeds do not tell: they seldom
 * crash a node at the worst moment, and read committed allows a store to forget. So we try that moment, at each node in turn.
 */
public enum Durability {
    NONE("no"),
    /** Of the node that acknowledged it, even if that was cut off from the others. */
    ONE_CRASH("one crash"),
    /** Of all nodes at once. */
    ALL_CRASH("all crash");

    private final String words;

    Durability(String words) {
        this.words = words;
    }

    /** As tables and JSON have it. */
    @JsonValue
    public String words() {
        return words;
    }

    /** @return nothing where the workload has no {@link ReadBack} */
    public static Optional<Durability> of(Supplier<? extends Node> nodes, Options options) {
        var workload = Workloads.named(options.workload());
        if (workload.readBack().isEmpty()) return Optional.empty();
        Predicate<Durability> holds = crash -> IntStream.range(0, options.nodeCount())
                .allMatch(node -> new Experiment<>(nodes, workload, options).outlives(crash, node));
        return Optional.of(!holds.test(ONE_CRASH) ? NONE : holds.test(ALL_CRASH) ? ALL_CRASH : ONE_CRASH);
    }

    /** One world: a write, a crash in the moment of its acknowledgement, more writes, and reads when all has settled. */
    private static final class Experiment<A> {
        private static final Duration QUIET = Duration.ofSeconds(10);
        private static final int READS_A_NODE = 20; // seq-kv may show an old state to the first ones

        private final Supplier<? extends Node> nodes;
        private final ReadBack<A> readBack;
        private final World world;
        private final Client<A> client;
        private boolean isShown;

        Experiment(Supplier<? extends Node> nodes, Workload<A> workload, Options options) {
            this.nodes = nodes;
            readBack = workload.readBack().orElseThrow();
            var randomness = new Randomness(1);
            world = new World(new VirtualTime(randomness.stream("ties"), null), options, randomness);
            client = workload.client(options);
        }

        boolean outlives(Durability crash, int node) {
            var writer = world.nodeIds().get(node);
            Simulation.run(world, () -> {
                world.settle("c0", client);
                client.join("c0");
                try {
                    isShown = isShownAfter(writer, crash == ONE_CRASH ? List.of(writer) : world.nodeIds());
                } catch (RpcError e) {
                    isShown = false; // it does not serve though nothing is cut: to a client that is a loss
                }
            });
            return isShown;
        }

        private boolean isShownAfter(String writer, List<String> victims) {
            begin(world.nodeIds());
            var cut = new Act(Fault.PARTITION, 0, Cut.off(writer, world.nodeIds()));
            world.begin(cut);
            long number = 100_000; // which no sum reaches by the later writes
            try {
                client.invoke(writer, readBack.write().apply(number));
            } catch (RpcError e) { // it acknowledges nothing alone
                world.end(cut);
                client.sleep(QUIET);
                number *= 10; // nor by the first, which may have been made
                client.invoke(writer, readBack.write().apply(number));
                world.begin(cut);
            }
            victims.forEach(world::remove);
            client.sleep(QUIET);
            world.end(cut);
            begin(victims);
            long later = 0; // a new life may write over what it has not read
            for (var id : world.nodeIds()) client.invoke(id, readBack.write().apply(++later));
            client.sleep(QUIET);
            return somebodyShows(number);
        }

        private void begin(List<String> ids) {
            for (var id : ids) world.start(id, nodes);
            for (var id : ids) client.rpc(id, new Node.Init(id, world.nodeIds()), QUIET);
            ids.forEach(client::setUp);
            client.sleep(QUIET);
        }

        private boolean somebodyShows(long number) {
            for (var id : world.nodeIds())
                for (int i = 0; i < READS_A_NODE; i++)
                    for (var read : readBack.reads().apply(number))
                        if (readBack.shows().test(client.invoke(id, read), number)) return true;
            return false;
        }
    }
}
