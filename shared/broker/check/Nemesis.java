package broker.check;

import bench.checker.Anomaly;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import sim.runtime.Randomness;

/** Plays one {@link Scenario} at a time, and heals the cluster after each. */
final class Nemesis {
    /**
     * @param faults those of {@code --faults}; without any, the nemesis only kills and pauses, and sends no appends
     * @param meanInterval how long a single fault lasts on average, and the time between two scenarios
     */
    record Settings(Set<BrokerFault> faults, Duration meanInterval, long seed, Clients.Factory clients) {}

    private static final Duration LEADER_LOOKUP_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIME_TO_REACH_DISK = Duration.ofSeconds(1);
    private static final int RESETS_PER_INTERVAL = 6;

    private final LocalCluster cluster;
    private final Replies replies;
    private final FaultLog log;
    private final Duration meanInterval;
    private final boolean hasChosenFaults;
    private final RandomGenerator random;
    private final Schedule schedule;
    private final FaultInjector faults;
    private final Canary canary;
    private final Clients.Factory clients;
    private final CombinedFaults combined;
    private Duration timeLimit;

    Nemesis(LocalCluster cluster, Testbed testbed, Replies replies, FaultLog log, Settings settings) {
        this.cluster = cluster;
        this.replies = replies;
        this.log = log;
        this.meanInterval = settings.meanInterval();
        this.hasChosenFaults = !settings.faults().isEmpty();
        this.random = new Randomness(settings.seed()).stream("nemesis");
        this.schedule = hasChosenFaults
                ? Schedule.rotating(settings.faults(), settings.seed())
                : Schedule.killsAndPauses(random);
        this.faults = new FaultInjector(cluster, testbed, log);
        this.canary = new Canary(cluster, replies, log);
        this.clients = settings.clients();
        this.combined = new CombinedFaults(cluster, faults, canary, random);
    }

    /**
     * Starts scenarios until {@code duration} has passed. With {@code --faults} it completes the first round in any
     * case, so that a seed covers the same faults on a slow machine.
     */
    void run(Duration duration) throws InterruptedException {
        log.startClock();
        timeLimit = duration;
        for (int round = 0; ; round++) {
            boolean isRequired = hasChosenFaults && round == 0;
            for (var scenario : schedule.round(round)) {
                Thread.sleep(withinTimeLimit(randomInterval()));
                if (lostWrites().isPresent() || !(isRequired || hasTimeLeft())) {
                    return;
                }
                playAndHeal(scenario);
            }
        }
    }

    private void playAndHeal(Scenario scenario) throws InterruptedException {
        log.began(scenario);
        try {
            play(scenario);
            faults.heal();
            canary.verify(anyOf(cluster.brokers()));
        } catch (ClusterException e) {
            throw new ClusterException("in " + scenario + ": " + e.getMessage(), e);
        }
    }

    private void play(Scenario scenario) throws InterruptedException {
        var anyBroker = anyOf(cluster.brokers());
        switch (scenario) {
            case KILL_LEADER -> disableLeader(faults::kill);
            case PAUSE_LEADER -> disableLeader(faults::pause);
            case ISOLATE_LEADER -> {
                var leader = canaryLeader();
                partition(leader, anyOf(cluster.others(leader)), () -> isolateAfterAppend(leader));
            }
            case KILL_ONE -> disable(anyBroker, faults::kill);
            case PAUSE_ONE -> disable(anyBroker, faults::pause);
            case KILL_ALL -> {
                faults.killAll();
                Thread.sleep(faultLength());
            }
            case PARTITION_TWO -> {
                var others = cluster.others(anyBroker);
                partition(others.getFirst(), anyBroker, () -> faults.partition(others.getFirst(), others.getLast()));
            }
            case RESET_CONNECTIONS -> resetRepeatedly(anyBroker);
            case STALL_DISK -> stallDisk(anyBroker);
            case FAILOVER_TO_SLOW_FOLLOWER -> combined.failoverToSlowFollower(canaryLeader());
            case FAILOVER_OF_NEW_TOPIC -> combined.failoverOfNewTopic(anyBroker);
            case TRUNCATE_LOG -> combined.damage(anyBroker, Damage.TRUNCATE_LOG);
            case ZERO_LOG -> combined.damage(anyBroker, Damage.ZERO_LOG);
            case DELETE_LOG -> combined.damage(anyBroker, Damage.DELETE_LOG);
            case DELETE_GROUP -> combined.damage(anyBroker, Damage.DELETE_GROUP);
            case FLIP_BYTE -> combined.damage(anyBroker, Damage.FLIP_BYTE);
            case WIPE_FOUNDER -> combined.wipeFounder();
            case WIPE_ONE -> combined.wipe(anyBroker);
        }
    }

