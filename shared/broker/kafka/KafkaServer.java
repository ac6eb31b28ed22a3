package broker.kafka;

import broker.api.BrokerCore;
import broker.api.ConnectionLimit;
import broker.membership.Membership;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves Kafka's protocol over the same core as HTTP. Each {@link Connection} has a thread, and passes its requests to
 * the {@link Dispatcher}. The classes of Kafka's own client library parse and encode all messages.
 */
public final class KafkaServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaServer.class);
    private static final Duration ACCEPT_RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final long GROUP_CHECK_MILLIS = 250;

    private final ServerSocketChannel listener;
    private final Dispatcher dispatcher;
    private final ConnectionLimit limit = new ConnectionLimit("Kafka");
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Semaphore freeBytes = new Semaphore(Limits.MAX_BYTES_IN_FLIGHT, true);
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().name("kafka-timer").daemon().factory());

    /**
     * Starts to serve on a socket that is already bound.
     *
     * @param onAcknowledged receives the number of records in each acknowledged batch
     */
    public KafkaServer(
            ServerSocketChannel listener, BrokerCore core, Membership membership, IntConsumer onAcknowledged) {
        Codecs.warnOfTemporaryFolder();
        this.listener = listener;
        var coordinator = new GroupCoordinator(core.groups(), System::nanoTime);
        this.dispatcher = new Dispatcher(core, membership, coordinator, onAcknowledged);
        timer.scheduleWithFixedDelay(coordinator::advance, 0, GROUP_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(() -> connections.forEach(Connection::closeIfOverdue), 1, 1, TimeUnit.SECONDS);
        Thread.ofPlatform().name("kafka-acceptor").daemon().start(this::acceptAll);
    }

    private void acceptAll() {
        while (listener.isOpen()) {
            try {
                Socket socket = listener.accept().socket();
                boolean isAdmitted = limit.admit(socket);
                if (isAdmitted) {
                    serve(new Connection(socket, dispatcher, freeBytes, System::nanoTime));
                }
            } catch (IOException e) {
                if (listener.isOpen()) {
                    LOG.warn("Cannot accept a Kafka client: {}", e.getMessage());
                    LockSupport.parkNanos(ACCEPT_RETRY_INTERVAL.toNanos());
                }
            }
        }
    }

    private void serve(Connection connection) {
        connections.add(connection);
        Thread.startVirtualThread(() -> {
            try {
                connection.serve();
            } finally {
                connections.remove(connection);
                connection.close();
            }
        });
    }

    @Override
    public void close() {
        timer.shutdownNow();
        Utils.closeQuietly(listener, "the Kafka port");
        connections.forEach(Connection::close);
    }
}
