package bench.search;

import bench.run.Schedule;
import java.time.Duration;
import java.util.List;
import sim.explore.Mishap;
import sim.explore.Scheduler;
import text.Durations;

/**
 * What was seen of all cases of one size in which the same kind of thing goes wrong.
 *
 * @param mishap what that is, in a few words
 * @param cases how many; each has its own operations, and its own message or node that something happens to
 * @param begunCases how many of them had their turn
 * @param wholeCases of how many every order was seen that makes a difference, within the limits that a {@link Scheduler} and a
 *     {@link Schedule} set: messages are quicker than timers, and a mishap begins soon
 * @param isRestrained whether of orders in which only timers have part one was enough
 * @param isEndless whether there are no cases since no run of this size went quiet
 * @param orders how many different ones were seen
 * @param gambles runs made at random
 * @param missed for the case of which least is known the chance that a bug which needs two steps in their order was not seen at
 *     random; 0 where every order was
 */
public record Coverage(
        int nodes,
        int operations,
        String mishap,
        int cases,
        int begunCases,
        int wholeCases,
        boolean isRestrained,
        boolean isEndless,
        long orders,
        long gambles,
        double missed) {
    /** What is gone through, and what not. */
    public static final String LIMITS = """
        all: every order of messages that arrive before any timer fires, and of timers due at the same time,
             until the last operation completes. The search has these limits:
             - A run has at most one fault.
             - A partition or crash starts within %1$s. Operations during it start %2$s later (%3$s with 3 nodes).
             - It ends when those operations complete, or up to %8$s later; meanwhile messages keep their order.
             - Operations after the fault start within %1$s.
             - A server message seen in an earlier run is up to %4$s late, or is lost if --faults includes loss.
             - seq-kv and lww-kv return every stale state that they may, up to the last read.
             - Only one sequence of values from each node's random() is tried.
             - Clients run %5$d sets of 2 operations, %6$d of 3 and %7$d of 4, chosen to differ as much as possible.
        """.formatted(
                    inWords(Scheduler.LONGEST_PATIENCE),
                    inWords(Schedule.TIME_TO_NOTICE),
                    inWords(Schedule.TIME_TO_TAKE_OVER),
                    inWords(Scheduler.LATEST_ARRIVAL),
                    Scripts.most(2),
                    Scripts.most(3),
                    Scripts.most(4),
                    inWords(Scheduler.LONGEST_MISHAP));

    private static String inWords(Duration duration) {
        return Durations.seconds(duration.toNanos(), 1);
    }

    static Coverage of(List<Case> cases) {
        var schedule = cases.getFirst().schedule();
        var seen = cases.stream().map(Case::seen).toList();
        return new Coverage(
                schedule.nodes(),
                schedule.operations(),
                word(schedule.mishap()),
                cases.size(),
                (int) seen.stream().filter(some -> some.runs() > 0).count(),
                (int) seen.stream().filter(Case.Seen::isWhole).count(),
                seen.stream().anyMatch(Case.Seen::isRestrained),
                false,
                seen.stream().mapToLong(Case.Seen::orders).sum(),
                seen.stream().mapToLong(Case.Seen::gambles).sum(),
                seen.stream()
                        .filter(some -> !some.isWhole())
                        .mapToDouble(Case.Seen::missed)
                        .max()
                        .orElse(0));
    }

    /** Where the search was over before anybody knew which cases there are, or no run came to its end. */
    static Coverage ofNothing(int nodes, int operations, boolean isEndless) {
        return new Coverage(nodes, operations, "anything", 0, 0, 0, false, isEndless, 0, 0, 1);
    }

    static String word(Mishap mishap) {
        return switch (mishap) {
            case Mishap.None none -> "nothing";
            case Mishap.Late late -> "one message is late";
            case Mishap.Lost lost -> "one message is lost";
            case Mishap.CutOff cut -> "one node is cut off";
            case Mishap.Crashed crash -> "one node crashes";
        };
    }

    public boolean isWhole() {
        return cases > 0 && wholeCases == cases;
    }
}
