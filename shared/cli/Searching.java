package cli;

import bench.check.SearchCheck;
import bench.check.Target;
import bench.run.Schedule;
import bench.run.Stage;
import bench.run.Trial;
import bench.search.Search;
import bench.support.UserError;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import sim.fault.Fault;

/** A check that decides what happens next instead of leaving it to chance. */
final class Searching {

    private static final double MOST_SECONDS = 86_400;

    @Option(
            names = "--search",
            description = "Try the possible orders of the messages in tiny runs one by one, instead of at random.")
    private boolean search;

    @Option(
            names = "--time",
            paramLabel = "SECONDS",
            description = "How long --search runs per stage. Default: up to " + SearchCheck.DEFAULT_RUNS
                    + " runs, which gives the same result on every machine.")
    private Double seconds;

    @Option(
            names = "--schedule",
            paramLabel = "NAME",
            description = "Replay a failure that --search found. Copy the name and the --seed from its Replay line.")
    private String schedule;

    boolean isAsked() {
        return search;
    }

    /** The one that was given; null where none was. */
    String schedule() {
        return schedule;
    }

    /** Returns {@code --search} or {@code --schedule}, if one was given. Both need the simulator. */
    Optional<String> simulatorOption() {
        if (search) {
            return Optional.of("--search");
        }
        return schedule == null ? Optional.empty() : Optional.of("--schedule");
    }

    /**
     * Looks for options that contradict each other.
     *
     * @throws UserError where some do
     */
    void require(boolean inProcesses, boolean manySeeds, boolean oneSeed, boolean writesHistory) {
        if (seconds != null && !search)
            throw new UserError(
                    "--time limits a search. Add --search, or use --time-limit to set the length of a run.");
        if (search && schedule != null)
            throw new UserError("--schedule replays one run and --search explores many. Use only one of them.");
        if (schedule != null && !oneSeed)
            throw new UserError("--schedule needs the --seed that --search printed with it.");
        if ((search || schedule != null) && inProcesses)
            throw new UserError((search ? "--search" : "--schedule")
                    + " controls the order of events, so it works only in the simulator. Remove --processes"
                    + " and --bin.");
        if (search && manySeeds)
            throw new UserError("--search does not use --seeds. Remove it, and use --time to set how long to search.");
        if (search && writesHistory)
            throw new UserError(
                    "--history writes a single run. Search first, then use it with the --seed and --schedule that"
                            + " --search printed.");
        if (seconds != null && !(seconds > 0 && seconds <= MOST_SECONDS))
            throw new UserError("--time is " + seconds + "; it must be above 0 and at most 86400");
    }

    /**
     * The runs to make: where there is a schedule, only the one.
     *
     * @throws UserError where a search is to strike with what it cannot
     */
    List<Trial> runs(Target target, List<Trial> trials) {
        if (simulatorOption().isPresent()
                && trials.getFirst().options().serviceTime().isPositive()) {
            throw new UserError(
                    simulatorOption().get() + " chooses when each message is handled. Remove it, or --service-time.");
        }
        if (search) requireStriking(target, trials.getFirst().options().faults());
        if (schedule == null) return trials;
        try {
            return List.of(trials.getFirst().with(Schedule.parse(schedule)));
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    /** Who asks for all faults gets those that there are; in what was seen each has its row. */
    private static void requireStriking(Target target, Set<Fault> asked) {
        var all = target.stage().map(Stage::faultsToSurvive).orElse(Fault.STANDARD);
        var others =
                asked.stream().filter(fault -> !Search.FAULTS.contains(fault)).toList();
        if (asked.equals(all) || others.isEmpty()) return;
        throw new UserError("--search cannot inject " + words(others) + ". It supports " + words(Search.FAULTS));
    }

    private static String words(Collection<Fault> faults) {
        return faults.stream().map(Fault::word).collect(Collectors.joining(", "));
    }

    Optional<Duration> time() {
        return Optional.ofNullable(seconds).map(given -> Duration.ofNanos((long) (given * 1e9)));
    }
}
