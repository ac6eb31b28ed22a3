package tools.broker;

import bench.process.Children;
import broker.check.BrokerProcess;
import broker.check.BrokerProgram;
import broker.check.ClusterException;
import broker.check.LocalCluster;
import broker.check.Ports;
import broker.check.Testbed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.measure.kit.Samples;

/**
 * Runs {@link Churn} against three brokers at their minimum heap, under kills, partitions and full disks. It checks
 * that their resources level off. A restart would hide a leak, so n0 is only ever cut off, and the verdict on memory,
 * threads and files is about n0.
 */
final class Soak {
    private static final Duration FAULT = Duration.ofSeconds(12);
    private static final Duration CALM = Duration.ofSeconds(25);
    private static final long BELOW_RESERVE_BYTES = 10 << 20;

    /** How far the median of the last third of the samples may exceed that of the middle third. */
    private static final double MAX_GROWTH = 1.15;

    private enum Resource {
        HEAP_KB,
        THREADS,
        OPEN_FILES,
        DISK_KB
    }

    private final Consumer<String> output;
    private final Map<Resource, List<Long>> samples = new EnumMap<>(Resource.class);

    Soak(Consumer<String> output) {
        this.output = output;
    }

    /** @throws ClusterException if the brokers fail the soak */
    void run(BrokerProgram program, Path folder, Duration length) throws IOException, InterruptedException {
        List<Ports> ports = Ports.forCluster(3);
        BrokerProgram quickStarting = program.withJvmOptions("-XX:TieredStopAtLevel=1", "-Xmx256m");
        try (var disks = new SmallDisks(folder, ports.size());
                var testbed = new Testbed(folder.resolve("hook"));
                var cluster = LocalCluster.start(testbed.attach(quickStarting, ports), folder, ports);
                var churn = new Churn(cluster.bootstrapServers())) {
            if (!disks.areMounted()) {
                output.accept("No disk will be filled, because mount failed. Run the soak under `unshare -rm`.");
            }
            churn.begin();
            Instant end = Instant.now().plus(length);
            for (int round = 0; Instant.now().isBefore(end); round++) {
                String fault = inject(round, cluster, testbed);
                if (disks.areMounted() && round % 3 == 2) {
                    fault += fillDisks(round, cluster, disks);
                } else {
                    Thread.sleep(FAULT);
                }
                testbed.unblockLinks();
                cluster.heal();
                cluster.awaitHealthy();
                Thread.sleep(CALM);
                cluster.requireNoExit();
                churn.requireNoFailure();
                output.accept(fault + ": " + sample(cluster) + ", " + churn);
            }
            churn.finish();
            output.accept("Nothing was lost or duplicated: " + churn);
        }
        samples.forEach(this::requireLevel);
    }

    private static String inject(int round, LocalCluster cluster, Testbed testbed) {
        if (round % 2 == 0) {
            BrokerProcess victim = cluster.broker(round / 2 % 3);
            testbed.isolate(victim);
            return "cut off " + victim.id();
        }
        BrokerProcess victim = cluster.broker(1 + round / 2 % 2);
        victim.kill();
        return "killed " + victim.id();
    }

    /** The other fault has just caused elections. A broker may stop only on a disk that has no space at all. */
    private static String fillDisks(int round, LocalCluster cluster, SmallDisks disks)
            throws IOException, InterruptedException {
        if (round / 3 % 3 == 0) {
            disks.keepFull(cluster.brokers(), BELOW_RESERVE_BYTES, FAULT);
            return " and filled all disks to below their reserve";
        }
        List<BrokerProcess> victims = cluster.brokers().subList(1, 3);
        victims.forEach(victim -> victim.allowRefusal("error: The disk that holds"));
        disks.keepFull(victims, 0, FAULT);
        cluster.requireNoExit();
        victims.forEach(BrokerProcess::kill);
        return " and filled the disks of n1 and n2";
    }

    private Map<Resource, Long> sample(LocalCluster cluster) throws IOException {
        BrokerProcess survivor = cluster.broker(0);
        var process = new File("/proc/" + survivor.pid());
        var sample = new EnumMap<Resource, Long>(Resource.class);
        sample.put(Resource.HEAP_KB, liveHeapBytes(survivor) / 1000);
        sample.put(Resource.THREADS, (long) new File(process, "task").list().length);
        sample.put(Resource.OPEN_FILES, (long) new File(process, "fd").list().length);
        long diskBytes = cluster.brokers().stream()
                .mapToLong(broker -> sizeOf(broker.dataDirectory().toFile()))
                .sum();
        sample.put(Resource.DISK_KB, diskBytes / 1000);
        sample.forEach((resource, value) ->
                samples.computeIfAbsent(resource, _ -> new ArrayList<>()).add(value));
        return sample;
    }

    /** The histogram counts only reachable objects, and ends with their total size. */
    private static long liveHeapBytes(BrokerProcess broker) throws IOException {
        String jcmd = Children.java().resolveSibling("jcmd").toString();
        String histogram = Children.run(new ProcessBuilder(jcmd, String.valueOf(broker.pid()), "GC.class_histogram"))
                .output()
                .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    /** Unlike {@code Files.walk}, this does not fail when a broker deletes a file meanwhile. */
    private static long sizeOf(File file) {
        File[] entries = file.listFiles();
        return entries == null
                ? file.length()
                : Stream.of(entries).mapToLong(Soak::sizeOf).sum();
    }

    private void requireLevel(Resource resource, List<Long> values) {
        int count = values.size();
        double middle = Samples.of(values.subList(count / 3, 2 * count / 3), Long::doubleValue)
                .median();
        double last = Samples.of(values.subList(2 * count / 3, count), Long::doubleValue)
                .median();
        output.accept("%s: %.0f in the middle third, %.0f in the last".formatted(resource, middle, last));
        if (last > middle * MAX_GROWTH) {
            throw new ClusterException(resource + " has not levelled off");
        }
    }
}