    /** A client that was using {@code victim} before the fault must find the majority while the fault lasts. */
    private void partition(BrokerProcess victim, BrokerProcess ofMajority, Runnable fault) throws InterruptedException {
        Optional<LogClient> existing = clients.bootstrapAt(victim);
        var name = "a client that began at " + victim.id();
        var topic = canary.topic();
        try {
            existing.ifPresent(client -> requireProgress(client, name, topic));
            fault.run();
            holdWhileServing(ofMajority);
            if (existing.isPresent() && log.scenarios().getLast() == Scenario.ISOLATE_LEADER) {
                requireNoLoneView(victim, existing.get());
            }
            existing.ifPresent(client -> requireProgress(client, name + " finds the majority, and", topic));
        } finally {
            existing.ifPresent(LogClient::close);
        }
    }

    /** Whether a client is stranded depends on which broker it happens to ask, so also look for the cause. */
    private void requireNoLoneView(BrokerProcess victim, LogClient client) {
        cluster.await(
                victim.id() + " sees only itself",
                () -> victim.client().status().members().size() == 1);
        if (client.advertisedBrokers().equals(OptionalInt.of(1))) {
            throw new ClusterException(victim.id()
                    + " is cut off, but tells clients that it is the only broker, so they forget the majority");
        }
    }

    /** A record is most at risk just after its acknowledgement. */
    private void isolateAfterAppend(BrokerProcess leader) {
        canary.append(leader);
        faults.isolate(leader);
    }

    private void requireProgress(LogClient client, String name, String topic) {
        long offset = cluster.retry(name + " appends to " + topic, () -> client.append(topic, "<progress>"));
        cluster.await(
                name + " reads " + topic, () -> !client.read(topic, offset).isEmpty());
        cluster.await(name + " commits", () -> {
            client.commit(Map.of(topic, offset));
            return true;
        });
        log.note(name + " has appended, read and committed");
    }

    private void disableLeader(Consumer<BrokerProcess> fault) throws InterruptedException {
        var leader = nextLeaderToAcknowledge();
        if (leader.isPresent()) {
            disable(leader.get(), fault);
        } else if (hasChosenFaults) {
            disable(canaryLeader(), fault);
        }
    }

    private void disable(BrokerProcess victim, Consumer<BrokerProcess> fault) throws InterruptedException {
        fault.accept(victim);
        holdWhileServing(anyOf(cluster.others(victim)));
    }

    /** Lets a fault last for an interval, and until {@code broker}, which reaches a majority, has created a topic. */
    private void holdWhileServing(BrokerProcess broker) throws InterruptedException {
        var end = log.elapsed().plus(faultLength());
        if (hasChosenFaults) {
            canary.switchToNewTopic();
            canary.append(broker);
        }
        Thread.sleep(end.minus(log.elapsed()));
    }

    private void resetRepeatedly(BrokerProcess broker) throws InterruptedException {
        canary.switchToNewTopic();
        var append = canary.startAppend(broker);
        for (int reset = 0; reset < RESETS_PER_INTERVAL; reset++) {
            faults.reset(broker, anyOf(cluster.others(broker)));
            Thread.sleep(faultLength().dividedBy(RESETS_PER_INTERVAL));
        }
        append.join();
    }

    /** A leader with a stalled disk still sends heartbeats and is not replaced, so the append may fail. */
    private void stallDisk(BrokerProcess broker) throws InterruptedException {
        faults.stallDisk(broker);
        canary.switchToNewTopic();
        var append = canary.startAppend(broker);
        Thread.sleep(faultLength());
        append.join(TIME_TO_REACH_DISK);
        faults.releaseDisk(broker);
        append.join();
    }

    private BrokerProcess canaryLeader() {
        canary.append(cluster.broker(0));
        return canary.leader(cluster.broker(0));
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

    private BrokerProcess anyOf(List<BrokerProcess> brokers) {
        return brokers.get(random.nextInt(brokers.size()));
    }

    /** A chosen fault gets its full length after the time limit too, when only the canary still sends requests. */
    private Duration faultLength() {
        return hasChosenFaults ? randomInterval() : withinTimeLimit(randomInterval());
    }

    private Duration randomInterval() {
        return Duration.ofNanos((long) (meanInterval.toNanos() * random.nextDouble(0.5, 1.5)));
    }

    private Duration withinTimeLimit(Duration interval) {
        return Duration.ofNanos(
                Math.max(0, Math.min(interval.toNanos(), timeLeft().toNanos())));
    }

    private Duration timeLeft() {
        return timeLimit.minus(log.elapsed());
    }

    private boolean hasTimeLeft() {
        return timeLeft().isPositive();
    }

    /** Reports the nemesis's own records that were acknowledged and then lost. They are not in the history. */
    Optional<Anomaly> lostWrites() {
        return canary.lostWrites();
    }
}
