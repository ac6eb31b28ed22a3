package broker.check;

import bench.support.Folders;
import bench.support.UserError;
import java.io.IOException;

/** The single faults and repairs that scenarios are made of. It logs each of them. */
final class FaultInjector {
    private final LocalCluster cluster;
    private final Testbed testbed;
    private final FaultLog log;

    FaultInjector(LocalCluster cluster, Testbed testbed, FaultLog log) {
        this.cluster = cluster;
        this.testbed = testbed;
        this.log = log;
    }

    void kill(BrokerProcess broker) {
        cluster.requireNoExit(); // the kill would hide it
        log.fired(BrokerFault.KILL, "kill " + broker.id());
        broker.kill();
    }

    /** Signals every broker before it waits for any, so that none has time to react. */
    void killAll() {
        cluster.requireNoExit();
        log.fired(BrokerFault.KILL_ALL, "kill all brokers");
        BrokerProcess.killTogether(cluster.brokers());
    }

    void pause(BrokerProcess broker) {
        log.fired(BrokerFault.PAUSE, "pause " + broker.id());
        broker.pause();
    }

    void partition(BrokerProcess one, BrokerProcess other) {
        log.fired(BrokerFault.PARTITION, "partition " + one.id() + " from " + other.id());
        testbed.link(one, other).block();
    }

    void isolate(BrokerProcess broker) {
        log.fired(BrokerFault.PARTITION, "partition " + broker.id() + " from all other brokers");
        testbed.isolate(broker);
    }

    void endPartitions() {
        log.note("end the partitions");
        testbed.unblockLinks();
    }

    void reset(BrokerProcess one, BrokerProcess other) {
        boolean wereConnected = testbed.link(one, other).reset();
        if (wereConnected) {
            log.fired(BrokerFault.RESET, "reset the connections between " + one.id() + " and " + other.id());
        }
    }

    void stallDisk(BrokerProcess broker) {
        log.note("stall the disk of " + broker.id());
        testbed.stallDisk(broker);
    }

    void releaseDisk(BrokerProcess broker) {
        boolean hasHeldUpAWrite = testbed.releaseDisk(broker);
        if (hasHeldUpAWrite) {
            log.fired(BrokerFault.SLOW_DISK, "release the waiting writes of " + broker.id());
        }
    }

    /** Destroys the record {@code value} on a killed broker. */
    void damage(BrokerProcess broker, Damage damage, String value) {
        try {
            var file = damage.applyTo(broker.dataDirectory(), value);
            log.fired(BrokerFault.DAMAGE, "damage " + cluster.directory().relativize(file) + " at " + value);
        } catch (IOException e) {
            throw new ClusterException("cannot damage the data of " + broker.id() + ": " + UserError.reason(e), e);
        }
    }

    /** Deletes the data directory of a killed broker. */
    void wipe(BrokerProcess broker) {
        log.fired(BrokerFault.WIPE, "wipe " + broker.id());
        deleteData(broker);
    }

    /** The operator's repair of a damaged broker that has exited. */
    void discardData(BrokerProcess broker) {
        log.note("remove the damaged directory of " + broker.id());
        deleteData(broker);
    }

    private static void deleteData(BrokerProcess broker) {
        try {
            Folders.delete(broker.dataDirectory());
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + broker.dataDirectory() + ": " + UserError.reason(e), e);
        }
    }

    void restart(BrokerProcess broker) {
        log.note("restart " + broker.id());
        cluster.restart(broker);
    }

    void restartWithoutSeeds(BrokerProcess broker) {
        log.note("restart " + broker.id() + " without --seeds");
        cluster.restartWithoutSeeds(broker);
    }

    /** Ends every fault, and waits until all brokers are healthy. */
    void heal() {
        log.note("end all faults");
        testbed.unblockLinks();
        cluster.brokers().forEach(this::releaseDisk);
        cluster.heal();
        cluster.awaitHealthy();
        log.note("all brokers are healthy");
    }
}
