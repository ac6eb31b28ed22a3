package bench.check;

import bench.check.CheckRequest.Mode;
import bench.run.DefaultSeeds;
import bench.run.Limits;
import bench.run.Proof;
import bench.run.RunKind;
import bench.run.RunOptions;
import bench.run.Stage;
import bench.run.StageDefinition;
import bench.run.Stages;
import bench.run.Strictness;
import bench.run.Trial;
import bench.workload.Options;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The runs of a check, in order: its main runs, and all other rows of its stage unless it has an {@link Omission}. The
 * verbs differ only in their number of official seeds. The request's {@link StopRule} says when to skip the rest.
 */
public record Plan(CheckRequest request, List<Batch> batches) {
    /** The option of {@code check} that asks for the runs of a grade. */
    public static final String ALL_RUNS = "--all-runs";

    /** An exercise gets at least this many seeds, as many as the score tables average. */
    public static final int MEASURED_SEEDS = 3;

    private static final int DEFAULT_SEEDS = 20;

    /** In operations times nodes, which roughly predicts the cost of a run. */
    private static final int LARGE_RUN = 10_000;

    private static final int SEEDS_OF_LARGE_EXERCISE = 5;

    /**
     * Runs that may be in progress at the same time.
     *
     * @param inspectsNode whether the first seed also checks that the node is deterministic
     */
    public record Batch(Phase phase, RunSeries series, List<Long> seeds, boolean inspectsNode) {
        Batch limitedTo(int count) {
            return new Batch(phase, series, seeds.subList(0, Math.min(count, seeds.size())), inspectsNode);
        }

        Batch shiftedBy(long offset) {
            return new Batch(
                    phase, series, seeds.stream().map(seed -> seed + offset).toList(), false);
        }
    }

    public static Plan of(CheckRequest request) {
        var batches = new ArrayList<>(isStressMain(request) ? stress(request, true) : official(request, true));
        if (request.mode() != Mode.OFFICIAL && Omission.causes(request).isEmpty()) {
            request.target()
                    .stage()
                    .flatMap(stage -> Stages.find(stage.id()))
                    .ifPresent(stage -> batches.addAll(others(request, stage)));
        }
        batches.sort(Comparator.comparing(Batch::phase));
        return new Plan(request, List.copyOf(batches));
    }

    /** Returns a plan with only this seed's runs in one phase. {@link Batch} explains {@code inspectsNode}. */
    public Plan only(Phase phase, long seed, boolean inspectsNode) {
        return new Plan(
                request,
                batches.stream()
                        .filter(batch -> batch.phase() == phase && batch.seeds().contains(seed))
                        .map(batch ->
                                new Batch(phase, batch.series(), List.of(seed), inspectsNode && batch.inspectsNode()))
                        .toList());
    }

    /** Returns a plan with only the runs whose shape is drawn. Block 0 has a check's own seeds, and block 1 the next. */
    public Plan drawnRuns(long block) {
        return new Plan(
                request,
                batches.stream()
                        .filter(batch ->
                                batch.series().kind().filter(RunKind::isDrawn).isPresent())
                        .map(batch -> batch.shiftedBy(block * batch.seeds().size()))
                        .toList());
    }

    /** Returns the number of runs in a phase, if none is skipped. */
    public int runs(Phase phase) {
        return batches.stream()
                .filter(batch -> batch.phase() == phase)
                .mapToInt(batch -> batch.seeds().size())
                .sum();
    }

    /** Returns the runs beside the main ones. Further faults add their runs to those of a plain check. */
    private static List<Batch> others(CheckRequest request, StageDefinition stage) {
        var batches = new ArrayList<>(besideMain(request, stage));
        if (!request.options().isEmpty() && request.options().reshaping().isEmpty()) {
            CheckRequest plain = request.withoutOptions();
            batches.addAll(besideMain(plain, stage));
            batches.addAll(isStressMain(plain) ? stress(plain, false) : official(plain, false));
        }
        return batches;
    }

    private static List<Batch> besideMain(CheckRequest request, StageDefinition stage) {
        var batches = new ArrayList<Batch>();
        for (RunKind kind : stage.kinds()) {
            if (applies(kind, request)) {
                batches.add(row(kind, request));
            }
        }
        if (!isStressMain(request)) {
            batches.addAll(isStressed(request) ? stress(request, false) : List.of());
        } else if (request.isSimulated()) { // In real time, the official run among the stress runs must do.
            batches.addAll(official(request, false));
        }
        return batches;
    }

    private static boolean applies(RunKind kind, CheckRequest request) {
        Options official = request.trials().getFirst().options();
        return !kind.seeds(request.isSimulated()).isEmpty()
                && (kind.size() == RunKind.Size.SMALL || request.options().isEmpty())
                && (kind.proof() != Proof.OVERLAP || official.concurrency() <= official.nodeCount());
    }

    /** The first of the many small runs inspects the node, so that a flaw of its source shows at once. */
    private static Batch row(RunKind kind, CheckRequest request) {
        List<Trial> official = request.target().trials(request.options().words());
        LongFunction<RunOptions> options = seed -> kind.shape().options(seed, request.options(), official);
        boolean isLenient = kind.prefersViolations() || kind.proof() == Proof.OVERLAP || kind.proof() == Proof.SERVICE;
        Strictness strictness = isLenient ? Strictness.DEFAULT : request.strictness();
        var series = new RunSeries(
                seed -> request.trial(options.apply(seed)).with(strictness), options, Optional.of(kind), false);
        Phase phase = kind.size() == RunKind.Size.EXTRA ? Phase.EXTRA_RUNS : Phase.SMALL_RUNS;
        return new Batch(
                phase, series, kind.seeds(request.isSimulated()), request.inspectsNode() && kind.prefersViolations());
    }

