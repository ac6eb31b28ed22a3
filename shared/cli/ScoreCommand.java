package cli;

import bench.report.Table;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.Spelling;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.measure.kit.Grid;
import tools.score.Deltas;
import tools.score.Entrant;
import tools.score.Paper;
import tools.score.Row;
import tools.score.Scores;
import tools.score.Scoring;
import tools.score.Sweep;
import tools.score.Sweeping;
import tools.score.Sweeps;

/** Puts the stages' answers beside all other known ones, or shows how their cost grows. */
@Command(
        name = "score",
        description = "Measures each stage's solution and its variants on the same seeds.",
        exitCodeList = {
            "0:every solution was measured, whatever its verdict",
            "1:a solution does not compile, or its constructor throws",
            Bench.USAGE_TEXT,
            Bench.IO_ERROR_TEXT
        },
        sortOptions = false)
final class ScoreCommand extends Verb {
    private static final int SEEDS = 10;
    private static final int FAULT_SEEDS = 10;
    private static final int SWEEP_SEEDS = 3;
    private static final int QUICK_SEEDS = 3;

    @Parameters(paramLabel = "STAGE", description = "A stage, such as 3c (default: all stages).")
    private List<String> words = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Seeds per run (default: " + SEEDS + ", or " + SWEEP_SEEDS + " with --sweep).")
    private Integer givenSeeds;

    @Option(
            names = "--fault-seeds",
            paramLabel = "N",
            description = "Seeds per fault (default: " + FAULT_SEEDS
                    + "). Runs of over 10,000 operations use a fifth as many.")
    private Integer givenFaultSeeds;

    @Option(
            names = "--quick",
            description = "Use " + QUICK_SEEDS + " seeds by default. Under faults, give large runs fewer seeds and"
                    + " operations, and skip variants that fail without faults.")
    private boolean quick;

    @Option(
            names = "--compare",
            paramLabel = "A,B",
            split = ",",
            description = "Measure only these two solutions and show the differences, as in 4,4-in-memory.")
    private List<String> compared = List.of();

    @Option(
            names = "--sweep",
            paramLabel = "RANGES",
            split = ",",
            description =
                    "Show how the cost grows with rate, nodes or latency, as in rate=10..1000,nodes=2..50. Values step"
                            + " through 1, 2, 5, 10 and so on; nodes=9,nodes=49 runs just those two. Needs a STAGE or"
                            + " --compare.")
    private List<String> ranges = List.of();

    @Option(names = "--keep", description = "Also write each stage's tables and data to docs/measured/score.")
    private boolean keep;

    @Option(names = "--json", paramLabel = "OUT", description = "Write the scores to this file as JSON.")
    private Path json;

    @Option(names = "--markdown", paramLabel = "OUT", description = "Write the tables to this file as Markdown.")
    private Path markdown;

    @Option(names = "--adoc", paramLabel = "OUT", description = "Write the tables to this file as AsciiDoc.")
    private Path adoc;

    private Stamp stamp;
    private int seeds;
    private int faultSeeds;
    private Output jsonOut;
    private Output markdownOut;
    private Output adocOut;

    @Override
    public Integer call() throws SourceProblem {
        int defaultSeeds = quick ? QUICK_SEEDS : SEEDS;
        seeds = givenSeeds != null ? givenSeeds : ranges.isEmpty() ? defaultSeeds : SWEEP_SEEDS;
        faultSeeds = givenFaultSeeds != null ? givenFaultSeeds : FAULT_SEEDS;
        UserError.unlessBetween("--seeds", seeds, 1, 1_000_000);
        UserError.unlessBetween("--fault-seeds", faultSeeds, 1, 1_000_000);
        if (!compared.isEmpty() && (compared.size() != 2 || compared.getFirst().equals(compared.getLast())))
            throw new UserError("--compare takes two different solutions, as in --compare 4,4-in-memory");
        if (!compared.isEmpty() && !words.isEmpty())
            throw new UserError("--compare already selects the stage: leave out " + String.join(" ", words));
        if (keep && !compared.isEmpty())
            throw new UserError("--keep stores the table of a whole stage: leave out --compare");
        if (!ranges.isEmpty() && givenFaultSeeds != null)
            throw new UserError("--sweep injects no faults: leave out --fault-seeds");
        if (!ranges.isEmpty() && words.isEmpty() && compared.isEmpty())
            throw new UserError("--sweep needs a stage: name the stage, as in score 3d --sweep nodes=5..50");
        var stages = stages();
        if (!compared.isEmpty()) entrants(stages.getFirst()); // refuses a wrong name before anything is printed
        stamp = Stamp.of(spec);
        jsonOut = new Output("--json", json);
        markdownOut = new Output("--markdown", markdown);
        adocOut = new Output("--adoc", adoc);
        jsonOut.requireOtherThan(markdownOut);
        jsonOut.requireOtherThan(adocOut);
        markdownOut.requireOtherThan(adocOut);
        if (ranges.isEmpty()) score(stages);
        else sweep(stages, sweepsOf(stages));
        return ExitCodes.PASS;
    }

