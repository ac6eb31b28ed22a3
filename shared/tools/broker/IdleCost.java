package tools.broker;

import broker.check.BrokerProcess;
import broker.check.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What a cluster without clients uses per second, on average per broker.
 *
 * @param cpuMillis the CPU time of each activity
 */
record IdleCost(Map<Activity, Double> cpuMillis, double gossipBytes, double raftBytes) {
    private static final String GOSSIP_METRIC = "broker_gossip_sent_bytes_total";

    /** Leaves the cluster alone for {@code duration}, and returns what it used in that time. */
    static IdleCost measure(LocalCluster cluster, Duration duration) throws IOException, InterruptedException {
        List<BrokerProcess> brokers = cluster.brokers();
        List<Integer> raftPorts =
                brokers.stream().map(broker -> broker.ports().raft()).toList();

        // The CPU samples are innermost, so that they leave out the work of serving /metrics.
        double gossipBefore = gossipBytes(brokers);
        TcpSample raftBefore = TcpSample.of(raftPorts);
        List<CpuSample> cpuBefore = cpu(brokers);
        Thread.sleep(duration);
        List<CpuSample> cpuAfter = cpu(brokers);
        long raftBytes = TcpSample.of(raftPorts).since(raftBefore);
        double gossipBytes = gossipBytes(brokers) - gossipBefore;

        double brokerSeconds = (double) brokers.size() * duration.toSeconds();
        var cpuMillis = new EnumMap<Activity, Double>(Activity.class);
        for (int i = 0; i < brokers.size(); i++) {
            Map<Activity, Duration> used = cpuAfter.get(i).since(cpuBefore.get(i));
            used.forEach(
                    (activity, time) -> cpuMillis.merge(activity, time.toNanos() / 1e6 / brokerSeconds, Double::sum));
        }
        return new IdleCost(cpuMillis, gossipBytes / brokerSeconds, raftBytes / brokerSeconds);
    }

    double totalCpuMillis() {
        return cpuMillis.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static List<CpuSample> cpu(List<BrokerProcess> brokers) throws IOException {
        var samples = new ArrayList<CpuSample>();
        for (BrokerProcess broker : brokers) {
            samples.add(CpuSample.of(broker.pid()));
        }
        return samples;
    }

    private static double gossipBytes(List<BrokerProcess> brokers) throws IOException {
        double bytes = 0;
        for (BrokerProcess broker : brokers) {
            String line = broker.client()
                    .text("/metrics")
                    .lines()
                    .filter(metric -> metric.startsWith(GOSSIP_METRIC))
                    .findFirst()
                    .orElseThrow(() -> new IOException(broker.id() + " has no metric " + GOSSIP_METRIC));
            bytes += Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
        }
        return bytes;
    }
}