    private static List<Batch> official(CheckRequest request, boolean isMain) {
        // Without any option, check would replay a seed of stages 8 and 9 as a stress run.
        RunOptions options = isStressed(request)
                        && request.options().isEmpty()
                        && request.mode() != Mode.OFFICIAL
                        && request.strictness() != Strictness.OFFICIAL
                ? RunOptions.parse(
                        "--node-count " + request.trials().getFirst().options().nodeCount())
                : request.options();
        List<RunSeries> allSeries = request.trials().stream()
                .map(trial -> new RunSeries(_ -> trial, _ -> options, Optional.empty(), isMain))
                .toList();
        List<Long> seeds = seeds(request, isMain, officialSeeds(request), request.trials());
        var batches = new ArrayList<Batch>();
        for (List<Long> turn : turns(request, seeds)) {
            boolean isFirst = batches.isEmpty();
            Phase phase = isFirst || !request.mode().isWorkshop() ? Phase.OFFICIAL_RUNS : Phase.MORE_SEEDS;
            for (RunSeries series : allSeries) {
                batches.add(new Batch(
                        isMain ? phase : Phase.EXTRA_RUNS, series, turn, isMain && isFirst && request.inspectsNode()));
            }
        }
        return batches;
    }

    /** Divides the seeds into turns, each of which goes through all the official runs. */
    private static List<List<Long>> turns(CheckRequest request, List<Long> seeds) {
        if (request.stop() instanceof StopRule.AllSeen) { // Any of the runs may show an anomaly, and usually at once.
            return seeds.stream().map(List::of).toList();
        }
        int first = request.isSimulated() ? 1 : request.subject().runner().parallelism();
        if (request.mode().isWorkshop() && seeds.size() > first) {
            return List.of(seeds.subList(0, first), seeds.subList(first, seeds.size()));
        }
        return List.of(seeds);
    }

    private static List<Batch> stress(CheckRequest request, boolean isMain) {
        var runs = new StressRuns(request);
        RunOptions options = request.options().with(StressRuns.OPTION);
        var series = new RunSeries(runs::trial, _ -> options, Optional.empty(), isMain);
        return List.of(new Batch(
                Phase.STRESS_RUNS,
                series,
                seeds(request, isMain, runs.count(), List.of()),
                isMain && request.inspectsNode()));
    }

    /** Returns how many seeds the main runs get unless the request says otherwise. */
    static int defaultSeeds(CheckRequest request) {
        return isStressMain(request) ? new StressRuns(request).count() : officialSeeds(request);
    }

    /** In real time, the default is as many seeds as fit side by side, because they cost no extra time. */
    private static int officialSeeds(CheckRequest request) {
        if (!request.isSimulated()) {
            return Math.max(
                    request.subject().runner().parallelism(), request.mode().isWorkshop() ? MEASURED_SEEDS : 1);
        }
        boolean isQuick = request.mode() == Mode.EXERCISE;
        if (isStressed(request) && (isQuick || isPlain(request))) {
            return MEASURED_SEEDS;
        }
        Options run = request.trials().getFirst().options();
        boolean isLarge = run.rate() * run.timeLimit().toSeconds() * run.nodeCount() >= LARGE_RUN;
        if (!isLarge || request.mode() == Mode.VERIFICATION) {
            return DEFAULT_SEEDS;
        }
        if (getsDrawnRuns(request) && request.trials().getFirst().limits().equals(Limits.NONE)) {
            return MEASURED_SEEDS; // Runs of other shapes find more than further seeds of this one.
        }
        return isQuick ? SEEDS_OF_LARGE_EXERCISE : DEFAULT_SEEDS;
    }

    private static boolean getsDrawnRuns(CheckRequest request) {
        return isPlain(request)
                && request.target()
                        .stage()
                        .flatMap(stage -> Stages.find(stage.id()))
                        .isPresent();
    }

    /** A number of seeds applies to the main runs alone. */
    private static List<Long> seeds(CheckRequest request, boolean isMain, int defaultCount, List<Trial> trials) {
        return switch (request.seeds()) {
            case SeedChoice.Default _ -> DefaultSeeds.first(defaultCount, trials);
            case SeedChoice.First(int count) -> DefaultSeeds.first(isMain ? count : defaultCount, trials);
            case SeedChoice.From(long first) -> DefaultSeeds.from(first, defaultCount, trials);
            case SeedChoice.Listed(List<Long> listed) -> listed;
        };
    }

    /** The workshop measures the official runs, and an option or a limit is about those too. */
    private static boolean isStressMain(CheckRequest request) {
        return request.mode() == Mode.STRESS
                || (request.mode() == Mode.DEFAULT && isStressed(request) && isPlain(request));
    }

    private static boolean isPlain(CheckRequest request) {
        return request.options().isEmpty()
                && request.limits().isEmpty()
                && request.strictness() != Strictness.OFFICIAL
                && request.mode() != Mode.OFFICIAL;
    }

    private static boolean isStressed(CheckRequest request) {
        return request.target().stage().filter(Stage::isStressed).isPresent();
    }
}
