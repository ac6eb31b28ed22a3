package scenarios;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import node.Json;
import node.Node;
import node.Request;
import score.Experiments;
import score.Figure;
import score.Samples;
import sim.Cluster;

/** Measures what the official runs of 5b and 5c lack: crashes, long logs and contention. The chapters describe the methods. */
final class LogColumns {
    private static final String KEY = "k1";
    private static final int BACKLOG = 1000;
    private static final Duration WORK_PER_MESSAGE = Duration.ofMillis(2);

    /** They go to logs of ten messages each. */
    private static final int LATER_MESSAGES = 20_000;

    /** Of 100 KB each, which is twice as much as the solution's cache holds. */
    private static final int LARGE_MESSAGES = 100;

    private static final String CONTENTION =
            "--key-count 1 --concurrency 16 --max-writes-per-key 200 --latency 5 --time-limit 3";

    private static final List<String> READERS = List.of(
            "5b",
            "variants/5c-cached",
            "variants/5c-batched",
            "variants/5c-prefetch",
            "variants/5c-one-sequence",
            "variants/5c-rounds",
            "5c",
            "variants/5c-no-prefetch",
            "variants/5c-single-reads");
    private static final List<String> WRITERS = List.of("variants/5c-rounds", "variants/5c-fixed-writer", "5c");
    private static final List<String> OWNERS = List.of("variants/5c-single-owner", "variants/5c-owners");

    private static final int LOGS = 100;
    private static final int SEEDS = 3;

    record Send(String key, int msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    private LogColumns() {}

    static Experiments withALongLog() throws SourceProblem {
        var figures = new TreeMap<>(Map.of("long", longLog(), "restart", restart("5b")));
        return new Experiments(Experiments.VERSION, figures, Map.of(), Map.of());
    }

    private static Experiments.Measured restart(String design) throws SourceProblem {
        return waits("first poll after a restart", List.of(design), LogColumns::restartWait);
    }

    private static Experiments.Measured lostLogs() throws SourceProblem {
        return inClusters("logs lost when n0 crashes (%)", Figure.MISSING, OWNERS, LogColumns::percentOfLogsLost);
    }

    private static Experiments.Measured longLog() throws SourceProblem {
        var designs =
                List.of("variants/5b-offsets-replicated", "variants/5b-entry-a-message", "5b", "variants/5b-list-cas");
        String heading = "server bytes of a send to a log of 1,000 messages";
        return inClusters(heading, Figure.BYTES, designs, LogColumns::bytesOfASendToALongLog);
    }

    private static double bytesOfASendToALongLog(Cluster<Node> cluster) {
        sendBacklog(cluster);
        cluster.runFor(Duration.ofSeconds(1));
        var inspector = new Inspector(cluster);
        int earlier = inspector.serverMessages().size();
        cluster.client("n0").call(new Send(KEY, BACKLOG));
        cluster.runFor(Duration.ofSeconds(1));
        return inspector.serverMessages().stream()
                .skip(earlier)
                .mapToInt(sent -> Json.MAPPER.writeValueAsBytes(sent.message()).length)
                .sum();
    }

    private static double percentOfLogsLost(Cluster<Node> cluster) {
        List<String> keys = IntStream.range(0, LOGS).mapToObj(String::valueOf).toList();
        keys.forEach(key -> cluster.client("n1").call(new Send(key, 1)));
        cluster.crash("n0");
        cluster.restart("n0");
        long lost =
                keys.stream().filter(key -> pollAtN1(cluster, key, 0).isEmpty()).count();
        return 100.0 * lost / LOGS;
    }

    static List<List<Long>> pollAtN1(Cluster<Node> cluster, String key, long offset) {
        return cluster.client("n1").call(new Poll(Map.of(key, offset))).msgs().getOrDefault(key, List.of());
    }

    static Experiments withABacklogOrANodeDown() throws SourceProblem {
        var crowd = new VariedRun("5c", "--node-count 9 --latency 5 --time-limit 5", SEEDS);
        var manyKeys = new VariedRun("5c", "--node-count 5 --time-limit 2", 10);
        var hotKey = new VariedRun("5c", "--node-count 5 --time-limit 2 --key-count 1 --max-writes-per-key 2000", 40);
        var contention = new VariedRun("5c", CONTENTION, SEEDS);
        var figures = new TreeMap<String, Experiments.Measured>();
        figures.put("crowd-servers", crowd.serverMessages("on nine nodes", WRITERS));
        figures.put("handed", waits("a send that is handed over", List.of("5c"), LogColumns::handOverWait));
        figures.put("takeover", waits("a send after the writer's crash", List.of("5c"), LogColumns::takeoverWait));
        figures.put("cut-off", waits("a send after a partition", List.of("5c"), LogColumns::partitionWait));
        figures.put("spread", manyKeys.measure(Figure.BUSIEST, "with many keys", OWNERS));
        figures.put("hot", hotKey.measure(Figure.BUSIEST, "with one key", OWNERS));
        figures.put(
                "contended-ops",
                contention.measure(Figure.OPS, "with 16 clients on one log", List.of("5c", "variants/5c-owners")));
        figures.put("lost", lostLogs());
        figures.put("backlog", waits("wait of a consumer with a backlog", READERS, LogColumns::backlogWait));
        figures.put("restart", restart("5c"));
        return new Experiments(Experiments.VERSION, figures, Map.of(), Map.of("down", LogOutage.observe()));
    }

    private static Experiments.Measured waits(
            String heading, List<String> designs, Function<Cluster<Node>, Duration> experiment) throws SourceProblem {
        return inClusters(
                heading + " (ms)", Figure.WAIT, designs, experiment.andThen(wait -> (double) wait.toMillis()));
    }

    /** Makes the experiment on two nodes of each design, once for each seed. */
    private static Experiments.Measured inClusters(
            String heading, Figure figure, List<String> designs, Function<Cluster<Node>, Double> experiment)
            throws SourceProblem {
        var byDesign = new TreeMap<String, Samples>();
        for (String design : designs) {
            var nodes = Costs.load(design);
            List<Double> values = LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> Costs.inCluster(nodes, 2, seed, experiment))
                    .toList();
            byDesign.put(design.replace("variants/", ""), new Samples(Map.of(figure.key(), values)));
        }
        return new Experiments.Measured(heading, figure, byDesign);
    }

