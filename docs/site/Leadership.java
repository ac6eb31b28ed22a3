package site;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the elections in a trace of stage 8a's solution, or of a subclass, under partitions.
 *
 * <p>The cluster <i>has a leader</i> while a node that won its current term can reach a majority that is in that term.
 * Replies to clients cannot show this, because followers keep naming an unreachable leader until they time out.
 */
public final class Leadership {
    private static final Pattern NEW_TERM = Pattern.compile("currentTerm: \\d+ → (\\d+)");
    private static final Pattern HEARTBEAT = Pattern.compile("heartbeat (\\d+)");
    private static final String PARTITION = "partition: ";

    private final Transcript trace;

    /** For each node, its terms by the time at which it entered them. */
    private final Map<String, NavigableMap<Double, Long>> terms = new HashMap<>();

    /** By term. A candidate sends its first heartbeat at the moment when it wins. */
    private final Map<Long, Transcript.Message> firstHeartbeats = new HashMap<>();

    private Leadership(Transcript trace) {
        this.trace = trace;
        for (Transcript.Message message : trace.messages()) {
            if (!SpaceTime.isClient(message.to())) {
                terms.computeIfAbsent(message.to(), _ -> new TreeMap<>(Map.of(Double.NEGATIVE_INFINITY, 0L)));
            }
            Matcher heartbeat = HEARTBEAT.matcher(message.content());
            if (heartbeat.matches()) {
                firstHeartbeats.putIfAbsent(Long.valueOf(heartbeat.group(1)), message);
            }
        }
        for (Transcript.Change change : trace.changes()) {
            Matcher newTerm = NEW_TERM.matcher(change.what());
            if (newTerm.matches()) {
                terms.get(change.node()).put(change.time(), Long.valueOf(newTerm.group(1)));
            }
        }
    }

    /** Returns nothing if the trace has no leader at all. */
    public static Optional<Leadership> in(Transcript trace) {
        return Optional.of(new Leadership(trace)).filter(leadership -> leadership.leadersElected() > 0);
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
        trace.spells().forEach(fault -> times.addAll(List.of(fault.begin(), fault.end())));
        times.add(trace.messages().getLast().departure());
        return times;
    }

    private boolean hasLeader(double time) {
        return terms.keySet().stream().anyMatch(node -> leadsMajority(node, time));
    }

    private boolean leadsMajority(String node, double time) {
        long term = termOf(node, time);
        Transcript.Message heartbeat = firstHeartbeats.get(term);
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
        return trace.spells().stream()
                .filter(fault -> fault.begin() <= time && time < fault.end())
                .noneMatch(fault -> blocks(fault.what(), one, other) || blocks(fault.what(), other, one));
    }

    /** A trace describes a partition as {@code n0 n1 | n2}, or as {@code n1 n2 cannot reach n0, ...}. */
    private static boolean blocks(String fault, String from, String to) {
        if (!fault.startsWith(PARTITION)) {
            throw new BrokenBook(List.of("cannot measure the time without a leader under \"" + fault
                    + "\": give the knob no faults but partitions"));
        }
        return Stream.of(fault.substring(PARTITION.length()).split(", "))
                .map(cut -> cut.split(" \\| | cannot reach ", 2))
                .anyMatch(sides -> includes(sides[0], from) && includes(sides[1], to));
    }

    private static boolean includes(String nodes, String node) {
        return List.of(nodes.split(" ")).contains(node);
    }
}
