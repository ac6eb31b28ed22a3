package bench.broker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Kills and pauses brokers, one fault at a time, and heals the cluster after each. */
final class Nemesis {
    private enum Fault {
        KILL_LEADER,
        PAUSE_LEADER,
        KILL_ALL,
        KILL_ONE,
        PAUSE_ONE
    }

    /** Even a short run gets these, because a change of leader is when acknowledged records are most at risk. */
    private static final List<Fault> FIRST_FAULTS = List.of(Fault.KILL_LEADER, Fault.PAUSE_LEADER);

    private static final Duration LEADER_LOOKUP_INTERVAL = Duration.ofSeconds(1);

    private final LocalCluster cluster;
    private final Replies replies;
    private final Duration meanInterval;
    private final RandomGenerator random;
    private final List<String> log = new ArrayList<>();
    private int kills;
    private int pauses;
    private long startNanos;
    private Duration timeLimit;

    /** @param meanInterval how long a fault lasts on average, and the time between two faults */
    Nemesis(LocalCluster cluster, Replies replies, Duration meanInterval, RandomGenerator random) {
        this.cluster = cluster;
        this.replies = replies;
        this.meanInterval = meanInterval;
        this.random = random;
    }

    /** Injects faults until {@code duration} has passed. The last fault may still be in effect afterwards. */
    void run(Duration duration) throws InterruptedException {
        startNanos = System.nanoTime();
        timeLimit = duration;
        var upcoming = new ArrayList<>(FIRST_FAULTS);
        waitOneInterval();
        while (hasTimeLeft()) {
            if (upcoming.isEmpty()) {
                Collections.addAll(upcoming, Fault.values());
                Collections.shuffle(upcoming, random);
            }
            inject(upcoming.removeFirst());
            waitOneInterval();
            if (hasTimeLeft()) {
                heal();
                waitOneInterval();
            }
        }
    }

    private void inject(Fault fault) throws InterruptedException {
        var anyBroker = cluster.broker(random.nextInt(cluster.brokers().size()));
        switch (fault) {
            case KILL_LEADER -> nextLeaderToAcknowledge().ifPresent(this::kill);
            case PAUSE_LEADER -> nextLeaderToAcknowledge().ifPresent(this::pause);
            case KILL_ALL -> cluster.brokers().forEach(this::kill);
            case KILL_ONE -> kill(anyBroker);
            case PAUSE_ONE -> pause(anyBroker);
        }
    }

    /** Returns the moment that a leader has acknowledged an append, or with nothing when the time is up. */
    private Optional<BrokerProcess> nextLeaderToAcknowledge() throws InterruptedException {
        while (hasTimeLeft()) {
            var partitions = partitions();
            var leader = replies.nextAcknowledgement(LEADER_LOOKUP_INTERVAL)
                    .flatMap(topic -> partitions.stream()
                            .filter(partition -> partition.topic().equals(topic))
                            .findFirst())
                    .map(Api.Partition::leader)
                    .flatMap(cluster::broker);
            if (leader.isPresent() && hasTimeLeft()) {
                return leader;
            }
        }
        return Optional.empty();
    }

    private List<Api.Partition> partitions() {
        try {
            return cluster.broker(0).client().status().partitions();
        } catch (RequestException e) {
            replies.failed(e);
            return List.of();
        }
    }

    private void kill(BrokerProcess broker) {
        cluster.requireNoExit(); // the kill would hide it
        note("kill " + broker.id());
        broker.kill();
        kills++;
    }

    private void pause(BrokerProcess broker) {
        note("pause " + broker.id());
        broker.pause();
        pauses++;
    }

    /** Restarts and resumes brokers, and waits until all are healthy. */
    void heal() {
        note("restart and resume brokers");
        cluster.heal();
        cluster.awaitHealthy();
        note("all brokers are healthy");
    }

    private void waitOneInterval() throws InterruptedException {
        long nanos = (long) (meanInterval.toNanos() * random.nextDouble(0.5, 1.5));
        Thread.sleep(Duration.ofNanos(Math.min(nanos, timeLeft().toNanos())));
    }

    private Duration timeLeft() {
        return timeLimit.minusNanos(System.nanoTime() - startNanos);
    }

    private boolean hasTimeLeft() {
        return timeLeft().isPositive();
    }

    private synchronized void note(String event) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        log.add(String.format(Locale.ROOT, "%s  %8.3f s  %s", Instant.now(), seconds, event));
    }

    /** Returns one line per event, with the time of day and the time in the history. */
    synchronized List<String> log() {
        return List.copyOf(log);
    }

    int kills() {
        return kills;
    }

    int pauses() {
        return pauses;
    }
}
