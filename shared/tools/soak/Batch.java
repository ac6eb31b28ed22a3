package tools.soak;

import bench.check.StressRuns;
import bench.run.StressStyle;
import bench.run.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import sim.fault.Chance;
import sim.runtime.Randomness;

/**
 * Runs of one subject that differ only in their seed.
 *
 * @param options the options of {@code check} that, with {@code --seed}, replay one of them
 */
public record Batch(List<String> options, LongFunction<Trial> trialOfSeed, List<Long> seeds) {
    /** Covers every style of stress run. */
    private static final int STRESS_RUNS = 24;

    private static final int LENGTH_FACTOR = 100;
    private static final double MIN_FAULT_SECONDS = 60;
    private static final double MAX_FAULT_SECONDS = 400;

    /** In some workloads each read returns all earlier writes, so long runs need a low rate. */
    private static final double MIN_RATE = 0.3;

    private static final double MAX_RATE = 3;

    /** Returns a subject's runs in one round: official ones and stress runs, each in its usual length and much longer. */
    public static List<Batch> ofRound(Subject subject, long round) {
        List<String> usual = subject.exercise().options();
        List<String> longer = lengthened(subject, new Randomness(round).stream("soak"));
        var batches = new ArrayList<Batch>();
        for (List<String> options : List.of(usual, longer)) {
            for (Trial trial : subject.target().trials(options)) {
                batches.add(new Batch(options, _ -> trial.strict(), List.of(round)));
            }
        }
        if (subject.getsStressRuns()) {
            List<Long> seeds = LongStream.rangeClosed((round - 1) * STRESS_RUNS + 1, round * STRESS_RUNS)
                    .boxed()
                    .toList();
            batches.add(stress(subject, usual, seeds));
            batches.add(stress(
                    subject, longer, List.of(firstWithLongFaults(seeds), firstWithLongFaults(seeds.reversed()))));
        }
        return batches;
    }

    /** Only the paced styles follow {@code --nemesis-interval}. */
    private static long firstWithLongFaults(List<Long> seeds) {
        return seeds.stream()
                .filter(seed -> StressStyle.of(seed).isPaced())
                .findFirst()
                .orElseThrow();
    }

    private static Batch stress(Subject subject, List<String> options, List<Long> seeds) {
        var runs = new StressRuns(
                subject.target(), subject.target().trials(options), options, StressRuns.Backend.SIMULATOR);
        return new Batch(
                runs.options(seeds.getFirst()), seed -> runs.trial(seed).strict(), seeds);
    }

    private static List<String> lengthened(Subject subject, RandomGenerator random) {
        var options = new ArrayList<>(subject.exercise().options());
        int rate = options.indexOf("--rate");
        if (rate >= 0) {
            options.subList(rate, rate + 2).clear();
        }
        long seconds = subject.target()
                .trials(options)
                .getFirst()
                .options()
                .timeLimit()
                .toSeconds();
        options.addAll(List.of(
                "--time-limit",
                Long.toString(LENGTH_FACTOR * seconds),
                "--nemesis-interval",
                Long.toString(Math.round(Chance.logUniform(MIN_FAULT_SECONDS, MAX_FAULT_SECONDS, random))),
                "--rate",
                String.format(Locale.ROOT, "%.1f", Chance.logUniform(MIN_RATE, MAX_RATE, random))));
        return options;
    }
}
