package bench.check;

import bench.run.Outcome;
import bench.run.ShortRuns;
import bench.run.Stage;
import bench.run.Trial;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import sim.fault.Fault;

/**
 * The small runs of stages 4 to 6c that have {@link Fault#CONTENTION}. They make common what the official runs make
 * once by chance or never: races through a store, full pages, and a return to an old key. Only safety counts in them.
 */
record ContendedRuns(CheckRequest request) implements RunSeries {
    /** It follows the seeds of the other small runs and of the extra runs, so that a seed names one run. */
    static final long FIRST_SEED = 201;

    private record Shape(int runs, String options) {}

    /** The next add repairs most damage to a counter, so a run's last burst matters most, and the runs are short. */
    private static final List<Shape> COUNTER = List.of(
            new Shape(12, "--rate 50 --time-limit 0.2 --nemesis="),
            new Shape(4, "--rate 50 --time-limit 3 --nemesis-interval 0.5"));

    /** Races on short logs, then long logs, and then hundreds of logs. */
    private static final List<Shape> LOG = List.of(
            new Shape(2, "--concurrency 4n --rate 300 --time-limit 2 --max-writes-per-key 60"),
            new Shape(6, "--concurrency 3n --rate 100 --time-limit 9 --max-writes-per-key 4"),
            new Shape(2, "--rate 50 --time-limit 10 --max-writes-per-key 220"),
            new Shape(1, "--rate 50 --time-limit 36 --max-writes-per-key 1100"),
            new Shape(1, "--rate 200 --time-limit 7 --max-writes-per-key 1"));

    /** In the tiny runs, logical clocks tie. In the slow ones, one batch of a node overtakes another. */
    private static final List<Shape> TRANSACTIONS = List.of(
            new Shape(12, "--rate 50 --time-limit 0.1 --key-count 1 --nemesis="),
            new Shape(6, "--concurrency 4n --rate 300 --time-limit 1 --key-count 2 --max-writes-per-key 4 --nemesis="),
            new Shape(4, "--rate 50 --time-limit 10 --key-count 3 --max-txn-length 8 --nemesis="));

    /** Returns no seeds for another stage, or for an exercise with options, which is about one known bug. */
    List<Long> seeds() {
        int runs = request.options().isEmpty() ? optionLines().size() : 0;
        return LongStream.range(FIRST_SEED, FIRST_SEED + runs).boxed().toList();
    }

    private List<String> optionLines() {
        List<Shape> shapes = switch (request.target().stage().map(Stage::id).orElse("")) {
            case "4" -> COUNTER;
            case "5a", "5b", "5c" -> LOG;
            case "6a", "6b", "6c" -> TRANSACTIONS;
            default -> List.of();
        };
        return shapes.stream()
                .flatMap(shape -> Collections.nCopies(shape.runs(), shape.options()).stream())
                .toList();
    }

    @Override
    public Trial trial(long seed) {
        return request.target().trials(options(seed)).getFirst().with(request.strictness());
    }

    @Override
    public List<String> options(long seed) {
        List<String> lines = optionLines();
        String line = lines.get(Math.floorMod(seed - FIRST_SEED, lines.size()));
        return List.of(("--faults " + Fault.CONTENTION.word() + " " + line).split(" "));
    }

    @Override
    public Outcome narrow(Outcome outcome) {
        return ShortRuns.safetyOnly(outcome);
    }

    /** Selects the run that failed, or else the first with a warning. */
    @Override
    public List<Run> select(List<Run> runs) {
        Comparator<Run> byGravity = Comparator.comparing(Run::failed).thenComparing(Run::isOwnRunWithWarning);
        return runs.stream().max(byGravity).stream().toList();
    }
}
