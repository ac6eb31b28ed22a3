package scenarios;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
    private static final List<String> DESIGNS = List.of(
            "5c-slots", "5c-end-hints", "5c-commit-hints", "5c-cached-messages", "5c-batched-reads", "5c-cached-log");
    private static final String KEY = "k1";
    private static final int BACKLOG = 1000;
    private static final Duration WORK_PER_MESSAGE = Duration.ofMillis(2);

    /** The simulated network gets faster with use, which would favour a design that sends more to fill the log. */
    private static final int WARM_UP_POLLS = 25_000;

    private static final String CONTENTION =
            "--key-count 1 --concurrency 16 --max-writes-per-key 200 --latency 5 --time-limit 3";

    private static final int LOGS = 100;
    private static final int SEEDS = 3;

    record Send(String key, int msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    private LogColumns() {}

    static Experiments withACrashOrALongLog() throws SourceProblem {
        var shares = new TreeMap<String, Samples>();
        for (String design : List.of("5b", "variants/5b-single-owner")) {
            var nodes = Costs.load(design);
            List<Double> percent = LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> Costs.inCluster(nodes, 2, seed, LogColumns::percentOfLogsLost))
                    .toList();
            shares.put(design.replace("variants/", ""), new Samples(Map.of(Figure.MISSING.key(), percent)));
        }
        var lost = new Experiments.Measured("logs lost when n0 crashes (%)", Figure.MISSING, shares);
        var figures = new TreeMap<>(Map.of("lost", lost, "long", longLog()));
        figures.putAll(contended("5b"));
        return new Experiments(Experiments.VERSION, figures, Map.of(), Map.of());
    }

    private static Map<String, Experiments.Measured> contended(String design) throws SourceProblem {
        var run = new VariedRun("5c", CONTENTION, SEEDS);
        String condition = "with 16 clients on one log";
        return Map.of(
                "contended-servers", run.measure(Figure.SERVERS, condition, List.of(design)),
                "contended-ops", run.measure(Figure.OPS, condition, List.of(design)));
    }

    private static Experiments.Measured longLog() throws SourceProblem {
        var sizes = new TreeMap<String, Samples>();
        for (String design : List.of("5b-offsets-replicated", "5b-stop-at-gap", "5b-entry-a-message", "5b-list-cas")) {
            var nodes = Costs.load("variants/" + design);
            List<Double> bytes = LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> Costs.inCluster(nodes, 2, seed, LogColumns::bytesOfASendToALongLog))
                    .toList();
            sizes.put(design, new Samples(Map.of(Figure.BYTES.key(), bytes)));
        }
        return new Experiments.Measured("server bytes of a send to a log of 1,000 messages", Figure.BYTES, sizes);
    }

    private static double bytesOfASendToALongLog(Cluster<Node> cluster) {
        IntStream.range(0, BACKLOG).forEach(msg -> cluster.client("n0").call(new Send(KEY, msg)));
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
        var figures = new TreeMap<>(contended("variants/5c-cached-log"));
        figures.put("backlog", backlog());
        return new Experiments(Experiments.VERSION, figures, Map.of(), Map.of("down", LogOutage.observe()));
    }

    private static Experiments.Measured backlog() throws SourceProblem {
        var waits = new TreeMap<String, Samples>();
        for (String design : DESIGNS) {
            var nodes = Costs.load("variants/" + design);
            List<Double> millis = LongStream.rangeClosed(1, SEEDS)
                    .mapToObj(seed -> Costs.inCluster(nodes, 2, seed, LogColumns::backlogWait))
                    .map(wait -> (double) wait.toMillis())
                    .toList();
            waits.put(design, new Samples(Map.of(Figure.WAIT.key(), millis)));
        }
        return new Experiments.Measured("wait of a consumer with a backlog (ms)", Figure.WAIT, waits);
    }

    /** Returns how long a consumer on n1 waits in all for a log that was written through n0. */
    private static Duration backlogWait(Cluster<Node> cluster) {
        for (int poll = 0; poll < WARM_UP_POLLS; poll++) {
            pollAtN1(cluster, "unused", 0);
        }
        for (int msg = 0; msg < BACKLOG; msg++) {
            cluster.client("n0").call(new Send(KEY, msg));
        }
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
