package broker.membership;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.Locale;

/** How often the background timers fire. Changes of leaders, assignments and members are events, and need none. */
public enum Profile {
    // tag::timers[]
    CHATTY(
            ofMillis(200), // gossip
            ofSeconds(10), // full membership sync
            ofSeconds(1), // failure probe
            ofSeconds(1), // metadata update
            ofSeconds(30), // load report
            ofSeconds(10)), // rebalance
    CALM(
            ofSeconds(2), // gossip
            ofSeconds(30), // full membership sync
            ofSeconds(5), // failure probe
            ofSeconds(5), // metadata update, only on change
            ofSeconds(60), // load report
            ofSeconds(30)); // rebalance
    // end::timers[]

    /** Between two rounds of gossip. A round sends nothing unless there is a recent change. */
    final Duration gossip;

    /** Between two exchanges of the full member list with a random peer. */
    final Duration sync;

    /** Between two pings of the failure detector. */
    final Duration probe;

    /** Between two publications of this broker's {@link Peer} record. */
    final Duration metadata;

    /** Between two measurements of the load in that record. */
    final Duration load;

    private final Duration rebalance;

    Profile(Duration gossip, Duration sync, Duration probe, Duration metadata, Duration load, Duration rebalance) {
        this.gossip = gossip;
        this.sync = sync;
        this.probe = probe;
        this.metadata = metadata;
        this.load = load;
        this.rebalance = rebalance;
    }

    /** Between two searches for replicas and leaders to move. */
    public Duration rebalance() {
        return rebalance;
    }

    boolean publishesUnchangedMetadata() {
        return this == CHATTY;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
