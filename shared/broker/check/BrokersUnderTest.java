package broker.check;

import bench.run.ExternalRun;
import bench.run.ExternalRun.BlockingCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Node;

/** Presents a local cluster and its nemesis to the judge. */
final class BrokersUnderTest implements ExternalRun.Servers {
    private static final String WARM_UP = "warm-up";

    private final LocalCluster cluster;
    private final Map<String, LogClient> clients;
    private final Nemesis nemesis;
    private final Replies replies;
    private volatile String failure;
    private volatile Thread nemesisThread;

    BrokersUnderTest(LocalCluster cluster, Clients clients, Nemesis nemesis, Replies replies) {
        this.cluster = cluster;
        this.clients = clients.byBroker();
        this.nemesis = nemesis;
        this.replies = replies;
    }

    /**
     * Sends each kind of request through each broker, outside the history. A new JVM takes seconds over its first
     * requests, and on a busy machine that would use up a short run.
     */
    void warmUp() {
        for (var broker : cluster.brokers()) {
            var client = clients.get(broker.id());
            cluster.retry(broker.id() + " serves requests", () -> {
                client.append(WARM_UP, "");
                client.commit(Map.of(WARM_UP, 0L));
                client.committed(List.of(WARM_UP));
                return client.read(WARM_UP, 0);
            });
        }
    }

    @Override
    public Node adapter(String id, BlockingCalls calls) {
        return new KafkaAdapter(id, clients.get(id), calls, replies);
    }

    @Override
    public void injectFaults(Duration duration) {
        nemesisThread = Thread.currentThread();
        try {
            nemesis.run(duration);
        } catch (ClusterException e) {
            failure = e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the run has ended early
        }
    }

    /** Stops the nemesis, if the run has ended before its time limit. */
    void stopFaults() {
        if (nemesisThread != null) {
            nemesisThread.interrupt();
        }
    }

    /** The final reads have a time limit, so the elections have to be over before they start. */
    @Override
    public void recover() {
        if (failure != null) {
            return;
        }
        try {
            for (var broker : cluster.brokers()) {
                replies.topics().forEach(topic -> awaitReadable(broker, topic));
                cluster.retry(
                        broker.id() + " lists offsets",
                        () -> clients.get(broker.id()).committed(List.of(WARM_UP)));
            }
        } catch (ClusterException e) {
            failure = e.getMessage();
        }
    }

    private void awaitReadable(BrokerProcess broker, String topic) {
        cluster.await(broker.id() + " can read topic " + topic, () -> {
            broker.client().read(topic, 0, 0, 1);
            clients.get(broker.id()).read(topic, 0);
            return true;
        });
    }

    @Override
    public Optional<String> failure() {
        return Optional.ofNullable(failure).or(cluster::unexpectedExit);
    }
}
