package broker.check;

import bench.process.Children;
import broker.check.Api.NewRecord;
import broker.check.Api.Page;
import broker.check.Api.Position;
import broker.check.Api.TopicSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Appends numbered records to three brokers, and kills each broker in turn while appends are in flight. Then it kills
 * all three, restarts them and reads everything back.
 */
public final class DurabilityRun {
    /** Enough for every producer to be busy when a broker is killed. */
    public static final int MIN_RECORDS = 10_000;

    /** Bounds the disk space of a run, because the topic keeps every record. */
    public static final int MAX_RECORDS = 10_000_000;

    private static final int BROKERS = 3;
    private static final int PARTITIONS = 3;
    private static final int PRODUCERS = 12;
    private static final int BATCH_RECORDS = 100;
    private static final String TOPIC = "durability";

    private final LocalCluster cluster;
    private final int records;
    private final Consumer<String> report;
    private final Ledger ledger;
    private final List<Producer> producers;
    private final AtomicInteger acknowledged = new AtomicInteger();

    private DurabilityRun(LocalCluster cluster, int records, Consumer<String> report) {
        this.cluster = cluster;
        this.records = records;
        this.report = report;
        this.ledger = new Ledger(records);
        this.producers = IntStream.range(0, PRODUCERS)
                .mapToObj(number -> new Producer(cluster, number))
                .toList();
    }

    /**
     * Returns whether every record was read back exactly once, at the position that was acknowledged.
     *
     * @param report receives a line for each step, and the verdict
     */
    public static boolean passes(BrokerProgram program, int records, Consumer<String> report) {
        try (var folder = new RunFolder("durability")) {
            var problems = problemsIn(folder, program, records, report);
            if (Children.areEnding()) {
                report.accept("Interrupted, so there is no verdict.");
                return false;
            }
            if (problems.isEmpty()) {
                report.accept("pass: no acknowledged record was lost, duplicated or moved");
                return true;
            }
            folder.keep();
            problems.forEach(problem -> report.accept("fail: " + problem));
            report.accept("The brokers' logs and data are in " + folder.path());
            return false;
        }
    }

    private static List<String> problemsIn(
            RunFolder folder, BrokerProgram program, int records, Consumer<String> report) {
        try (var cluster = LocalCluster.start(program, folder.path(), BROKERS)) {
            return new DurabilityRun(cluster, records, report).run();
        } catch (ClusterException e) {
            return List.of(e.getMessage());
        }
    }

    private List<String> run() {
        cluster.retry("the topic is created", () -> {
            cluster.broker(0).client().createTopic(TOPIC, TopicSettings.of(PARTITIONS, BROKERS));
            return TOPIC;
        });
        cluster.awaitReplicas(TOPIC, BROKERS);
        print("started %d brokers with a heap of %d MB each", BROKERS, BrokerProgram.HEAP_MEGABYTES);

        int batches = Math.ceilDiv(records, BATCH_RECORDS);
        for (int round = 0; round < BROKERS; round++) {
            var victim = cluster.broker(round);
            appendWhileKilling(victim, batches * round / BROKERS, batches * (round + 1) / BROKERS);
            cluster.restart(victim);
            cluster.awaitHealthy();
            print("restarted %s after %,d records", victim.id(), acknowledged.get());
        }
        long retries = producers.stream().mapToLong(Producer::riskyRetries).sum();
        print("producers repeated %,d appends whose outcome was unknown", retries);

        cluster.requireNoExit();
        cluster.brokers().forEach(BrokerProcess::kill);
        cluster.heal();
        cluster.awaitHealthy();
        print("killed and restarted all brokers");

        IntStream.range(0, PARTITIONS).forEach(this::readBack);
        cluster.requireNoExit();
        print("read back %,d of %,d acknowledged records", ledger.recordsRead(), acknowledged.get());
        return ledger.findings().stream().map(DurabilityRun::describe).toList();
    }

    /** The producer that takes the middle batch kills the victim first, while the others are waiting for replies. */
    private void appendWhileKilling(BrokerProcess victim, int firstBatch, int endBatch) {
        var nextBatch = new AtomicInteger(firstBatch);
        Consumer<Producer> produce = producer -> {
            for (int batch = nextBatch.getAndIncrement(); batch < endBatch; batch = nextBatch.getAndIncrement()) {
                if (batch == (firstBatch + endBatch) / 2) {
                    cluster.requireNoExit(); // the kill would hide it
                    victim.kill();
                    print("killed %s after %,d records", victim.id(), acknowledged.get());
                }
                append(producer, batch);
            }
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var tasks = producers.stream()
                    .map(producer -> CompletableFuture.runAsync(() -> produce.accept(producer), threads))
                    .toList();
            tasks.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof ClusterException cause ? cause : e;
        }
    }

    private void append(Producer producer, int batch) {
        int first = batch * BATCH_RECORDS;
        var batchRecords = new ArrayList<NewRecord>();
        for (int number = first; number < Math.min(first + BATCH_RECORDS, records); number++) {
            batchRecords.add(NewRecord.to(batch % PARTITIONS, Ledger.value(number)));
        }
        var positions = producer.append(TOPIC, batchRecords);
        if (positions.size() != batchRecords.size()) {
            throw new ClusterException(
                    "an append of " + batchRecords.size() + " records returned " + positions.size() + " offsets");
        }
        for (int i = 0; i < positions.size(); i++) {
            ledger.acknowledged(first + i, positions.get(i));
        }
        acknowledged.addAndGet(positions.size());
    }

    private void readBack(int partition) {
        var page = read(partition, 0);
        while (!page.records().isEmpty()) {
            page.records().forEach(stored -> ledger.read(new Position(partition, stored.offset()), stored.value()));
            page = read(partition, page.nextOffset());
        }
    }

    private Page read(int partition, long offset) {
        var client = cluster.broker(partition % BROKERS).client();
        return cluster.retry(
                "partition " + partition + " can be read",
                () -> client.read(TOPIC, partition, offset, Api.MAX_RECORDS));
    }

    private static String describe(Ledger.Finding finding) {
        var defect = finding.defect().name().toLowerCase(Locale.ROOT);
        return String.format(Locale.ROOT, "%s (%,d): %s", defect, finding.count(), finding.example());
    }

    private void print(String format, Object... arguments) {
        report.accept(String.format(Locale.ROOT, format, arguments));
    }
}
