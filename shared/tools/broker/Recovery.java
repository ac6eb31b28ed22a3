package tools.broker;

import broker.check.Api;
import broker.check.BrokerProcess;
import broker.check.LocalCluster;
import java.time.Duration;
import java.util.List;
import tools.measure.kit.Stopwatch;

/**
 * How long a cluster takes to make use of a new broker, and then to get over the crash of a partition's leader.
 *
 * @param rebalance from the moment the new broker is healthy until replicas have moved to it
 * @param failover from the crash until the partition acknowledges an append again
 * @param detection from the crash until no survivor lists the dead broker as a member
 * @param repair from the crash until all of the dead broker's replicas have been replaced
 */
record Recovery(Duration rebalance, Duration failover, Duration detection, Duration repair) {
    private static final int PARTITION = 0;

    /** Adds a fourth broker to the cluster, and then kills a leader with SIGKILL. */
    static Recovery measure(LocalCluster cluster) {
        BrokerProcess newcomer = cluster.add();
        cluster.awaitHealthy();
        var sinceJoin = new Stopwatch();
        cluster.await(newcomer.id() + " has replicas", () -> {
            List<Api.Partition> partitions = Clusters.partitions(newcomer);
            return isSettled(partitions) && hasReplica(partitions, newcomer);
        });
        Duration rebalance = sinceJoin.elapsed();

        BrokerProcess victim = Clusters.leader(cluster, PARTITION);
        List<BrokerProcess> survivors =
                cluster.brokers().stream().filter(broker -> broker != victim).toList();
        BrokerProcess survivor = survivors.getFirst();
        var append = new Api.Append(List.of(Api.NewRecord.to(PARTITION, "probe")), null, null);
        var sinceCrash = new Stopwatch();
        victim.kill();
        Clusters.append(cluster, survivor.client(), append);
        Duration failover = sinceCrash.elapsed();

        cluster.await(
                victim.id() + " is declared dead", () -> survivors.stream().noneMatch(each -> lists(each, victim)));
        Duration detection = sinceCrash.elapsed();

        cluster.await("the replicas of " + victim.id() + " are replaced", () -> {
            List<Api.Partition> partitions = Clusters.partitions(survivor);
            return isSettled(partitions) && !hasReplica(partitions, victim);
        });
        return new Recovery(rebalance, failover, detection, sinceCrash.elapsed());
    }

    private static boolean isSettled(List<Api.Partition> partitions) {
        return partitions.stream().allMatch(partition -> partition.leader() != null && !partition.moving());
    }

    private static boolean hasReplica(List<Api.Partition> partitions, BrokerProcess broker) {
        return partitions.stream().anyMatch(partition -> partition.replicas().contains(broker.id()));
    }

    private static boolean lists(BrokerProcess observer, BrokerProcess other) {
        return observer.client().status().members().stream()
                .anyMatch(member -> member.id().equals(other.id()));
    }
}
