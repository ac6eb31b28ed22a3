package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.history.Op;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sim.engine.FaultLog;

/**
 * Finds nodes that keep replying with errors although no fault is active, separately for each type of request.
 * {@link Liveness} finds those that do not reply at all.
 */
public final class Refusals {
    /** The name of the anomaly. */
    public static final String OUT_OF_SERVICE = "out of service";

    /** Every node must serve every type of request again this long after the last fault. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    /** A correct node may fail a few requests in a row, or many in a short burst. */
    private static final int MIN_ERRORS = 5;

    private static final Duration MIN_DURATION = Duration.ofSeconds(5);

    private record Key(String node, String requestType) {}

    /** Consecutive errors of one node for one type of request, with no success in between. */
    private final class Outage {
        private final Key key;
        private final Op<?> first;
        private final boolean wasServedBefore;
        private Op<?> last;
        private int errors;
        private Op<?> firstOverdue; // null as long as a fault excuses all errors
        private String overdueError;
        private boolean hasEnded;

        Outage(Key key, Op<?> first, boolean wasServedBefore) {
            this.key = key;
            this.first = first;
            this.wasServedBefore = wasServedBefore;
        }

        boolean isViolation() {
            boolean isLong = last.timeNanos() - first.timeNanos() >= MIN_DURATION.toNanos();
            return isOverdue() && errors >= MIN_ERRORS && (isLong || neverSucceeded());
        }

        /** Nodes may need time to start, for example to elect a leader, and a later fault may keep them from it. */
        boolean isOverdue() {
            return firstOverdue != null && (firstOverdue.timeNanos() >= RECOVERY.toNanos() || !faults.hasHeldUp());
        }

        boolean neverSucceeded() {
            return !wasServedBefore && !hasEnded;
        }
    }

    private static final class Service {
        private boolean hasSucceeded;
        private Outage current;
        private Outage firstViolation;

        Optional<Outage> violation() {
            return Stream.of(firstViolation, current)
                    .filter(outage -> outage != null && outage.isViolation())
                    .findFirst();
        }
    }

    private final FaultLog faults;
    private final Map<Key, Service> services = new LinkedHashMap<>();

    Refusals(FaultLog faults) {
        this.faults = faults;
    }

    /** Records a success, or a refusal that the workload expects, such as a failed compare-and-set. */
    void served(String node, String requestType) {
        Service service = service(new Key(node, requestType));
        service.hasSucceeded = true;
        if (service.current != null) {
            service.current.hasEnded = true;
            service.firstViolation = service.violation().orElse(null);
            service.current = null;
        }
    }

    /**
     * Records an error reply.
     *
     * @param startNanos when the operation began, on the engine's clock
     */
    void refused(String node, String requestType, Op<?> invocation, long startNanos, String error) {
        var key = new Key(node, requestType);
        Service service = service(key);
        if (service.current == null) {
            service.current = new Outage(key, invocation, service.hasSucceeded);
        }
        Outage outage = service.current;
        outage.last = invocation;
        outage.errors++;
        if (!outage.isOverdue() && !faults.wasDisturbedSince(startNanos - RECOVERY.toNanos())) {
            outage.firstOverdue = invocation;
            outage.overdueError = error;
        }
    }

    private Service service(Key key) {
        return services.computeIfAbsent(key, _ -> new Service());
    }

    /**
     * Returns a warning about the node that went out of service first. Its count includes the errors of all others.
     *
     * @param reported types of operation whose failures another anomaly reports already
     */
    Optional<Anomaly> anomaly(Set<String> reported) {
        var outages = services.values().stream()
                .flatMap(service -> service.violation().stream())
                .filter(outage -> !reported.contains(outage.first.f()))
                .toList();
        long errors = outages.stream().mapToLong(outage -> outage.errors).sum();
        return outages.stream()
                .min(Comparator.comparingInt(outage -> outage.first.index()))
                .map(outage -> new Anomaly(
                        OUT_OF_SERVICE,
                        errors,
                        describe(outage),
                        Anomaly.Severity.WARNS,
                        Evidence.of(outage.firstOverdue)));
    }

    private static String describe(Outage outage) {
        String node = outage.key.node();
        String type = outage.key.requestType();
        String period = outage.hasEnded
                ? "from " + outage.first.when() + " to " + outage.last.when()
                : "from " + outage.first.when() + " on";
        String what = outage.neverSucceeded() && outage.firstOverdue == outage.first
                ? "no " + type + " request to " + node + " ever succeeded"
                : node + " served no " + type + " request " + period;
        String when = outage.firstOverdue == outage.first
                ? ", although no fault was active. The first got "
                : ". At " + outage.firstOverdue.when() + ", " + RECOVERY.toSeconds()
                        + " s after the last fault had ended, it still replied with ";
        return what + when + outage.overdueError;
    }
}
