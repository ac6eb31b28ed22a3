package bench.run;

import bench.history.History;
import bench.history.Op;
import bench.workload.Options;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import node.RpcError;

/** How the nodes kept up with the clients. It covers the load alone, without the final reads. */
public sealed interface LoadStats {
    /**
     * The node or store that handled the most messages.
     *
     * @param utilisation the fraction of the time in which it was handling one; 0 without a service time
     */
    record Busiest(String id, double utilisation) {
        /** From this utilisation on, its queue explains why clients wait. */
        public static final double SATURATED = 0.9;

        /** Compares two results of {@link sim.engine.Network#handled} that lie {@code nanos} apart. */
        static Busiest between(Map<String, Long> before, Map<String, Long> after, long nanos, Options options) {
            String id = after.keySet().stream()
                    .max(Comparator.comparingLong(each -> after.get(each) - before.getOrDefault(each, 0L)))
                    .orElseThrow();
            double busyNanos = (after.get(id) - before.getOrDefault(id, 0L))
                    * (double) options.serviceTime().toNanos();
            return new Busiest(id, Math.min(1, busyNanos / Math.max(1, nanos)));
        }
    }

    /** A run in which each client waits for a reply before it starts its next operation. */
    record ClosedLoop(long started, long timeouts, Busiest busiest) implements LoadStats {
        static ClosedLoop of(History<?> history, Busiest busiest) {
            List<? extends Op<?>> load = history.ops().subList(0, history.finalPhase());
            return new ClosedLoop(
                    load.stream().filter(op -> op.type() == Op.Type.INVOKE).count(),
                    load.stream().filter(op -> op.isError(RpcError.TIMEOUT)).count(),
                    busiest);
        }
    }

    /**
     * A run whose requests arrived on time, however slow the replies were. The figures leave out its warm-up.
     *
     * @param length how long the requests arrived
     * @param achievedRate the operations per second that succeeded
     * @param medianWaitMillis a lower bound if the waits were still growing, as is {@code p99WaitMillis}
     * @param longestOutageMillis is present if the run had faults
     */
    record OpenLoop(
            Result result,
            Duration length,
            double achievedRate,
            double medianWaitMillis,
            double p99WaitMillis,
            OptionalDouble longestOutageMillis,
            Busiest busiest)
            implements LoadStats {}

    /** Whether the nodes sustained the rate of an open loop, and if not, why. */
    enum Result {
        /** A longer run would give the same figures, and the clients were served as the task demands. */
        SUSTAINED,
        /** The run reached its limit before its figures had settled or clearly grew. */
        UNDECIDED,
        /** Requests piled up, because every client that the options allow was waiting for a reply. */
        TOO_FEW_CLIENTS,
        /** The replies became ever more stale. */
        LAGGING,
        /** Requests piled up, or waited so long that they timed out. */
        OVERLOADED,
        /** Some requests got no reply, although the others did not have to wait long. */
        TIMEOUTS,
        /** The nodes replied with errors. */
        ERRORS
    }
}
