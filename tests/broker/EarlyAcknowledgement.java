package broker;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.KafkaBatch;
import broker.api.PartitionId;
import broker.api.ProducerSequence;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A broker with a planted bug: the leader acknowledges an append at once, and replicates it two seconds later. Killing
 * a leader therefore loses acknowledged records, which the judge must notice. It takes the same flags as the broker.
 */
public final class EarlyAcknowledgement implements InvocationHandler {
    private static final Duration REPLICATION_DELAY = Duration.ofSeconds(2);

    private final BrokerCore core;
    private final ScheduledExecutorService replicator = Executors.newSingleThreadScheduledExecutor();
    private final Map<PartitionId, Long> promisedEndOffsets = new HashMap<>();

    private EarlyAcknowledgement(BrokerCore core) {
        this.core = core;
    }

    public static void main(String[] args) {
        Broker.run(args, core -> (BrokerCore) Proxy.newProxyInstance(
                BrokerCore.class.getClassLoader(), new Class<?>[] {BrokerCore.class}, new EarlyAcknowledgement(core)));
    }

    /** Passes everything but an append on to the real core. */
    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (method.getName().equals("append")) {
            var sequence = ((Optional<?>) arguments[2]).map(ProducerSequence.class::cast);
            return append((PartitionId) arguments[0], (KafkaBatch) arguments[1], sequence);
        }
        try {
            return method.invoke(core, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private long append(PartitionId partition, KafkaBatch batch, Optional<ProducerSequence> sequence)
            throws BrokerException {
        // The read fails unless this broker leads the partition.
        long endOffset = core.read(partition, Long.MAX_VALUE, 1, Duration.ZERO).endOffset();
        synchronized (this) {
            long offset = Math.max(endOffset, promisedEndOffsets.getOrDefault(partition, 0L));
            promisedEndOffsets.put(partition, offset + batch.count());
            replicator.schedule(
                    () -> core.append(partition, batch, sequence), REPLICATION_DELAY.toMillis(), TimeUnit.MILLISECONDS);
            return offset;
        }
    }
}
