package sim.nemesis;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Recognises the node that has taken over, such as a new leader, by the number of messages that it sends. */
final class Hubs {
    private final int minMessages;
    private final Map<String, Integer> sent = new TreeMap<>();
    private String previous;

    /** A hub has sent at least two rounds of messages to its peers. */
    Hubs(int nodeCount) {
        this.minMessages = 2 * nodeCount;
    }

    void countMessageFrom(String node) {
        sent.merge(node, 1, Integer::sum);
    }

    /** Returns the busiest sender since the previous hub, other than that one, if it has sent enough. */
    Optional<String> takeNext() {
        Optional<String> next = sent.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(previous) && entry.getValue() >= minMessages)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
        if (next.isPresent()) {
            previous = next.get();
            sent.clear();
        }
        return next;
    }
}
