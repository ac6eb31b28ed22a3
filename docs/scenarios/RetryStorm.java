package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import scenarios.RetryingNode.Policy;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import sim.Cluster;
import sim.Load;
import sim.Simulator;
import sim.load.LoadResult;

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

    private RetryStorm() {}

    /** Returns a run for each policy: retrying at once, with backoff, and within a budget. */
    public static List<Run> runs(long seed) {
        var runs = new ArrayList<Run>();
        for (Policy policy : Policy.values()) {
            try (var simulator = new Simulator(seed)) {
                runs.add(new Run(policy.label, run(simulator, policy)));
            }
        }
        return runs;
    }

    private static List<Second> run(Simulator simulator, Policy policy) {
        Cluster<RetryingNode> cluster =
                simulator.serviceTime(SERVICE_TIME).cluster(NODES, () -> new RetryingNode(policy));
        Load load = cluster.startLoad(USUAL_RATE, RetryingNode.Save::new);
        var storeRequests = new ArrayList<Long>();
        for (int second = 0; second < SECONDS; second++) {
            load.setRate(second == BURST_SECOND ? BURST_RATE : USUAL_RATE);
            long before = writes(cluster);
            cluster.runFor(ofSeconds(1));
            storeRequests.add(writes(cluster) - before);
        }
        LoadResult result = load.stop();
        return IntStream.range(0, SECONDS)
                .mapToObj(second -> new Second(result.second(second).successes(), storeRequests.get(second)))
                .toList();
    }

    private static long writes(Cluster<RetryingNode> cluster) {
        return cluster.engine().network().traffic().betweenServers("write");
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
