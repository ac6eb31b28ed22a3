package bench.run;

import bench.workload.Client;
import bench.workload.Options;
import bench.workload.ReadBack;
import bench.workload.Workload;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import node.Node;
import node.RpcError;
import sim.engine.Engine;
import sim.event.Recorder;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;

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
    public static Optional<Durability> of(Supplier<? extends Node> nodes, Trial trial) {
        var workload = trial.workload();
        var options = trial.options();
        if (workload.readBack().isEmpty()) return Optional.empty();
        Predicate<Durability> holds = crash -> IntStream.range(0, options.nodeCount())
                .allMatch(node -> new Experiment<>(nodes, workload, options).outlives(crash, node));
        return Optional.of(!holds.test(ONE_CRASH) ? NONE : holds.test(ALL_CRASH) ? ALL_CRASH : ONE_CRASH);
    }

    /** One world: a write, a crash in the moment of its acknowledgement, more writes, and reads when all has settled. */
    private static final class Experiment<A> {
        private static final Duration QUIET = Duration.ofSeconds(10);
        private static final int READS_A_NODE = 20; // seq-kv may show an old state to the first ones

        private final ReadBack<A> readBack;
        private final Engine engine;
        private final Client<A> client;
        private boolean isShown;

        Experiment(Supplier<? extends Node> nodes, Workload<A> workload, Options options) {
            readBack = workload.readBack().orElseThrow();
            engine = Engines.seeded(nodes, new Trial(workload, options, Limits.NONE), 1, Recorder.NONE);
            client = workload.client(options);
        }

        boolean outlives(Durability crash, int node) {
            var writer = engine.nodeIds().get(node);
            Engines.run(engine, () -> {
                engine.clients().open("c0", client);
                try {
                    isShown = isShownAfter(writer, crash == ONE_CRASH ? List.of(writer) : engine.nodeIds());
                } catch (RpcError e) {
                    isShown = false; // it does not serve though nothing is cut: to a client that is a loss
                }
            });
            return isShown;
        }

        private boolean isShownAfter(String writer, List<String> victims) {
            begin(engine.nodeIds());
            var cut = new Act(Fault.PARTITION, 0, Cut.off(writer, engine.nodeIds()));
            engine.faults().begin(cut);
            long number = 100_000; // which no sum reaches by the later writes
            try {
                client.invoke(writer, readBack.write().apply(number));
            } catch (RpcError e) { // it acknowledges nothing alone
                engine.faults().end(cut);
                client.sleep(QUIET);
                number *= 10; // nor by the first, which may have been made
                client.invoke(writer, readBack.write().apply(number));
                engine.faults().begin(cut);
            }
            var crashes = victims.stream()
                    .map(id -> new Act(Fault.CRASH, 0, new Effect.Crash(id)))
                    .toList();
            crashes.forEach(engine.faults()::begin);
            client.sleep(QUIET);
            engine.faults().end(cut);
            crashes.forEach(engine.faults()::end);
            begin(victims);
            long later = 0; // a new life may write over what it has not read
            for (var id : engine.nodeIds()) client.invoke(id, readBack.write().apply(++later));
            client.sleep(QUIET);
            return somebodyShows(number);
        }

        private void begin(List<String> ids) {
            ids.forEach(engine::start);
            for (var id : ids) client.rpc(id, new Node.Init(id, engine.nodeIds()), QUIET);
            ids.forEach(client::setUp);
            client.sleep(QUIET);
        }

        private boolean somebodyShows(long number) {
            for (var id : engine.nodeIds())
                for (int i = 0; i < READS_A_NODE; i++)
                    for (var read : readBack.reads().apply(number))
                        if (readBack.shows().test(client.invoke(id, read), number)) return true;
            return false;
        }
    }
}
