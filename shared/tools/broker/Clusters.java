package tools.broker;

import broker.check.Api;
import broker.check.BrokerClient;
import broker.check.BrokerProcess;
import broker.check.BrokerProgram;
import broker.check.ClusterException;
import broker.check.LocalCluster;
import broker.check.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What both measurements do with a cluster of stage 7's brokers and its one topic. */
final class Clusters {
    private Clusters() {}

    /** Returns free ports for three brokers that serve only HTTP, none of them among those {@code taken}. */
    static List<Ports> freePorts(List<Ports> taken) {
        var all = new ArrayList<>(taken);
        while (all.size() < taken.size() + LogService.BROKERS) {
            all.add(Ports.free(all).withKafka(Ports.OFF));
        }
        return all.subList(taken.size(), all.size());
    }

    /** Starts three brokers, creates the topic, and waits until each broker leads one partition. */
    static LocalCluster start(BrokerProgram program, Path folder, List<Ports> ports) {
        var cluster = LocalCluster.start(program, folder, ports);
        try {
            var settings = new Api.TopicSettings(LogService.PARTITIONS, LogService.BROKERS, LogService.RETENTION_BYTES);
            cluster.retry("the topic exists", () -> {
                cluster.broker(0).client().createTopic(LogService.TOPIC, settings);
                return true;
            });
            cluster.awaitReplicas(LogService.TOPIC, LogService.BROKERS);
            cluster.await("every broker leads a partition", () -> leaderCount(cluster.broker(0)) == LogService.BROKERS);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static long leaderCount(BrokerProcess observer) {
        return partitions(observer).stream()
                .map(Api.Partition::leader)
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    static BrokerProcess leader(LocalCluster cluster, int partition) {
        String id = partitions(cluster.broker(0)).get(partition).leader();
        return cluster.brokers().stream()
                .filter(broker -> broker.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ClusterException("partition " + partition + " has lost its leader"));
    }

    static List<Api.Partition> partitions(BrokerProcess observer) {
        return observer.client().status().partitionsOf(LogService.TOPIC);
    }

    /** Repeats the append until it is acknowledged. */
    static void append(LocalCluster cluster, BrokerClient client, Api.Append append) {
        cluster.retry("an append is acknowledged", () -> client.append(LogService.TOPIC, append));
    }
}
