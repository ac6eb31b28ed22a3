package broker.check;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Brokers n0, n1, ... as processes on this machine. Closing the cluster kills them, and keeps their files. */
public final class LocalCluster implements AutoCloseable {
    /** A bound against hanging. It is generous because several JVMs may be starting on a busy machine. */
    public static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final BrokerProgram program;
    private final Path directory;
    private final List<BrokerProcess> brokers = new CopyOnWriteArrayList<>();
    private boolean isClosed;

    private LocalCluster(BrokerProgram program, Path directory) {
        this.program = program;
        this.directory = directory;
    }

    /** Starts {@code size} brokers on free ports, and waits until they are healthy. */
    public static LocalCluster start(BrokerProgram program, Path directory, int size) {
        return start(program, directory, Ports.forCluster(size));
    }

    /**
     * Starts one broker for each of {@code ports}, and waits until they are healthy.
     *
     * @param directory gets a data directory and a log for each broker; they may exist from an earlier start
     * @throws ClusterException if a broker exits or does not become healthy
     */
    public static LocalCluster start(BrokerProgram program, Path directory, List<Ports> ports) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new ClusterException("cannot create the folder " + directory + ": " + UserError.reason(e), e);
        }
        var cluster = new LocalCluster(program, directory);
        try {
            ports.forEach(cluster::register);
            cluster.startAll();
            cluster.awaitHealthy();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Only n0 may found a cluster, and only if no broker belongs to an earlier one. */
    private void startAll() {
        var first = brokers.getFirst();
        var others = brokers().subList(1, brokers.size());
        if (brokers.stream().anyMatch(BrokerProcess::hasData)) {
            first.start(seedsOf(first));
        } else {
            first.foundCluster();
        }
        // The first broker cannot be healthy yet if it is restarting from old data, because it needs a majority.
        await(first.id() + " accepts requests", first.client()::isReachable);
        others.forEach(broker -> broker.start(seedsOf(broker)));
    }

    public Path directory() {
        return directory;
    }

    public List<BrokerProcess> brokers() {
        return List.copyOf(brokers);
    }

    public BrokerProcess broker(int index) {
        return brokers.get(index);
    }

    public Optional<BrokerProcess> broker(String id) {
        return brokers.stream().filter(broker -> broker.id().equals(id)).findFirst();
    }

    /** Returns the value for a Kafka client's {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return brokers.stream()
                .map(broker -> Ports.LOOPBACK + ":" + broker.ports().kafka())
                .collect(Collectors.joining(","));
    }

    static String idOf(int index) {
        return "n" + index;
    }

    List<BrokerProcess> others(BrokerProcess broker) {
        return brokers.stream().filter(other -> other != broker).toList();
    }

    /** Starts one more broker on free ports. Does not wait for it. */
    public BrokerProcess add() {
        var broker =
                register(Ports.free(brokers.stream().map(BrokerProcess::ports).toList()));
        broker.start(seedsOf(broker));
        return broker;
    }

    private BrokerProcess register(Ports ports) {
        var broker = new BrokerProcess(idOf(brokers.size()), ports, program, directory);
        brokers.add(broker);
        return broker;
    }

    /** Starts a killed broker again, with its old ports and data. Does not wait for it. */
    public void restart(BrokerProcess broker) {
        restart(broker, seedsOf(broker));
    }

    /** Starts a killed broker with the flags that usually restart a cluster's first broker. */
    void restartWithoutSeeds(BrokerProcess broker) {
        restart(broker, List.of());
    }

    private synchronized void restart(BrokerProcess broker, List<Ports> seeds) {
        if (isClosed) {
            throw new ClusterException("cannot restart " + broker.id() + ", because the cluster is closed");
        }
        broker.start(seeds);
    }

    /** Returns the flags with which {@code broker} can be restarted by hand. */
    public List<String> flagsOf(BrokerProcess broker) {
        return broker.flags(seedsOf(broker));
    }

    private List<Ports> seedsOf(BrokerProcess broker) {
        return others(broker).stream().map(BrokerProcess::ports).toList();
    }

    /** Resumes every paused broker and restarts every killed one. Does not wait for them. */
    public void heal() {
        for (var broker : brokers) {
            if (broker.isKilled()) {
                restart(broker);
            } else if (broker.isPaused()) {
                broker.resume();
            }
        }
    }

    /** Waits until every broker that is neither killed nor paused reports that it is healthy. */
    public void awaitHealthy() {
        for (var broker : brokers) {
            if (!broker.isKilled() && !broker.isPaused()) {
                await(broker.id() + " is healthy", broker.client()::isHealthy);
            }
        }
    }

    /** Waits until every partition of {@code topic} has a leader and {@code replicas} replicas. */
    public void awaitReplicas(String topic, int replicas) {
        var client = brokers.getFirst().client();
        await(topic + " has " + replicas + " replicas", () -> {
            var partitions = client.status().partitionsOf(topic);
            return !partitions.isEmpty()
                    && partitions.stream()
                            .allMatch(each -> each.leader() != null
                                    && !each.moving()
                                    && each.replicas().size() >= replicas);
        });
    }

    /** Waits until every broker reports that every partition has a replica on each broker, and is not moving. */
    void awaitFullReplication() {
        await(
                "every partition has " + brokers.size() + " replicas",
                () -> brokers.stream().allMatch(this::seesFullReplication));
    }

    private boolean seesFullReplication(BrokerProcess broker) {
        var partitions = broker.client().status().partitions();
        return !partitions.isEmpty()
                && partitions.stream()
                        .allMatch(each -> !each.moving() && each.replicas().size() == brokers.size());
    }

    /**
     * Polls until {@code condition} holds. A {@link RequestException} from it means that it does not hold yet.
     *
     * @param goal completes the sentence "gave up waiting until ..."
     * @throws ClusterException if a broker exits by itself, or after {@link #PATIENCE}
     */
    public void await(String goal, BooleanSupplier condition) {
        poll(goal, () -> condition.getAsBoolean() ? Optional.of(goal) : Optional.empty());
    }

    /**
     * Repeats {@code request} while it fails with a transient error, and returns its result.
     *
     * @throws ClusterException after any other error, and as {@link #await} does
     */
    public <T> T retry(String goal, Supplier<T> request) {
        return poll(goal, () -> {
            try {
                return Optional.of(request.get());
            } catch (RequestException e) {
                throw e.isTransient() ? e : new ClusterException(e.getMessage(), e);
            }
        });
    }

    /** Like {@link #await}, for a condition that has a result. */
    <T> T poll(String goal, Supplier<Optional<T>> attempt) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        var lastError = "";
        while (true) {
            requireNoExit();
            try {
                var result = attempt.get();
                if (result.isPresent()) {
                    return result.get();
                }
            } catch (RequestException e) {
                lastError = "; the last error: " + e.getMessage();
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new ClusterException(
                        "gave up after " + PATIENCE.toSeconds() + " s of waiting until " + goal + lastError);
            }
            sleep(POLL_INTERVAL);
        }
    }

    /** Describes a broker that has exited without having been killed, if there is one. */
    public Optional<String> unexpectedExit() {
        return brokers.stream()
                .map(BrokerProcess::unexpectedExit)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** @throws ClusterException if a broker has exited without having been killed */
    public void requireNoExit() {
        var exit = unexpectedExit();
        if (exit.isPresent()) {
            throw new ClusterException(exit.get());
        }
    }

    private static void sleep(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for the brokers", e);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        brokers.forEach(BrokerProcess::kill);
    }
}
