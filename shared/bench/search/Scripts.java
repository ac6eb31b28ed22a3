package bench.search;

import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Script;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.workload.AdminAction;
import bench.workload.Options;
import bench.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sim.event.Recorder;
import sim.explore.Chooser;
import sim.explore.Mishap;
import sim.explore.Scheduler;
import sim.explore.Step.Begin;

/** Which operations are searched: of the many that a workload may draw, those that are the likeliest to show something. */
final class Scripts {
    private static final int[] TAKEN = {0, 0, 6, 16, 20}; // by number of operations
    private static final int MONOTONOUS_TAKEN = 4; // besides
    private static final int FEWEST_MONOTONOUS = 3; // operations of such a one
    private static final int DRAWN = 4_000;
    private static final int TRIED = 300;

    /** As actions and steps of transactions have it in their words. */
    private static final Pattern KEY = Pattern.compile("(?<=\\bkey=|\\bvalue=\\[|\\[(?:r|w|append) )\\w+");

    /**
     * One of its shape.
     *
     * @param keysInCommon how often an operation has a key that one before it has
     * @param results see {@link Workload#distinguishableResults}
     */
    private record Candidate(long seed, long keysInCommon, int results) {
        boolean isWorthMoreThan(Candidate other) {
            return keysInCommon != other.keysInCommon ? keysInCommon > other.keysInCommon : results > other.results;
        }
    }

    /** A script that was tried: how many of its operations did not succeed, and how many are unlike each other, or the first. */
    private record Tried(Candidate script, long unsuccessful, long kinds, String first) {}

    private final Search.Subject subject;
    private final BooleanSupplier isOver;
    private final Yield shown = new Yield();
    private final Map<Trial, Long> endless = new HashMap<>();
    private Failure failure;
    private int runs;

    Scripts(Search.Subject subject, BooleanSupplier isOver) {
        this.subject = subject;
        this.isOver = isOver;
    }

    /** What failed though nothing came in an unusual order. */
    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    /** How many were made to try scripts. */
    int runs() {
        return runs;
    }

    /** Of those runs. A kind of operation that never succeeds may be in no others, since scripts are chosen by success. */
    Yield shown() {
        return shown;
    }

    /** How many scripts could not be {@linkplain #choose chosen} since their runs never went quiet. */
    long endless(Trial trial) {
        return endless.getOrDefault(trial, 0L);
    }

    /** How many are chosen at most. */
    static int most(int operations) {
        return TAKEN[operations] + (operations < FEWEST_MONOTONOUS ? 0 : MONOTONOUS_TAKEN);
    }

    /**
     * The seeds of scripts that differ. In the first ones a client does the same again and again, since a node may fail at the
     * fourth of a kind, and that has few orders. Then come those in which the most operations succeed, and of them the most
     * unlike ones, about the same keys where they have any.
     */
    List<Long> choose(Trial trial) {
        int operations = trial.schedule().orElseThrow().operations();
        var tried = new ArrayList<Tried>();
        for (var candidate : byShape(trial).entrySet()) {
            if (isOver.getAsBoolean() || failure != null) break;
            var shape = candidate.getKey();
            long kinds = shape.stream().distinct().count();
            oneByOne(trial, candidate.getValue().seed)
                    .map(Outcome::stats)
                    .ifPresent(stats -> tried.add(new Tried(
                            candidate.getValue(), stats.invocations() - stats.oks(), kinds, shape.getFirst())));
        }
        var best = tried.stream()
                .sorted(Comparator.comparing(Tried::unsuccessful)
                        .thenComparing(Tried::kinds, Comparator.reverseOrder())
                        .thenComparing(one -> one.script.keysInCommon, Comparator.reverseOrder()))
                .limit(TAKEN[operations]);
        var monotonous = tried.stream()
                .filter(one -> one.kinds == 1 && operations >= FEWEST_MONOTONOUS)
                .sorted(Comparator.comparing(Tried::unsuccessful).thenComparing(Tried::first))
                .limit(MONOTONOUS_TAKEN);
        return Stream.concat(monotonous, best)
                .map(one -> one.script.seed)
                .distinct()
                .toList();
    }

    /** By its shape, of scripts that differ in keys and values only, the one that is worth the most. */
    private Map<List<String>, Candidate> byShape(Trial trial) {
        var workload = trial.workload();
        var schedule = trial.schedule().orElseThrow();
        var scripts = new LinkedHashMap<List<String>, Candidate>();
        long first = (subject.seed() - 1) * DRAWN + 1;
        for (long seed = first; seed < first + DRAWN && !isOver.getAsBoolean(); seed++) {
            var script = Script.draw(workload, trial.options(), seed, schedule.operations());
            if (changesNothing(workload, trial.options(), script)) continue;
            var shape = shape(script, schedule.nodes());
            var one = new Candidate(seed, keysInCommon(script), results(workload, script));
            if (scripts.size() < TRIED || scripts.containsKey(shape))
                scripts.merge(shape, one, (known, other) -> other.isWorthMoreThan(known) ? other : known);
        }
        return scripts;
    }

    /** As far as clients know: then there is nothing that could be wrong. */
    private static <A> boolean changesNothing(Workload<A> workload, Options options, Script script) {
        var client = workload.client(options);
        return script.actions(workload).stream()
                .allMatch(action -> action instanceof AdminAction || client.changesNothing(action));
    }

    private static long keysInCommon(Script script) {
        var keys = script.cues().stream()
                .flatMap(cue -> KEY.matcher(cue.action().toString())
                        .results()
                        .map(MatchResult::group)
                        .distinct())
                .toList();
        return keys.size() - keys.stream().distinct().count();
    }

    private static <A> int results(Workload<A> workload, Script script) {
        return workload.distinguishableResults(script.actions(workload));
    }

    /** Each operation begins when the ones before it have ended. */
    private Optional<Outcome> oneByOne(Trial trial, long seed) {
        Chooser chooser = possible -> {
            int other = 0;
            while (other < possible.size() && possible.get(other) instanceof Begin) other++;
            return other < possible.size() ? other : 0;
        };
        var scheduler = new Scheduler(chooser, new Mishap.None(), Recorder.NONE);
        var outcome = new Simulation(subject.nodes(), trial, seed).explore(scheduler);
        runs++;
        outcome.ifPresentOrElse(shown::add, () -> endless.merge(trial, 1L, Long::sum));
        outcome.filter(one -> one.verdict() == Verdict.FAIL).ifPresent(failed -> {
            var schedule = trial.schedule().orElseThrow().with(scheduler.choices());
            failure = new Failure(trial.with(schedule), failed);
        });
        return outcome;
    }

    /** On which nodes there are which operations, and which of them one after the other, whatever the keys and values. */
    private static List<String> shape(Script script, int nodes) {
        var threads = script.cues().stream().map(Script.Cue::thread).distinct().toList();
        return script.cues().stream()
                .map(cue -> cue.thread() % nodes + " " + threads.indexOf(cue.thread()) + " "
                        + cue.action().toString().replaceAll("\\d+", ""))
                .toList();
    }
}
