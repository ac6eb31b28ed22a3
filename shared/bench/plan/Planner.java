package bench.plan;

import bench.run.Limits;
import bench.run.Proof;
import bench.run.RunOptions;
import bench.run.Stage;
import bench.run.Stages;
import bench.run.Strictness;
import bench.run.Trial;
import bench.workload.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** Selects a request's runs from its stage's table. */
public record Planner(PlanRequest request) {
    /** Returns the main series, and then the others in the order of the table. */
    public List<RunSeries> select() {
        Row main = mainRow();
        var selected = new ArrayList<>(series(main, request.options(), true));
        if (request.mode() == Mode.OFFICIAL || !Omission.causes(request).isEmpty() || !isDeclared()) {
            return selected;
        }
        for (RunOptions given : optionsToTry()) {
            for (Row row : table()) {
                boolean isMain = row.kind() == main.kind() && given.equals(request.options());
                boolean isLegacy = row.kind() == RunKind.OFFICIAL && isStressed() && !request.isSimulated() && request.mode() == Mode.DEFAULT && given.isEmpty() && (!request.options().isEmpty() || main.kind() == RunKind.STRESS);
                if (!isMain && !isLegacy && suits(row, given)) {
                    selected.addAll(series(row, given, false));
                }
            }
        }
        return selected;
    }

    /** Further faults add their runs to those of a plain check. */
    private List<RunOptions> optionsToTry() {
        RunOptions given = request.options();
        return given.isEmpty() || !given.reshaping().isEmpty() ? List.of(given) : List.of(given, RunOptions.NONE);
    }

    private boolean suits(Row row, RunOptions given) {
        Options official = trials(given).getFirst().options();
        return row.count(request.isSimulated()) > 0
                && (given.isEmpty() || row.kind().takesOptions())
                && (row.proof() != Proof.OVERLAP || official.concurrency() <= official.nodeCount());
    }

    /** The workshop measures the official runs, and an option or a limit is about those too. */
    Row mainRow() {
        boolean isPlain = request.mode() == Mode.DEFAULT
                && request.options().isEmpty()
                && !request.hasLimits()
                && request.strictness() != Strictness.OFFICIAL;
        if (request.mode() == Mode.STRESS || (isPlain && isStressed())) {
            return RunKinds.stressRow(request.stage().flatMap(Stage::stressRuns));
        }
        return table().stream().filter(row -> row.kind() == RunKind.OFFICIAL).findFirst().orElseThrow();
    }

    private List<RunSeries> series(Row row, RunOptions given, boolean isMain) {
        List<Trial> official = trials(given);
        LongFunction<RunOptions> options = seed -> row.shape().options(seed, given, official);
        return switch (row.kind()) {
            case OFFICIAL -> {
                List<Long> seeds = seeds(defaultCount(row, given), isMain, official);
                RunOptions replay = officialOptions(given, official);
                yield official.stream()
                        .map(trial -> new RunSeries(row, isMain, seeds, _ -> trial, _ -> replay))
                        .toList();
            }
            case STRESS -> {
                var runs = new StressRuns(request, given, official.getLast());
                List<Long> seeds = seeds(defaultCount(row, given), isMain, List.of());
                yield List.of(new RunSeries(row, isMain, seeds, runs::trial, options));
            }
            default -> {
                boolean isLenient = RunSeries.prefersViolations(row) || row.proof() == Proof.OVERLAP || row.proof() == Proof.SERVICE;
                Strictness strictness = isLenient ? Strictness.DEFAULT : request.strictness();
                LongFunction<Trial> trials = seed -> request.trials(options.apply(seed)).getFirst().with(strictness);
                yield List.of(new RunSeries(row, false, row.seeds(request.isSimulated()), trials, options));
            }
        };
    }

    /** Without any option, check would replay a seed of stages 8 and 9 as a stress run. */
    private RunOptions officialOptions(RunOptions given, List<Trial> official) {
        boolean isAmbiguous = isStressed()
                && given.isEmpty()
                && request.mode() != Mode.OFFICIAL
                && request.strictness() != Strictness.OFFICIAL;
        return isAmbiguous ? RunOptions.parse("--node-count " + official.getFirst().options().nodeCount()) : given;
    }

    int defaultCount(Row row, RunOptions given) {
        if (row.kind() != RunKind.OFFICIAL) {
            return row.count(request.isSimulated());
        }
        if (!request.isSimulated()) {
            return Math.max(request.parallelism(), request.mode().isWorkshop() ? 3 : 1);
        }
        boolean isQuick = request.mode() == Mode.EXERCISE;
        boolean isPlain = given.isEmpty() && (!request.hasLimits() || !request.options().isEmpty()) && request.strictness() != Strictness.OFFICIAL && request.mode() != Mode.OFFICIAL;
        if (isStressed() && (isQuick || isPlain)) {
            return row.simulated();
        }
        Options run = trials(given).getFirst().options();
        if (run.rate() * run.timeLimit().toSeconds() * run.nodeCount() < 10_000 || request.mode() == Mode.VERIFICATION) {
            return RunKinds.MANY_SEEDS;
        }
        if (isPlain && trials(given).getFirst().limits().equals(Limits.NONE)) {
            return row.simulated();
        }
        return isQuick ? 5 : RunKinds.MANY_SEEDS;
    }

    /** A number of seeds applies to the main runs alone. */
    private List<Long> seeds(int defaultCount, boolean isMain, List<Trial> trials) {
        return switch (request.seeds()) {
            case SeedChoice.Default _ -> DefaultSeeds.first(defaultCount, trials);
            case SeedChoice.First(int count) -> DefaultSeeds.first(isMain ? count : defaultCount, trials);
            case SeedChoice.From(long first) -> DefaultSeeds.from(first, defaultCount, trials);
            case SeedChoice.Listed(List<Long> listed) -> listed;
        };
    }

    private List<Trial> trials(RunOptions given) {
        return given.equals(request.options()) ? request.trials() : request.trials(given);
    }

    private List<Row> table() {
        return request.stage().map(RunKinds::of).orElse(List.of(RunKinds.officialRow(RunKinds.MANY_SEEDS)));
    }

    private boolean isDeclared() {
        return request.stage().flatMap(stage -> Stages.find(stage.id())).isPresent();
    }

    private boolean isStressed() {
        return request.stage().filter(Stage::isStressed).isPresent();
    }
}
