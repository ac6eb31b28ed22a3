package scenarios;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import node.Node;
import score.Experiments;
import sim.Cluster;

/** Observes what chapter 5c's logs can still do while one node of three is down. */
final class LogOutage {
    private static final List<String> DESIGNS = List.of(
            "5c", "variants/5c-watermark", "variants/5c-journal", "variants/5c-majority", "5b", "variants/5c-owners");
    private static final int NODES = 3;
    private static final int LOGS = 30;
    private static final int SEEDS = 3;

    /** Far longer than any design's lag while all nodes are up. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private LogOutage() {}

    static Experiments.Observation observe() throws SourceProblem {
        var byDesign = new TreeMap<String, String>();
        for (String design : DESIGNS) {
            var nodes = Costs.load(design);
            List<String> outcomes = LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> Costs.inCluster(nodes, NODES, seed, LogOutage::whatWorks))
                    .distinct()
                    .toList();
            if (outcomes.size() > 1) {
                throw new IllegalStateException("the seeds of " + design + " disagree: " + outcomes);
            }
            byDesign.put(design.replace("variants/", ""), outcomes.getFirst());
        }
        return new Experiments.Observation("works while one node of three is down", byDesign);
    }

    /** Crashes n2, sends a message to each log through n0, and later polls for them at n1. */
    private static String whatWorks(Cluster<Node> cluster) {
        cluster.crash("n2");
        List<String> keys = IntStream.range(0, LOGS).mapToObj(String::valueOf).toList();
        var sends = keys.stream()
                .map(key -> cluster.client("n0").send(new LogColumns.Send(key, 1)))
                .toList();
        cluster.runFor(PATIENCE);
        long acknowledged = sends.stream().filter(Shards::succeeds).count();
        long polled = keys.stream()
                .filter(key -> !LogColumns.pollAtN1(cluster, key, 0).isEmpty())
                .count();
        if (polled == acknowledged) {
            return polled == LOGS ? "sends and polls" : "sends and polls, for %d of %d logs".formatted(polled, LOGS);
        }
        if (acknowledged == LOGS && polled == 0) {
            return "sends, but polls show nothing new";
        }
        return "%d sends and %d polls, of %d each".formatted(acknowledged, polled, LOGS);
    }
}
