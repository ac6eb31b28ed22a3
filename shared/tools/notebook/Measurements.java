package tools.notebook;

import bench.run.Stage;
import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import score.Row;
import score.Scores;
import score.Scoring;
import score.Sweeps;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import workshop.TextFiles;

/**
 * A folder of stored measurements: {@code 3d.json} as {@code score --json} writes it, and {@code 3d-sweeps.json} as
 * {@code score --sweep --json} does. Each also has a {@code version}.
 *
 * @param warnings receives a line for each damaged file, which counts as missing
 */
record Measurements(Path folder, Consumer<String> warnings) {
    private static final int VERSION = 1;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private record ScoresFile(int version, int seeds, int faultSeeds, List<Scores.OfStage> stages) {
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

    /** Returns the reference solution's row and then those of the versions, or no rows. */
    List<Row> rows(Stage stage) {
        return read(folder.resolve(stage.id() + ".json"), ScoresFile.class)
                .map(file -> file.stages.getFirst().rows())
                .orElse(List.of());
    }

    void writeRows(Stage stage, List<Row> rows) {
        String arguments = stage.runs().getFirst().arguments();
        var scores = new Scores.OfStage(stage.id(), stage.title(), arguments, rows, List.of());
        write(
                folder.resolve(stage.id() + ".json"),
                new ScoresFile(VERSION, Scoring.QUICK.seeds(), Scoring.QUICK.faultSeeds(), List.of(scores)));
    }

    Path sweepsFile(String stage) {
        return folder.resolve(stage + "-sweeps.json");
    }

    List<Sweeps.OfAnswer> sweeps(String stage) {
        return read(sweepsFile(stage), SweepsFile.class).map(SweepsFile::sweeps).orElse(List.of());
    }

    /** Replaces an earlier sweep of the same constant in the same file. */
    void add(Sweeps.OfAnswer sweep) {
        var sweeps = new ArrayList<>(sweeps(sweep.stage()));
        Optional<Sweeps.OfAnswer> earlier = sweeps.stream()
                .filter(other -> other.dimension().equals(sweep.dimension())
                        && other.constant().file().equals(sweep.constant().file()))
                .findFirst();
        earlier.ifPresent(sweeps::remove);
        sweeps.add(earlier.filter(other -> hasSameMethod(other.constant(), sweep.constant()))
                .map(other -> merged(other, sweep))
                .orElse(sweep));
        write(
                sweepsFile(sweep.stage()),
                new SweepsFile(VERSION, sweep.constant().seeds(), sweeps));
    }

    private static boolean hasSameMethod(Sweeps.Varied one, Sweeps.Varied other) {
        return one.fingerprint().equals(other.fingerprint())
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

    /** @throws UserError if the file has a newer format, or cannot be read */
    private <T> Optional<T> read(Path file, Class<T> type) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            JsonNode document = MAPPER.readTree(Files.readAllBytes(file));
            if (document.path("version").asInt(0) > VERSION) {
                throw UserError.ofInput(
                        file + " was written by a newer version of the course. Update the course, or delete the file.");
            }
            return Optional.ofNullable(MAPPER.treeToValue(document, type));
        } catch (JacksonException e) {
            warnings.accept(file + " is damaged, so its measurements have to be made again.");
            return Optional.empty();
        } catch (IOException e) {
            throw UserError.ofInput(file + " cannot be read: " + UserError.reason(e));
        }
    }

    private static void write(Path file, Object document) {
        byte[] json = (MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n")
                .getBytes(StandardCharsets.UTF_8);
        try {
            if (!Files.isRegularFile(file) || !Arrays.equals(json, Files.readAllBytes(file))) {
                TextFiles.replace(file, json);
            }
        } catch (IOException e) {
            throw new UserError(file + " cannot be written: " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }
}
