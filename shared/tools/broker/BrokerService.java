package tools.broker;

import broker.check.Api;
import broker.check.BrokerClient;
import broker.check.BrokerProgram;
import broker.check.LocalCluster;
import broker.check.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Three of stage 7's brokers, as a {@link LogService} whose producers use HTTP. */
public final class BrokerService implements LogService {
    private final LocalCluster cluster;
    private int producers;

    private BrokerService(LocalCluster cluster) {
        this.cluster = cluster;
    }

    public static BrokerService start(BrokerProgram program, Path folder) {
        return new BrokerService(startCluster(program, folder, Clusters.freePorts(List.of())));
    }

    /** Starts the brokers with their data in {@code folder}, and creates the topic. */
    public static LocalCluster startCluster(BrokerProgram program, Path folder, List<Ports> ports) {
        return Clusters.start(program.withJvmOptions("-Xmx" + HEAP_MEGABYTES + "m"), folder, ports);
    }

    /** Like Kafka's producer, this one sends straight to the leader, and repeats a batch that fails. */
    @Override
    public Producer producer(int partition) {
        BrokerClient leader = Clusters.leader(cluster, partition).client();
        String name = "p" + producers;
        producers++;
        var sequence = new AtomicLong();
        return values -> {
            List<Api.NewRecord> records = values.stream()
                    .map(value -> Api.NewRecord.to(partition, value))
                    .toList();
            Clusters.append(cluster, leader, new Api.Append(records, name, sequence.getAndIncrement()));
        };
    }

    @Override
    public long storedRecords() {
        long records = 0;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            // Retention may have deleted offset 0, but a read beyond the end is always allowed.
            BrokerClient leader = Clusters.leader(cluster, partition).client();
            records += leader.read(TOPIC, partition, Integer.MAX_VALUE, 1).endOffset();
        }
        return records;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
