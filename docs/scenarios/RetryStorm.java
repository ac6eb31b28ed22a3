package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import node.Node;
import node.RpcError;
import scenarios.RetryingNode.Policy;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import sim.Cluster;
import sim.Simulator;

/** A store that can serve 1,000 requests per second gets 600, apart from one second with 1,400. */
public final class RetryStorm {
    private static final Duration SERVICE_TIME = ofMillis(1);
    private static final int NODES = 5;
    private static final int USUAL_RATE = 600;
    private static final int BURST_RATE = 1_400;
    private static final int BURST_SECOND = 2;
    private static final int SECONDS = 10;

    /** What happened in one second of a run. */
    public record Second(long successes, long storeRequests) {}

    /** One run, with a policy for retries. */
    public record Run(String policy, List<Second> seconds) {}

    private final Cluster<RetryingNode> cluster;
    private final Node client;
    private int rate;
    private long successes;

    private RetryStorm(Simulator simulator, Policy policy) {
        cluster = simulator.serviceTime(SERVICE_TIME).cluster(NODES, () -> new RetryingNode(policy));
        client = cluster.addClient(new Node() {});
    }

    /** Returns a run for each policy: retrying at once, with backoff, and within a budget. */
    public static List<Run> runs(long seed) {
        var runs = new ArrayList<Run>();
        for (Policy policy : Policy.values()) {
            try (var simulator = new Simulator(seed)) {
                runs.add(new Run(policy.label, new RetryStorm(simulator, policy).run()));
            }
        }
        return runs;
    }

    private List<Second> run() {
        var seconds = new ArrayList<Second>();
        rate = USUAL_RATE;
        cluster.execute(() -> client.go(this::sendRequests));
        for (int second = 0; second < SECONDS; second++) {
            rate = second == BURST_SECOND ? BURST_RATE : USUAL_RATE;
            successes = 0;
            long writesBefore = writes();
            cluster.runFor(ofSeconds(1));
            seconds.add(new Second(successes, writes() - writesBefore));
        }
        return seconds;
    }

    private long writes() {
        return cluster.engine().network().traffic().betweenServers("write");
    }

    private void sendRequests() {
        for (int value = 0; ; value++) {
            double gapSeconds = -StrictMath.log(1 - client.random().nextDouble()) / rate;
            client.sleep(Duration.ofNanos((long) (gapSeconds * 1e9)));
            var request = new RetryingNode.Save(value);
            client.go(() -> save(request));
        }
    }

    private void save(RetryingNode.Save request) {
        try {
            client.rpc("n" + request.value() % NODES, request, ofSeconds(5));
            successes++;
        } catch (RpcError _) {
            // It does not count.
        }
    }

    static List<List<String>> table(List<Run> runs) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of(
                "policy",
                "successes in the first second",
                "successes in the tenth",
                "requests to the store in the tenth"));
        for (Run run : runs) {
            Second last = run.seconds.getLast();
            rows.add(List.of(
                    run.policy,
                    String.valueOf(run.seconds.getFirst().successes),
                    String.valueOf(last.successes),
                    String.valueOf(last.storeRequests)));
        }
        return rows;
    }

    static String plot(List<Run> runs) {
        var chart = new Chart(
                "Successful requests per second, before and after a burst",
                Axis.fromZero("time (s)"),
                Axis.fromZero("successful requests per second"));
        chart.shade("burst", BURST_SECOND, BURST_SECOND + 1);
        for (Run run : runs) {
            List<Point> points = IntStream.range(0, SECONDS)
                    .mapToObj(second -> new Point(second + 0.5, run.seconds.get(second).successes))
                    .toList();
            chart.curve(run.policy, points);
        }
        return chart.svg();
    }
}
