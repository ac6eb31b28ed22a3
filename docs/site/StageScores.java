package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Json;
import score.ChapterHeader;
import score.Experiments;
import score.Figure;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The scores of a stage, as {@code score --keep} stored them. All of a chapter's numbers, its table and the plots of
 * that table come from here.
 *
 * @param arguments the options of the measured run
 * @param bound the lower bound on server messages per operation; 0 if none is known
 * @param scores the stage's own solution first
 */
public record StageScores(String stage, String arguments, double bound, List<Score> scores, Experiments experiments) {
    static final Path FOLDER = Measurement.FOLDER.resolve("score");

    /** Returns the file that holds a stage's scores, relative to the repository. */
    static Path file(String stage) {
        return FOLDER.resolve(stage + ".json");
    }

    /**
     * Returns the stage's scores, if it has been measured.
     *
     * @throws BrokenBook if the file is damaged or has another format
     */
    static Optional<StageScores> read(Path root, String stage) throws IOException {
        Path file = root.resolve(file(stage));
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        JsonNode document;
        try {
            document = JsonMapper.shared().readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw unreadable(file, stage, e.getOriginalMessage());
        }
        JsonNode rows = document.at("/stages/0/rows");
        if (!Figure.in(rows.at("/0/cost")).containsKey(Figure.SERVERS)) {
            throw unreadable(file, stage, "it has no message counts");
        }
        return Optional.of(new StageScores(
                stage,
                document.at("/stages/0/arguments").asString(""),
                rows.at("/0/bound_per_op").asDouble(0),
                rows.valueStream().map(Score::of).toList(),
                experiments(root, stage)));
    }

    private static Experiments experiments(Path root, String stage) throws IOException {
        Path file = root.resolve(Experiments.file(stage));
        try {
            return Files.exists(file)
                    ? Json.MAPPER.readValue(Files.readAllBytes(file), Experiments.class)
                    : Experiments.NONE;
        } catch (JacksonException e) {
            throw unreadable(file, stage, e.getOriginalMessage());
        }
    }

    private String fileName(Score score) {
        if (Score.isOtherStage(score.name())) {
            return score.name();
        }
        return score.isAnswer() ? stage : stage + "-" + score.name();
    }

    /** @throws BrokenBook if the design took no part in this experiment */
    <T> T resultOf(Score score, String experiment, Map<String, T> byDesign) {
        T result = byDesign.get(fileName(score));
        if (result == null) {
            throw new BrokenBook(List.of(Experiments.file(stage) + ": " + experiment + " has no result for "
                    + score.name() + ". Add it to the experiment, and run ./jbang book --measure " + stage + "."));
        }
        return result;
    }

    private static BrokenBook unreadable(Path file, String stage, String reason) {
        return new BrokenBook(List.of(file + ":1: cannot read these scores (" + reason
                + "). Run ./jbang book --measure " + stage + " to write them again."));
    }

    /** @throws BrokenBook if the stage has not been measured */
    static StageScores of(Path root, String stage) throws IOException {
        return read(root, stage)
                .orElseThrow(() -> new BrokenBook(
                        List.of("stage " + stage + " has no scores yet: run ./jbang book --measure " + stage)));
    }

    /**
     * Adds the solutions of the other stages among these designs.
     *
     * @throws BrokenBook if one of them was measured in a different run
     */
    StageScores withOtherStages(Path root, List<String> designs) throws IOException {
        var all = new ArrayList<>(scores);
        for (String id : designs.stream().filter(Score::isOtherStage).toList()) {
            StageScores other = of(root, id);
            if (!other.arguments.equals(arguments)) {
                throw new BrokenBook(List.of("challenges/" + stage + ".adoc: a table lists stage " + id
                        + ", whose figures come from a different run. Leave it out."));
            }
            all.add(other.scores.getFirst().renamed(id));
        }
        return new StageScores(stage, arguments, bound, all, experiments);
    }

    /** Returns the names of the designs that a chapter lists in its {@code :compare:} attribute. */
    public static List<String> comparedIn(String chapter) {
        return wordsOf("compare", chapter);
    }

    /** Returns the words of an attribute in a chapter's header; none if it is missing. */
    static List<String> wordsOf(String name, String chapter) {
        String value = new ChapterHeader(chapter).attribute(name);
        return value.isEmpty() ? List.of() : List.of(value.split("\\s+"));
    }

    /**
     * Returns the scores of the stage's own solution and of these variants, in this order.
     *
     * @throws BrokenBook if one of them has no score
     */
    StageScores withSolution(List<String> variants) {
        var chosen = new LinkedHashSet<>(List.of(scores.getFirst()));
        variants.forEach(variant -> chosen.add(named(variant)));
        return new StageScores(stage, arguments, bound, List.copyOf(chosen), experiments);
    }

    /** @throws BrokenBook if the design has no score */
    Score named(String design) {
        return scores.stream()
                .filter(score -> score.name().equals(design))
                .findFirst()
                .orElseThrow(() -> new BrokenBook(List.of("challenges/" + stage + ".adoc: a table lists " + design
                        + ", which has no score. Check the name, or run ./jbang book --measure " + stage + ".")));
    }
}