    private static void sendBacklog(Cluster<Node> cluster) {
        IntStream.range(0, BACKLOG).forEach(msg -> cluster.client("n0").call(new Send(KEY, msg)));
    }

    /** Lets n1 apply the sequence, if its design has one. At one slot per round trip, no client would wait that long. */
    private static void letN1CatchUp(Cluster<Node> cluster) {
        cluster.client("n1").send(new Poll(Map.of("large", 0L)));
        cluster.runFor(Duration.ofSeconds(15));
    }

    /** Sends large messages through n1, which evict the backlog from its cache. */
    private static void evictBacklog(Cluster<Node> cluster) {
        record Send(String key, String msg) implements Request<SendOk> {}
        var large = new Send("large", "x".repeat(100_000));
        IntStream.range(0, LARGE_MESSAGES).forEach(_ -> cluster.client("n1").call(large));
    }

    private static Duration handOverWait(Cluster<Node> cluster) {
        return waitOfASendAtN1(cluster, () -> {});
    }

    private static Duration takeoverWait(Cluster<Node> cluster) {
        return waitOfASendAtN1(cluster, () -> cluster.crash("n0"));
    }

    private static Duration partitionWait(Cluster<Node> cluster) {
        return waitOfASendAtN1(cluster, () -> cluster.network().isolate("n0"));
    }

    /** Lets n1 time a hand-over, and causes the fault. Then n1 gets one send, while n0 gets one every millisecond. */
    private static Duration waitOfASendAtN1(Cluster<Node> cluster, Runnable fault) {
        cluster.client("n1").call(new Send(KEY, 0));
        cluster.runFor(Duration.ofSeconds(1));
        fault.run();
        Duration start = cluster.elapsed();
        var reply = cluster.client("n1").send(new Send(KEY, 1));
        for (int msg = 2; !reply.isDone(); msg++) {
            cluster.client("n0").send(new Send(KEY, msg));
            cluster.runFor(Duration.ofMillis(1));
        }
        reply.await();
        return cluster.elapsed().minus(start);
    }

    private static Duration restartWait(Cluster<Node> cluster) {
        sendBacklog(cluster);
        IntStream.range(0, LATER_MESSAGES).forEach(msg -> cluster.client("n0").call(new Send("log " + msg / 10, msg)));
        cluster.restart("n1");
        Duration start = cluster.elapsed();
        if (pollAtN1(cluster, "log 0", 0).isEmpty()) {
            throw new IllegalStateException("the restarted node has lost a log");
        }
        return cluster.elapsed().minus(start);
    }

    /** Returns how long a consumer on n1 waits in all for the backlog. */
    private static Duration backlogWait(Cluster<Node> cluster) {
        sendBacklog(cluster);
        letN1CatchUp(cluster);
        evictBacklog(cluster);
        Duration wait = Duration.ZERO;
        long offset = 0;
        while (offset < BACKLOG) {
            Duration start = cluster.elapsed();
            int received = pollAtN1(cluster, KEY, offset).size();
            if (received == 0) {
                throw new IllegalStateException("the log ends at offset " + offset);
            }
            wait = wait.plus(cluster.elapsed().minus(start));
            cluster.runFor(WORK_PER_MESSAGE.multipliedBy(received));
            offset += received;
        }
        return wait;
    }
}
