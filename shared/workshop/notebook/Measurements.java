package workshop.notebook;

import bench.run.Stage;
import bench.support.UserError;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import score.Row;
import score.Scores;
import score.Scoring;
import score.Sweeps;
import workshop.StoredJson;
import workshop.Workspace;

/**
 * A folder of stored measurements: {@code 3d.json} as {@code score --json} writes it, and {@code 3d-sweeps.json} as
 * {@code score --sweep --json} does. {@code 3d-load.json} has a {@link LoadSweep}. Each also has a {@code version}.
 *
 * @param warnings receives a line for each damaged file of scores, which counts as missing
 */
record Measurements(Path folder, Consumer<String> warnings) {
    private record ScoresFile(
            int version,
            int seeds,
            int faultSeeds,
            List<Scores.OfStage> stages,
            @JsonInclude(JsonInclude.Include.NON_NULL) Row stronger) {
        ScoresFile {
            stages = List.copyOf(stages);
            if (stages.size() != 1 || List.copyOf(stages.getFirst().rows()).isEmpty()) {
                throw new IllegalArgumentException("it must have the rows of one stage");
            }
        }
    }

    private record SweepsFile(int version, int seeds, List<Sweeps.OfAnswer> sweeps) {
        SweepsFile {
            if (sweeps.stream().anyMatch(sweep -> sweep.constant() == null)) {
                throw new IllegalArgumentException("a sweep has no constant");
            }
        }
    }

    static Measurements of(Workspace workspace, Consumer<String> warnings) {
        return new Measurements(workspace.folder().resolve(WriteUp.FOLDER).resolve("measured"), warnings);
    }

    /** Returns the reference solution's row and then those of the versions, or no rows. */
    List<Row> rows(Stage stage) {
        return scoresFile(stage)
                .read(warnings)
                .map(file -> file.stages.getFirst().rows())
                .orElse(List.of());
    }

    /** Returns the course's design with stronger guarantees than the reference, if one is stored. */
    Optional<Row> stronger(Stage stage) {
        return scoresFile(stage).read(warnings).map(ScoresFile::stronger);
    }

    boolean has(Stage stage) {
        return Files.exists(scoresFile(stage).file());
    }

    void writeRows(Stage stage, List<Row> rows, Optional<Row> stronger) {
        String arguments = stage.runs().getFirst().arguments();
        var scores = new Scores.OfStage(stage.id(), stage.title(), arguments, rows, List.of());
        scoresFile(stage)
                .write(new ScoresFile(
                        StoredJson.VERSION,
                        Scoring.QUICK.seeds(),
                        Scoring.QUICK.faultSeeds(),
                        List.of(scores),
                        stronger.orElse(null)));
    }

    private StoredJson<ScoresFile> scoresFile(Stage stage) {
        return new StoredJson<>(folder.resolve(stage.id() + ".json"), ScoresFile.class);
    }

    private StoredJson<SweepsFile> sweepsFile(String stage) {
        return new StoredJson<>(folder.resolve(stage + "-sweeps.json"), SweepsFile.class);
    }

    /** @throws UserError if their file is damaged. Unlike the scores, a refresh cannot make them again. */
    List<Sweeps.OfAnswer> sweeps(String stage) {
        return sweepsFile(stage).read().map(SweepsFile::sweeps).orElse(List.of());
    }

    private StoredJson<LoadSweep> loadFile(Stage stage) {
        return new StoredJson<>(folder.resolve(stage.id() + "-load.json"), LoadSweep.class, LoadSweep.VERSION);
    }

    /** @throws UserError if its file is damaged */
    Optional<LoadSweep> load(Stage stage) {
        return loadFile(stage).read();
    }

    /** Returns whether it replaced an earlier one. */
    boolean writeLoad(Stage stage, LoadSweep sweep) {
        boolean replaces = load(stage).isPresent();
        loadFile(stage).write(sweep);
        return replaces;
    }

    /**
     * Extends or replaces an earlier sweep of the same constant in the same file.
     *
     * @param relocation finds the file that now has the code of an earlier sweep
     * @return whether it replaced one
     */
    boolean add(Sweeps.OfAnswer sweep, UnaryOperator<Sweeps.OfAnswer> relocation) {
        var sweeps =
                new ArrayList<>(sweeps(sweep.stage()).stream().map(relocation).toList());
        Optional<Sweeps.OfAnswer> earlier = sweeps.stream()
                .filter(other -> other.dimension().equals(sweep.dimension())
                        && other.constant().file().equals(sweep.constant().file()))
                .findFirst();
        int position = earlier.map(sweeps::indexOf).orElse(sweeps.size()); // It decides the name of the plot.
        earlier.ifPresent(sweeps::remove);
        sweeps.add(
                position,
                earlier.filter(other -> hasSameMethod(other, sweep))
                        .map(other -> merged(other, sweep))
                        .orElse(sweep));
        sweepsFile(sweep.stage())
                .write(new SweepsFile(StoredJson.VERSION, sweep.constant().seeds(), sweeps));
        return earlier.filter(other -> !hasSameMethod(other, sweep)).isPresent();
    }

    private static boolean hasSameMethod(Sweeps.OfAnswer earlier, Sweeps.OfAnswer later) {
        Sweeps.Varied one = earlier.constant();
        Sweeps.Varied other = later.constant();
        return one.fingerprint().equals(other.fingerprint())
                && earlier.givenOptions().equals(later.givenOptions())
                && one.seeds() == other.seeds()
                && one.asProcesses() == other.asProcesses();
    }

    /** A learner narrows down the best value in several sweeps, which belong in one table. */
    private static Sweeps.OfAnswer merged(Sweeps.OfAnswer earlier, Sweeps.OfAnswer later) {
        var byValue = new TreeMap<BigDecimal, Sweeps.Row>();
        earlier.rows().forEach(row -> byValue.put(row.value(), row));
        for (Sweeps.Row row : later.rows()) {
            byValue.merge(
                    row.value(), row, (old, fresh) -> fresh.strict() == null && old.strict() != null ? old : fresh);
        }
        return new Sweeps.OfAnswer(
                later.stage(), later.answer(), later.dimension(), later.constant(), List.copyOf(byValue.values()));
    }
}
