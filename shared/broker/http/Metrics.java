package broker.http;

import broker.api.BrokerCore;
import broker.api.BrokerStatus;
import broker.membership.Membership;
import io.javalin.http.Context;
import io.javalin.router.Endpoint;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** What {@code GET /metrics} reports. Micrometer turns {@code broker.members} into {@code broker_members}. */
final class Metrics {
    private static final Duration[] LATENCY_BUCKETS = LongStream.of(1, 5, 10, 25, 50, 100, 250, 1000, 5000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Counter acknowledged = Counter.builder("broker.acknowledged.records")
            .description("Records that this broker acknowledged as a leader, including retries")
            .register(registry);

    Metrics(BrokerCore core, Membership membership, Guards guards) {
        gauge(
                "broker.members",
                "Live brokers, including this one",
                () -> membership.peers().size());
        gauge("broker.replicas", "Partitions that this broker has a replica of", () -> replicas(core.status()));
        gauge("broker.leaders", "Partitions that this broker leads", () -> leaders(core.status()));
        gauge(
                "broker.leaderless.partitions",
                "Partitions for which this broker knows no live leader",
                () -> core.status().leaderless(membership).size());
        gauge(
                "broker.stored.bytes",
                "The size of this broker's records",
                () -> core.status().self().storedBytes());
        gauge("broker.requests.in.flight", "Requests that are being served", guards::requestsInFlight);
        FunctionCounter.builder("broker.gossip.sent.bytes", membership, Membership::sentBytes)
                .description("UDP payload that the membership protocol has sent")
                .register(registry);
        FunctionCounter.builder("process.cpu.seconds", ProcessHandle.current(), Metrics::cpuSeconds)
                .description("CPU time that the broker has used")
                .register(registry);
        new JvmMemoryMetrics().bindTo(registry);
    }

    void countAcknowledged(int records) {
        acknowledged.increment(records);
    }

    /** Labels a request with its route, not its path: every distinct label is a time series that stays in memory. */
    void recordRequest(Context context, Float millis) {
        Endpoint endpoint = context.endpoints().matchedHttpEndpoint();
        Timer.builder("broker.http.requests")
                .description("Time to serve a request")
                .tag("route", endpoint == null ? "none" : endpoint.method + " " + endpoint.path)
                .tag("status", String.valueOf(context.statusCode()))
                .serviceLevelObjectives(LATENCY_BUCKETS)
                .register(registry)
                .record(Duration.ofNanos(Math.round(millis * 1e6)));
    }

    void scrape(Context context) {
        context.contentType("text/plain; version=0.0.4; charset=utf-8").result(registry.scrape());
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    private static long replicas(BrokerStatus status) {
        return status.partitions().stream()
                .filter(partition -> partition.local().isPresent())
                .count();
    }

    private static long leaders(BrokerStatus status) {
        Optional<String> self = Optional.of(status.self().nodeId());
        return status.partitions().stream()
                .filter(partition -> partition.leader().equals(self))
                .count();
    }

    private static double cpuSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1000.0;
    }
}
