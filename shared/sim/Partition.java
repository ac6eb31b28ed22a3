package sim;

import sim.fault.Act;

/** A partition or a one-way cut that a test has made with {@link ClusterNetwork}. */
public final class Partition {
    private final Cluster<?> cluster;
    private final Act act;

    Partition(Cluster<?> cluster, Act act) {
        this.cluster = cluster;
        this.act = act;
    }

    /** Ends this partition, if it has not ended yet. Others stay in force. */
    public void heal() {
        cluster.execute(() -> cluster.engine().faults().end(act));
    }
}
