package testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import bench.source.NodeSource;
import bench.source.ScriptHeader;
import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import workshop.ExerciseSource;
import workshop.Setup;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/**
 * A stage's solution and the given code that it builds on, as a workspace gets them, with changes.
 *
 * @param texts by path in the workspace
 */
public record EditedSolution(Path main, Map<Path, String> texts) {
    private static final Catalog CATALOG = Catalog.read(Path.of(""));
    private static final Map<Path, String> GIVEN = ExerciseSource.given(CATALOG);

    public static EditedSolution of(String stage) {
        Exercise exercise = CATALOG.find(stage).orElseThrow();
        Path main = Path.of("src", ExerciseSource.className(exercise) + ".java");
        var texts = new TreeMap<Path, String>();
        addWithParts(main, ExerciseSource.solution(exercise), texts);
        return new EditedSolution(main, texts);
    }

    /** Copies a node's file and the files that it builds on. */
    public static EditedSolution ofFile(String file) throws SourceProblem {
        NodeSource source = NodeSource.read(Path.of(file));
        Path root = Path.of("").toAbsolutePath();
        var texts = new TreeMap<Path, String>();
        texts.put(Path.of(file), source.text());
        for (NodeSource part : source.companions()) {
            texts.put(root.relativize(part.file().toAbsolutePath().normalize()), part.text());
        }
        return new EditedSolution(Path.of(file), texts);
    }

    private static void addWithParts(Path file, String text, Map<Path, String> texts) {
        texts.put(file, text);
        new ScriptHeader(text)
                .sources().stream()
                        .filter(path -> path.startsWith("../given/"))
                        .map(path -> file.resolveSibling(path).normalize())
                        .forEach(part -> addWithParts(part, GIVEN.get(part), texts));
    }

    /** Replaces a text that occurs once. */
    public EditedSolution replacing(String old, String replacement) {
        long occurrences = Pattern.compile(old, Pattern.LITERAL)
                .matcher(String.join("", texts.values()))
                .results()
                .count();
        assertEquals(1, occurrences, "occurrences in the solution of: " + old);
        return changedBy(text -> text.replace(old, replacement));
    }

    /** Replaces every match of a regular expression, of which there must be one. */
    public EditedSolution replacingAll(String regex, String replacement) {
        return changedBy(text -> text.replaceAll(regex, replacement));
    }

    public EditedSolution withElectionTimeout(int millis) {
        return replacing("TIMEOUT = Duration.ofMillis(150)", "TIMEOUT = Duration.ofMillis(" + millis + ")");
    }

    /** No task requires the step-down, and the election that follows it can hide another bug. */
    public EditedSolution withoutStepDown() {
        return replacing("quorumCheck.checkIfDue();", "");
    }

    /** Leaves the judge only what clients see. */
    public EditedSolution withoutInvariantsAndHints() {
        return changedBy(text -> text.replaceAll("(?m)^ *(invariants\\.agree|assert |hints\\.mark).*$", "")
                .replaceAll("throw new FatalError\\(\"Leader Completeness.*", "")
                .replaceAll("hints\\.vary\\(\"[^\"]*\", (\\w+), \\d+\\)", "$1")
                .replace("currentTerm", "myTerm")); // Every step rule needs this name.
    }

    private EditedSolution changedBy(UnaryOperator<String> change) {
        var changed = new TreeMap<>(texts);
        changed.replaceAll((_, text) -> change.apply(text));
        assertNotEquals(texts, changed);
        return new EditedSolution(main, changed);
    }

    /** Writes the files into a workspace, and returns the node's. */
    public Path writeTo(Path workspace) throws IOException {
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            Path file = workspace.resolve(text.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, text.getValue());
        }
        return workspace.resolve(main);
    }

    public Check check(Path folder, String... options) throws IOException {
        Setup.run(Path.of(""), folder);
        return Check.run(Stream.concat(Stream.of("check", writeTo(folder).toString()), Stream.of(options))
                .toArray(String[]::new));
    }
}
