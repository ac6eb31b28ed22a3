package scenarios;

import bench.source.SourceProblem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import node.Node;
import node.Request;
import score.Experiments;
import sim.Cluster;

/** Measures what the checker of stage 4 does not ask for: whether a read sees every add that was acknowledged. */
final class CounterColumns {
    private static final List<String> VARIANTS = List.of(
            "4-one-key-plain",
            "4-one-key-write-first",
            "4-lin-kv",
            "4-one-key-cache",
            "4-buckets-plain",
            "4-buckets-ask",
            "4-buckets-ask-cached",
            "4-write-then-read",
            "4-shared-key");
    private static final int NODES = 3;
    private static final int ADDS = 100;
    private static final int SEEDS = 10;

    record Add(long delta) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(long value) {}

    private CounterColumns() {}

    static Experiments all() throws SourceProblem {
        var current = new TreeMap<>(Map.of("4", readsAreCurrent("4")));
        for (String variant : VARIANTS) {
            current.put(variant, readsAreCurrent("variants/" + variant));
        }
        var guarantee = new Experiments.Guarantee("reads are current, without partitions", current);
        return new Experiments(Experiments.VERSION, Map.of(), Map.of("current", guarantee), Map.of());
    }

    private static boolean readsAreCurrent(String design) throws SourceProblem {
        var nodes = Costs.load(design);
        return LongStream.rangeClosed(1, SEEDS)
                .allMatch(seed -> Costs.inCluster(nodes, NODES, seed, CounterColumns::seesEachAddAtOnce));
    }

    private static boolean seesEachAddAtOnce(Cluster<Node> cluster) {
        for (int sum = 1; sum <= ADDS; sum++) {
            cluster.client("n0").call(new Add(1));
            if (cluster.client("n1").call(new Read()).value() != sum) {
                return false;
            }
        }
        return true;
    }
}
