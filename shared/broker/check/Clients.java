package broker.check;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The workload's clients for one cluster, by the id of the broker that each stands for. */
record Clients(Map<String, LogClient> byBroker) implements AutoCloseable {
    /** The kind of client that {@code --client} has chosen. */
    @FunctionalInterface
    interface Factory {
        Clients connect(LocalCluster cluster);

        /** Returns a client that knows only {@code first} and finds the other brokers itself, if this kind can. */
        default Optional<LogClient> bootstrapAt(BrokerProcess first) {
            return Optional.empty();
        }
    }

    static Clients http(LocalCluster cluster) {
        return of(cluster, HttpLogClient::new);
    }

    static Clients of(LocalCluster cluster, Function<BrokerProcess, LogClient> client) {
        return new Clients(cluster.brokers().stream().collect(Collectors.toMap(BrokerProcess::id, client)));
    }

    @Override
    public void close() {
        byBroker.values().stream().distinct().forEach(LogClient::close);
    }
}
