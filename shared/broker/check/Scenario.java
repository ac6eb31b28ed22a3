package broker.check;

import static broker.check.BrokerFault.DAMAGE;
import static broker.check.BrokerFault.KILL;
import static broker.check.BrokerFault.PARTITION;
import static broker.check.BrokerFault.PAUSE;
import static broker.check.BrokerFault.RESET;
import static broker.check.BrokerFault.SLOW_DISK;
import static broker.check.BrokerFault.WIPE;

import java.util.Locale;
import java.util.Set;

/**
 * What the nemesis does to a healthy cluster before it heals it again: one fault, or several in a certain order.
 *
 * <p>Each constant names its family, and the values of {@code --faults} that it needs. A partition drops datagrams and
 * holds TCP data between brokers, while clients still reach all of them. {@link CombinedFaults} describes the scenarios
 * of several steps. The majority must serve the {@link Canary} during each fault.
 */
enum Scenario {
    KILL_LEADER(Family.PROCESS, KILL),
    PAUSE_LEADER(Family.PROCESS, PAUSE),
    KILL_ALL(Family.PROCESS, BrokerFault.KILL_ALL),
    KILL_ONE(Family.PROCESS, KILL),
    PAUSE_ONE(Family.PROCESS, PAUSE),

    ISOLATE_LEADER(Family.NETWORK_AND_DISK, PARTITION),
    RESET_CONNECTIONS(Family.NETWORK_AND_DISK, RESET),
    PARTITION_TWO(Family.NETWORK_AND_DISK, PARTITION),
    STALL_DISK(Family.NETWORK_AND_DISK, SLOW_DISK),

    FAILOVER_TO_SLOW_FOLLOWER(Family.FAILOVER, KILL, PARTITION, RESET, SLOW_DISK),
    FAILOVER_OF_NEW_TOPIC(Family.FAILOVER, KILL),

    TRUNCATE_LOG(Family.DAMAGED_DATA, DAMAGE),
    ZERO_LOG(Family.DAMAGED_DATA, DAMAGE),
    DELETE_LOG(Family.DAMAGED_DATA, DAMAGE),
    DELETE_GROUP(Family.DAMAGED_DATA, DAMAGE),
    FLIP_BYTE(Family.DAMAGED_DATA, DAMAGE),

    WIPE_FOUNDER(Family.LOST_DATA, WIPE),
    WIPE_ONE(Family.LOST_DATA, WIPE);

    /** A round of a {@link Schedule} takes one scenario from each family, in this order. */
    enum Family {
        PROCESS,
        NETWORK_AND_DISK,
        FAILOVER,
        DAMAGED_DATA,
        LOST_DATA
    }

    private final Family family;
    private final Set<BrokerFault> needs;

    Scenario(Family family, BrokerFault... needs) {
        this.family = family;
        this.needs = Set.of(needs);
    }

    Family family() {
        return family;
    }

    boolean isAllowedBy(Set<BrokerFault> faults) {
        return faults.containsAll(needs);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
