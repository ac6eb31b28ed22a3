package site;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import site.RecordedRun.Fault;
import site.RecordedRun.Message;

/**
 * Measures the elections in a run of stage 8a's solution, or of a subclass, under partitions.
 *
 * <p>The cluster <i>has a leader</i> while a node that won its current term can reach a majority that is in that term.
 * Replies to clients cannot show this, because followers keep naming an unreachable leader until they time out.
 */
public final class Leadership {
    static final String STAGE = "8a";

    private final RecordedRun run;

    /** For each node, its terms by the time at which it entered them. */
    private final Map<String, NavigableMap<Double, Long>> terms = new HashMap<>();

    /** By term. A candidate sends its first heartbeat at the moment when it wins. */
    private final Map<Long, Message> firstHeartbeats = new HashMap<>();

    private Leadership(RecordedRun run) {
        this.run = run;
        for (Message message : run.messages()) {
            if (RecordedRun.isClient(message.from()) || RecordedRun.isClient(message.to())) {
                continue;
            }
            long term = message.body().get("term").longValue();
            observe(message.from(), message.departure(), term);
            if (message.wasDeliveredTo(message.to())) {
                observe(message.to(), message.end(), term);
            }
            if (message.body().get("type").stringValue().equals("heartbeat")) {
                firstHeartbeats.putIfAbsent(term, message);
            }
        }
        for (Fault fault : run.faults()) {
            if (!fault.kind().equals("partition") && !fault.cutsAnyLink()) {
                throw new BrokenBook(List.of("cannot measure the time without a leader under \"" + fault.description()
                        + "\": give the knob no faults but partitions"));
            }
        }
    }

    /** A node is in the highest term that it has sent or received. The report of a long run omits state changes. */
    private void observe(String node, double time, long term) {
        var byTime = terms.computeIfAbsent(node, _ -> new TreeMap<>(Map.of(Double.NEGATIVE_INFINITY, 0L)));
        if (term > termOf(node, time)) {
            byTime.tailMap(time).values().removeIf(later -> later <= term); // Messages overtake each other.
            byTime.put(time, term);
        }
    }

    /** Returns nothing if the run has no leader at all. */
    public static Optional<Leadership> in(RecordedRun run) {
        return Optional.of(new Leadership(run)).filter(leadership -> leadership.leadersElected() > 0);
    }

    public int leadersElected() {
        return firstHeartbeats.size();
    }

    /** Returns the total time without a leader, from the start of the run to its last message. */
    public double leaderlessMillis() {
        double total = 0;
        double previous = 0;
        for (double time : changeTimes().tailSet(previous, false)) {
            if (!hasLeader(previous)) {
                total += time - previous;
            }
            previous = time;
        }
        return total;
    }

    private NavigableSet<Double> changeTimes() {
        var times = new TreeSet<Double>();
        terms.values().forEach(byTime -> times.addAll(byTime.keySet()));
        firstHeartbeats.values().forEach(heartbeat -> times.add(heartbeat.departure()));
        run.faults().forEach(fault -> times.addAll(List.of(fault.begin(), fault.end())));
        times.add(run.messages().getLast().departure());
        return times;
    }

    private boolean hasLeader(double time) {
        return terms.keySet().stream().anyMatch(node -> leadsMajority(node, time));
    }

    private boolean leadsMajority(String node, double time) {
        long term = termOf(node, time);
        Message heartbeat = firstHeartbeats.get(term);
        if (heartbeat == null || !heartbeat.from().equals(node) || heartbeat.departure() > time) {
            return false;
        }
        long supporters = terms.keySet().stream()
                .filter(other -> termOf(other, time) == term && areConnected(node, other, time))
                .count();
        return supporters > terms.size() / 2;
    }

    private long termOf(String node, double time) {
        return terms.get(node).floorEntry(time).getValue();
    }

    private boolean areConnected(String one, String other, double time) {
        return run.faults().stream()
                .filter(fault -> fault.begin() <= time && time < fault.end())
                .noneMatch(fault -> fault.blocks(one, other) || fault.blocks(other, one));
    }
}
