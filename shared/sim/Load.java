package sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import node.Json;
import node.Node;
import node.Request;
import node.RpcError;
import sim.engine.ClientRequest;
import sim.load.Arrival;
import sim.load.LoadDriver;
import sim.load.LoadResult;

/**
 * Requests that arrive at a {@link Cluster} at random times while its time passes, however slow the replies are. Each
 * goes to a random node that is up, and is never retried. It fails if that node replies with an error, crashes, or does
 * not reply within five seconds.
 *
 * {@snippet :
 * Load load = cluster.startLoad(600, number -> new Save(number));
 * cluster.runFor(ofSeconds(2));
 * load.setRate(1_400);
 * cluster.runFor(ofSeconds(1));
 * Duration p99 = load.stop().second(2).p99();
 * }
 *
 * <p>From the first load on, a message of the cluster takes its latency and about 0.15 ms, or 2 ms in one case of a
 * hundred. It no longer waits behind another that is still on its way, as it does under Maelstrom.
 */
public final class Load {
    private static final double MAX_RATE = 1_000_000;

    /** The periods of a result's utilisation and messages are rounded outwards to multiples of this. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

    private final Cluster<?> cluster;
    private final Monitor monitor;
    private final IntFunction<? extends Request<?>> source;
    private final List<BiConsumer<Record, Record>> replyListeners = new ArrayList<>();
    private final List<BiConsumer<Record, RpcError>> errorListeners = new ArrayList<>();
    private final Node client;
    private final LoadDriver driver;

    Load(
            Cluster<?> cluster,
            Monitor monitor,
            Supplier<List<String>> nodes,
            double perSecond,
            IntFunction<? extends Request<?>> source) {
        requireValid(perSecond);
        this.cluster = cluster;
        this.monitor = monitor;
        this.source = source;
        this.client = cluster.addClient(new Node() {});
        var random = cluster.engine().randomness().stream("arrivals of " + client.id());
        this.driver =
                cluster.evaluate(() -> new LoadDriver(cluster.engine(), nodes, random, SAMPLE_INTERVAL, this::start));
        setRate(perSecond);
    }

    private static void requireValid(double perSecond) {
        if (!(perSecond >= 0 && perSecond <= MAX_RATE)) {
            throw new IllegalArgumentException(
                    "the rate must be between 0 and 1,000,000 requests per second, but it is " + perSecond);
        }
    }

    private void start(Arrival arrival) {
        Request<?> request = source.apply(arrival.number());
        if (!(request instanceof Record record)) {
            throw new IllegalArgumentException("a request must be a record, but the load's source returned " + request);
        }
        var sent = new ClientRequest(
                Json.typeOf(record.getClass()), arrival.server(), arrival.dueNanos(), arrival.dueNanos());
        client.go(() -> driver.end(arrival, List.of(sent), call(arrival.server(), record)));
    }

    /** A source may return requests of several types, so the type of each is known only when it runs. */
    @SuppressWarnings("unchecked")
    private <M extends Record & Request<R>, R extends Record> Optional<RpcError> call(String server, Record request) {
        try {
            R reply = client.rpc(server, (M) request, ClusterClient.DEFAULT_TIMEOUT);
            monitor.runListener(() -> replyListeners.forEach(listener -> listener.accept(request, reply)));
            return Optional.empty();
        } catch (RpcError error) {
            monitor.runListener(() -> errorListeners.forEach(listener -> listener.accept(request, error)));
            return Optional.of(error);
        }
    }

    /**
     * Passes each request of this type that succeeds to a listener, when its reply arrives. The listener can keep the
     * reply for the load's source to use, or assert on it: an exception fails the run. It must not let time pass.
     */
    @SuppressWarnings("unchecked") // The client has parsed the reply as the type that M names.
    public <M extends Record & Request<R>, R extends Record> void onReply(Class<M> type, BiConsumer<M, R> listener) {
        replyListeners.add((request, reply) -> {
            if (type.isInstance(request)) {
                listener.accept(type.cast(request), (R) reply);
            }
        });
    }

    /** As {@link #onReply}, for requests that fail. Unless the error is definite, the request may still take effect. */
    public <M extends Record & Request<?>> void onError(Class<M> type, BiConsumer<M, RpcError> listener) {
        errorListeners.add((request, error) -> {
            if (type.isInstance(request)) {
                listener.accept(type.cast(request), error);
            }
        });
    }

    /**
     * Sets the average number of requests per second from now on. Zero pauses the load.
     *
     * @throws IllegalArgumentException if the rate is negative or above a million
     * @throws IllegalStateException if the load has been stopped
     */
    public void setRate(double perSecond) {
        requireValid(perSecond);
        if (driver.isStopped()) {
            throw new IllegalStateException("this load has been stopped. Start another, or pause one with setRate(0)");
        }
        cluster.execute(() -> driver.setRate(perSecond));
    }

    /** Sends no more requests, runs the cluster until the open ones have ended, and returns the measurements. */
    public LoadResult stop() {
        cluster.execute(driver::stop);
        cluster.runUntil(() -> driver.backlog() == 0, ClusterClient.DEFAULT_TIMEOUT);
        return cluster.evaluate(driver::result);
    }
}
