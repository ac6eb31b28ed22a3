package broker.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The scenarios of several steps. Three replicas hide the mistake of one, so most follow the same plan: take one broker
 * away, let the other two acknowledge records, and then make the weaker of those two the only source of the records.
 */
final class CombinedFaults {
    private static final String DAMAGED = "error: The data directory is damaged:";
    private static final String NO_DATA = "error: This broker has no data";

    /** A broker need not notice the loss of what it wrote in its last second. */
    private static final Duration QUIET_BEFORE_DAMAGE = Duration.ofSeconds(2);

    /** Enough for a leader to send an entry, and too short for an election. */
    private static final Duration TIME_TO_SEND = Duration.ofMillis(250);

    private static final Duration TIME_TO_RESEND = Duration.ofMillis(1500);
    private static final int RECORDS_AFTER_DAMAGE = 3;

    private final LocalCluster cluster;
    private final FaultInjector faults;
    private final Canary canary;
    private final RandomGenerator random;

    CombinedFaults(LocalCluster cluster, FaultInjector faults, Canary canary, RandomGenerator random) {
        this.cluster = cluster;
        this.faults = faults;
        this.canary = canary;
        this.random = random;
    }

    /** A follower must not confirm entries that it has not written, even when it receives some of them twice. */
    void failoverToSlowFollower(BrokerProcess leader) throws InterruptedException {
        var followers = othersInRandomOrder(leader);
        var slow = followers.getFirst();
        var absent = followers.getLast();

        // One entry waits for the disk, and a second queues behind it.
        Thread.sleep(TIME_TO_SEND);
        faults.stallDisk(slow);
        for (int entry = 0; entry < 2; entry++) {
            canary.tryAppend(leader);
            Thread.sleep(TIME_TO_SEND);
        }

        // A third entry needs the slow follower's confirmation, and is lost in transit.
        faults.kill(absent);
        faults.partition(leader, slow);
        var append = canary.startAppend(leader);
        Thread.sleep(TIME_TO_SEND);
        faults.reset(leader, slow);
        faults.endPartitions();
        Thread.sleep(TIME_TO_RESEND);
        faults.releaseDisk(slow);
        append.join();

        failOver(leader, absent, slow);
    }

    /** A broker that was down when a topic was created must help to elect the topic's next leader. */
    void failoverOfNewTopic(BrokerProcess absent) {
        var present = othersInRandomOrder(absent);
        faults.kill(absent);
        canary.switchToNewTopic();
        canary.append(present.getFirst());
        var leader = canary.leader(present.getFirst());
        present.remove(leader);
        failOver(leader, absent, present.getFirst());
    }

    /** Swaps the leader for the absent broker. The new majority must accept appends and have every record. */
    private void failOver(BrokerProcess leader, BrokerProcess absent, BrokerProcess survivor) {
        faults.kill(leader);
        faults.restart(absent);
        canary.append(survivor);
        canary.verify(survivor);
    }

    /** A damaged broker must not form a majority with a lagging one, which would erase the only intact copy. */
    void damage(BrokerProcess victim, Damage damage) throws InterruptedException {
        var others = othersInRandomOrder(victim);
        var lagging = others.getFirst();
        var intact = others.getLast();

        canary.append(intact);
        faults.kill(lagging);
        var target = canary.append(intact);
        for (int record = 0; record < RECORDS_AFTER_DAMAGE; record++) {
            canary.append(intact);
        }
        Thread.sleep(QUIET_BEFORE_DAMAGE);
        faults.killAll();
        faults.damage(victim, damage, target);

        victim.allowRefusal(DAMAGED);
        faults.restart(victim);
        faults.restart(lagging);
        appendUnlessRefused(victim);
        faults.restart(intact);
        requireRefusal(victim, DAMAGED, intact);
        faults.discardData(victim);
        rejoin(victim);
    }

    /** A broker that has lost its directory must copy its partitions from the others. */
    void wipe(BrokerProcess victim) {
        canary.append(victim);
        faults.kill(victim);
        faults.wipe(victim);
        rejoin(victim);
    }

    /** The first broker usually has no seeds. When it loses its directory, it must not found a second cluster. */
    void wipeFounder() {
        var founder = cluster.broker(0);
        canary.append(founder);
        faults.kill(founder);
        faults.wipe(founder);
        founder.allowRefusal(NO_DATA);
        faults.restartWithoutSeeds(founder);
        appendUnlessRefused(founder);
        requireRefusal(founder, NO_DATA, cluster.broker(1));
        rejoin(founder);
    }

    /** Gives a broker that should have refused to start the chance to do harm. */
    private void appendUnlessRefused(BrokerProcess broker) {
        cluster.await(
                broker.id() + " exits or is healthy",
                () -> broker.hasRefused() || broker.client().isHealthy());
        if (!broker.hasRefused()) {
            canary.tryAppend(broker);
        }
    }

    /** If the broker is still running, looks for lost records first, because they say more than a missing message. */
    private void requireRefusal(BrokerProcess broker, String message, BrokerProcess intact) {
        if (!broker.hasRefused()) {
            canary.verify(intact);
        }
        if (!broker.hasRefused()) {
            cluster.requireNoExit();
            throw new ClusterException(
                    broker.id() + " has lost data, but serves requests instead of exiting with '" + message + " ...'");
        }
        broker.kill();
    }

    /** Only one broker may lack data at a time, so the next scenario has to wait until the copying is over. */
    private void rejoin(BrokerProcess broker) {
        faults.restart(broker);
        cluster.awaitHealthy();
        cluster.awaitFullReplication();
    }

    private List<BrokerProcess> othersInRandomOrder(BrokerProcess broker) {
        var others = new ArrayList<>(cluster.others(broker));
        Collections.shuffle(others, random);
        return others;
    }
}