    private List<Stage> stages() {
        if (!compared.isEmpty()) return List.of(stage(compared.getFirst().replaceFirst("-.*", "")));
        return words.isEmpty()
                ? Stage.ALL
                : words.stream().map(ScoreCommand::stage).toList();
    }

    private static Stage stage(String word) {
        var known = Stage.ALL.stream().map(Stage::id).toList();
        return Stage.find(word).orElseThrow(() -> unknown("there is no stage \"" + word + "\".", word, known));
    }

    private static UserError unknown(String problem, String word, List<String> known) {
        return new UserError(problem + Spelling.hint(word, known) + " Choose one of " + String.join(", ", known));
    }

    private void score(List<Stage> stages) throws SourceProblem {
        var done = new ArrayList<Scores.OfStage>();
        var scores = new Scores(seeds, faultSeeds, done);
        out().println(scores.legend());
        for (var stage : stages) {
            var scored = Scores.OfStage.of(stage, rows(stage));
            done.add(scored);
            print(scored.grids());
            if (!compared.isEmpty()) {
                var deltas =
                        Deltas.between(scored.rows().getFirst(), scored.rows().getLast());
                scores = new Scores(seeds, faultSeeds, done, deltas);
                print(Stream.of(deltas.grid()));
            }
            write(scores, Output::writeSoFar);
            if (keep) keep(stage.id(), new Scores(seeds, faultSeeds, List.of(scored)));
        }
        write(scores, Output::write);
    }

    private List<Row> rows(Stage stage) throws SourceProblem {
        var entrants = entrants(stage);
        int runs = new Scoring(seeds, faultSeeds, quick, () -> {}).runs(stage) * entrants.size();
        try (var progress = progress(stage, runs)) {
            return new Scoring(seeds, faultSeeds, quick, progress::step).score(stage, entrants);
        }
    }

    /** Before anything runs, all that can be wrong with them is told. */
    private List<Sweep> sweepsOf(List<Stage> stages) {
        try {
            var sweeps = Sweep.parse(ranges);
            for (var stage : stages) for (var sweep : sweeps) sweep.steps(stage);
            return sweeps;
        } catch (IllegalArgumentException e) {
            throw new UserError(e.getMessage());
        }
    }

    private void sweep(List<Stage> stages, List<Sweep> sweeps) throws SourceProblem {
        var all = new ArrayList<Sweeps.OfAnswer>();
        out().println(new Sweeps(seeds, all).legend());
        for (var stage : stages) {
            var ofStage = new ArrayList<Sweeps.OfAnswer>();
            var entrants = compared.isEmpty() ? entrants(stage).subList(0, 1) : entrants(stage);
            for (var entrant : entrants)
                for (var sweep : sweeps) {
                    var swept = sweep(stage, entrant, sweep);
                    print(Stream.of(swept.gridWithTime()));
                    ofStage.add(swept);
                    all.add(swept);
                    write(new Sweeps(seeds, all), Output::writeSoFar);
                }
            if (keep) keep(stage.id() + "-sweep", new Sweeps(seeds, ofStage));
        }
        write(new Sweeps(seeds, all), Output::write);
    }

    private Sweeps.OfAnswer sweep(Stage stage, Entrant entrant, Sweep sweep) throws SourceProblem {
        try (var progress = progress(stage, new Sweeping(seeds, () -> {}).runs(sweep))) {
            return new Sweeping(seeds, progress::step).measure(stage, entrant, sweep);
        }
    }

    private Table.Progress progress(Stage stage, int runs) {
        return new Table(out(), List.of()).progress(stage.id(), runs);
    }

    private void print(Stream<Grid> grids) {
        grids.forEach(grid -> out().print("\n" + grid.toText()));
        out().flush();
    }

    private void write(Paper paper, BiConsumer<Output, Output.Content> way) {
        way.accept(jsonOut, Output.text(paper.toJson()));
        way.accept(markdownOut, Output.text(paper.toMarkdown()));
        way.accept(adocOut, Output.text(paper.toAsciiDoc()));
    }

    private void keep(String name, Paper paper) {
        var folder = Repository.root().resolve("docs/measured/score");
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UserError("--keep: " + UserError.reason(e));
        }
        new Output("--keep", folder.resolve(name + ".json")).write(Output.json(new Stamp.Stamped<>(stamp, paper)));
        new Output("--keep", folder.resolve(name + ".adoc")).write(Output.text(stamp.above(paper.toAsciiDocPart())));
    }

    private List<Entrant> entrants(Stage stage) throws SourceProblem {
        var all = Entrant.of(stage, Repository.root());
        if (compared.isEmpty()) return all;
        var chosen = new ArrayList<Entrant>();
        var names = all.stream().map(Entrant::name).toList();
        for (var name : compared)
            chosen.add(all.stream()
                    .filter(entrant -> entrant.name().equals(name))
                    .findFirst()
                    .orElseThrow(
                            () -> unknown("stage " + stage.id() + " has no solution \"" + name + "\".", name, names)));
        return chosen;
    }
}
