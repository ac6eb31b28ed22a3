///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES Scenarios.java
//MAIN scenarios.Costs

package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import node.Json;
import node.Node;
import score.Experiments;
import score.plot.PictureStyle;
import sim.Cluster;
import sim.PendingReply;
import sim.Simulator;
import text.MarkupTable;

/** Measures a chapter's other tables: a trade-off that the official run does not show, or a worked example. */
public final class Costs {
    private static final int SEEDS = 21;
    private static final Duration LONGEST_GAP = ofSeconds(60);

    private Costs() {}

    public static void main(String[] arguments) throws IOException, SourceProblem {
        String stage = String.join(" ", arguments);
        switch (stage) {
            case "3e experiments" -> write("3e", BroadcastColumns.underLoad());
            case "4 experiments" -> write("4", CounterColumns.all());
            case "5b experiments" -> write("5b", LogColumns.withALongLog());
            case "5c experiments" -> write("5c", LogColumns.withABacklogOrANodeDown());
            case "6c experiments" -> write("6c", TransactionColumns.all());
            default -> writeTable(stage, arguments);
        }
    }

    private static void write(String stage, Experiments experiments) throws IOException {
        String json = Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(experiments);
        Files.writeString(Repository.root().resolve(Experiments.file(stage)), json + "\n");
    }

    private static void writeTable(String stage, String[] arguments) throws IOException, SourceProblem {
        List<List<String>> rows = switch (stage) {
            case "5c published" -> PublishedLog.besideOurs();
            case "5c-choosing" -> LogCosts.underPartitions();
            case "8b" -> RaftCosts.deafLeader();
            case "8b example" -> WorkedExamples.write();
            case "8b leader" -> LeaderLoad.table();
            case "8d" -> RaftCosts.snapshots();
            case "8d large" -> RaftCosts.snapshotsOfALargeStore();
            case "8e" -> RaftCosts.membershipChanges();
            case "9a" -> ShardingCosts.groups();
            case "9b" -> ShardingCosts.moves();
            case "9c" -> ShardingCosts.transactions();
            case "9c example" -> WorkedExamples.transaction();
            case "load" -> retryStorm();
            default -> List.of();
        };
        if (rows.isEmpty()) {
            System.err.println("Usage: ./jbang run docs/scenarios/Costs.java STAGE [TABLE],"
                    + " as the header of that stage's chapter has it");
            System.exit(ExitCodes.USAGE);
        }
        String name = arguments.length == 1 ? stage + "-costs" : String.join("-", arguments);
        Path file = Repository.root().resolve("docs/measured/stages/" + name + ".adoc");
        Files.writeString(file, new MarkupTable(rows.getFirst(), rows.subList(1, rows.size())).asciiDoc());
        new TextTable(rows, "  ").lines().forEach(System.out::println);
    }

    private static List<List<String>> retryStorm() throws IOException {
        List<RetryStorm.Run> runs = RetryStorm.runs(1);
        String svg = PictureStyle.read(Repository.root()).embedIn(RetryStorm.plot(runs));
        Files.writeString(Repository.root().resolve("docs/measured/stages/load-storm.svg"), svg);
        return RetryStorm.table(runs);
    }

    /** @param name a file in {@code challenges}, without its extension */
    static Path file(String name) {
        return Repository.root().resolve("challenges/" + name + ".java");
    }

    static Nodes load(String name) throws SourceProblem {
        return NodeSource.read(file(name)).load();
    }

    /** Measures a cluster with a latency of 5 ms, which has had a second to elect its leaders. */
    static <T> T inCluster(Nodes nodes, int size, long seed, Function<Cluster<Node>, T> measurement) {
        try (var simulator = new Simulator(seed)) {
            Cluster<Node> cluster = simulator.latency(ofMillis(5)).cluster(size, nodes);
            cluster.runFor(ofSeconds(1).plusMillis(simulator.random().nextInt(100))); // at any phase of the timers
            return measurement.apply(cluster);
        }
    }

    /** Measures once for each seed, and returns a cell such as {@code 30 (28 to 34)}. */
    static String medianAndRange(Nodes nodes, int size, Function<Cluster<Node>, Long> measurement) {
        long[] values = LongStream.rangeClosed(1, SEEDS)
                .map(seed -> inCluster(nodes, size, seed, measurement))
                .sorted()
                .toArray();
        return values[SEEDS / 2] + " (" + values[0] + " to " + values[SEEDS - 1] + ")";
    }

    /** Sends one request after another until enough have succeeded, and returns the longest time between two successes. */
    static long longestGapMillis(
            Cluster<Node> cluster, int successes, Supplier<PendingReply<?>> send, Runnable afterEachStep) {
        Duration lastSuccess = cluster.elapsed();
        long longest = 0;
        int remaining = successes;
        while (remaining > 0) {
            PendingReply<?> reply = send.get();
            while (!reply.isDone()) {
                cluster.step();
                afterEachStep.run();
            }
            Duration gap = cluster.elapsed().minus(lastSuccess);
            if (Shards.succeeds(reply)) {
                longest = Math.max(longest, gap.toMillis());
                lastSuccess = cluster.elapsed();
                remaining--;
            } else if (gap.compareTo(LONGEST_GAP) > 0) {
                throw new IllegalStateException("no request has succeeded for " + gap.toSeconds() + " s");
            }
        }
        return longest;
    }
}
