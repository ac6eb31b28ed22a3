package broker.check;

import bench.support.UserError;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of {@code --faults} for stage 7. */
enum BrokerFault {
    KILL("kill", "kill"),
    PAUSE("pause", "pause"),
    KILL_ALL("kill-all", "whole-cluster kill"),
    PARTITION("partition", "partition"),
    RESET("reset", "connection reset"),
    SLOW_DISK("slow-disk", "disk stall"),
    WIPE("wipe", "wipe"),
    DAMAGE("damage", "damaged replica");

    private final String word;
    private final String noun;

    BrokerFault(String word, String noun) {
        this.word = word;
        this.noun = noun;
    }

    /** What the result calls one occurrence. */
    String noun() {
        return noun;
    }

    /** @throws UserError unless each word of the comma-separated list is a fault or {@code all} */
    static Set<BrokerFault> parse(String list) {
        var faults = EnumSet.noneOf(BrokerFault.class);
        for (var word : list.split(",", -1)) {
            faults.addAll(word.equals("all") ? EnumSet.allOf(BrokerFault.class) : Set.of(named(word)));
        }
        return faults;
    }

    private static BrokerFault named(String word) {
        for (var fault : values()) {
            if (fault.word.equals(word)) {
                return fault;
            }
        }
        var known = Stream.of(values()).map(fault -> fault.word).collect(Collectors.joining(", "));
        throw new UserError("--faults: stage 7 has no fault '" + word + "'. Use all, or a comma-separated list from "
                + known + ".");
    }
}
