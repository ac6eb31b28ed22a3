package bench.checker.election;

import bench.checker.Checker;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.checker.Tally;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import text.Durations;

/**
 * Judges leader election. A term never has two leaders. In a long enough {@link CalmPeriod}, every node of the majority
 * follows a leader among them, and that leader stays.
 *
 * <p>The checker does not know the nodes' election timeout. Its limits leave room for one of three to six seconds.
 */
public final class ElectionChecker implements Checker<Status> {
    /** Replies from the first part of a calm period say nothing about progress. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(10);

    /** A node must know its leader this long after a calm period has begun. */
    public static final Duration DEADLINE = Duration.ofSeconds(15);

    /** One election may have been under way, and a process that stalls may cause another. */
    private static final int MAX_LEADERS = 2;

    private final List<CalmPeriod> calmPeriods;
    private final boolean requiresStableLeader;

    /** Set {@code requiresStableLeader} only if the network is too fast to make a heartbeat late. */
    public ElectionChecker(List<CalmPeriod> calmPeriods, boolean requiresStableLeader) {
        this.calmPeriods = List.copyOf(calmPeriods);
        this.requiresStableLeader = requiresStableLeader;
    }

    @Override
    public Set<String> anomalies() {
        return Set.of("two leaders", "no leader", "unstable leader");
    }

    @Override
    public Findings check(History<Status> history) {
        List<Operation<Status>> replies =
                history.operations().stream().filter(Operation::isOk).toList();
        var twoLeaders = Tally.fails("two leaders");
        var noLeader = Tally.fails("no leader");
        var unstable = Tally.fails("unstable leader");
        checkOneLeaderPerTerm(replies, twoLeaders);
        for (CalmPeriod period : calmPeriods) {
            List<Operation<Status>> ofMajority = replies.stream()
                    .filter(reply -> period.majority().contains(view(reply).node()))
                    .filter(reply -> reply.endNanos() < period.end().toNanos())
                    .toList();
            checkEachHasLeader(period, ofMajority, noLeader);
            if (requiresStableLeader) {
                checkLeaderStays(period, ofMajority, unstable);
            }
        }
        boolean hasSeenLeader = replies.stream().anyMatch(reply -> view(reply).leader() != null);
        return Findings.of(
                Tally.anomalies(twoLeaders, noLeader, unstable), hasSeenLeader ? null : "no node named a leader");
    }

    private static void checkOneLeaderPerTerm(List<Operation<Status>> replies, Tally twoLeaders) {
        var firstByTerm = new HashMap<Long, Operation<Status>>();
        for (Operation<Status> reply : replies) {
            if (view(reply).leader() == null) {
                continue;
            }
            Operation<Status> first = firstByTerm.computeIfAbsent(view(reply).term(), _ -> reply);
            if (!view(first).leader().equals(view(reply).leader())) {
                twoLeaders.add(
                        Evidence.of(first.completion(), reply.completion()),
                        () -> describe(first) + ", but " + describe(reply));
            }
        }
    }

    /** A leader does not count if it is outside the majority, or if the majority had already left its term. */
    private static void checkEachHasLeader(CalmPeriod period, List<Operation<Status>> replies, Tally noLeader) {
        long termReached = replies.stream()
                .filter(reply ->
                        reply.endNanos() < period.start().plus(SETTLING_TIME).toNanos())
                .mapToLong(reply -> view(reply).term())
                .max()
                .orElse(Long.MIN_VALUE);
        for (String node : period.majority()) {
            List<Operation<Status>> settled = replies.stream()
                    .filter(reply -> view(reply).node().equals(node) && beganAfter(SETTLING_TIME, period, reply))
                    .toList();
            boolean hasLeader = settled.stream()
                    .map(ElectionChecker::view)
                    .filter(view -> view.leader() != null && view.term() >= termReached)
                    .anyMatch(view -> period.majority().contains(view.leader()));
            if (!hasLeader && !settled.isEmpty() && beganAfter(DEADLINE, period, settled.getLast())) {
                Operation<Status> last = settled.getLast();
                String newerTerm = view(last).term() < termReached ? " and had reached term " + termReached : "";
                noLeader.add(
                        Evidence.of(last.completion()), () -> describe(period) + newerTerm + ", but " + describe(last));
            }
        }
    }

    private static void checkLeaderStays(CalmPeriod period, List<Operation<Status>> replies, Tally unstable) {
        var firstByTerm = new TreeMap<Long, Operation<Status>>();
        for (Operation<Status> reply : replies) {
            if (view(reply).leader() != null && beganAfter(SETTLING_TIME, period, reply)) {
                firstByTerm.putIfAbsent(view(reply).term(), reply);
            }
        }
        if (firstByTerm.size() > MAX_LEADERS) {
            List<Operation<Status>> shown = List.copyOf(firstByTerm.values()).subList(0, MAX_LEADERS + 1);
            unstable.add(
                    Evidence.of(shown.stream().map(Operation::completion).toArray(Op<?>[]::new)),
                    () -> describe(period) + ", but kept electing leaders: "
                            + String.join(
                                    ", ",
                                    shown.stream()
                                            .map(ElectionChecker::describe)
                                            .toList()));
        }
    }

    private static boolean beganAfter(Duration delay, CalmPeriod period, Operation<Status> reply) {
        return reply.startNanos() >= period.start().plus(delay).toNanos();
    }

    private static Status.View view(Operation<Status> reply) {
        return reply.action().value();
    }

    private static String describe(Operation<Status> reply) {
        Status.View view = view(reply);
        String leader = view.leader() == null ? "no leader" : view.leader();
        return view.node() + " named " + leader + " for term " + view.term() + " at "
                + reply.completion().when();
    }

    private static String describe(CalmPeriod period) {
        return String.join(", ", period.majority()) + " could reach each other from "
                + Durations.seconds(period.start().toNanos()) + " on";
    }
}
