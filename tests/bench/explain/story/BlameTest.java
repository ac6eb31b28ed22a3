package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;
import tools.jackson.databind.JsonNode;

/**
 * For each faulty node in {@code cases.txt}, the judge finds the anomaly, names the expected cause and points at
 * no correct line, in a short diagnosis below a whole trace. The wording is free to change.
 */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class BlameTest {
    private static final Path CASES = Path.of("tests", "bench", "explain", "story", "cases.txt");
    private static final String MARK = "// blamed";
    private static final String ARROW = "    --> ";
    private static final Pattern PLACE = Pattern.compile("(?:line |[\\w-]+\\.java:)\\d+");
    private static final int MAX_SEEDS = 100;
    private static final int MAX_DIAGNOSIS_LINES = 18;
    private static final int MAX_COLUMNS = 100;

    @TempDir
    Path folder;

    /** One row of the table. The comment at the top of {@code cases.txt} describes the columns. */
    record Case(Path node, String options, String anomaly, String cause, String shown, String blamed) {
        static Case parse(String row) {
            String[] cells = row.split(" *\\| *");
            return new Case(Path.of(cells[0]), cells[1], cells[2], cells[3], cells[4], cells[5]);
        }

        /** The command lines to try in turn, one per seed. */
        List<String> commands() {
            String command = "check " + node + " " + options;
            if (options.contains("--seed ")) {
                return List.of(command);
            }
            return IntStream.rangeClosed(1, MAX_SEEDS)
                    .mapToObj(seed -> command + " --seed " + seed)
                    .toList();
        }

        /** The faulty lines, each as {@code File.java:27}. */
        Set<String> blamedLines() throws SourceProblem {
            List<String> fragments = blamed.equals("marked") ? List.of(MARK) : List.of(blamed.split(" ; "));
            NodeSource main = NodeSource.read(node);
            List<NodeSource> sources = new ArrayList<>(List.of(main));
            if (!blamed.equals("marked")) {
                sources.addAll(main.companions());
            }
            Set<String> lines = new TreeSet<>();
            for (String fragment : fragments) {
                List<String> matches = sources.stream()
                        .flatMap(source -> linesContaining(fragment, source).stream())
                        .toList();
                assertFalse(matches.isEmpty(), () -> "no line of " + node + " contains " + fragment);
                lines.addAll(matches);
            }
            return lines;
        }

        @Override
        public String toString() {
            return node.getFileName() + ": " + anomaly;
        }
    }

    /** @param cited the source lines, each as {@code File.java:27} */
    private record Explanation(String cause, List<String> cited, List<String> printed) {
        /** Returns the text from the heading on, as one line. */
        String diagnosis() {
            return printed.stream()
                    .dropWhile(line -> !line.matches("  (Why|Seen): .*"))
                    .map(String::strip)
                    .collect(Collectors.joining(" "));
        }
    }

    static List<Case> cases() throws IOException {
        return Matrix.covering(
                Files.readAllLines(CASES).stream()
                        .filter(row -> !row.isBlank() && !row.startsWith("#"))
                        .map(Case::parse)
                        .toList(),
                each -> List.of(each.shown()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void pointsAtNoCorrectLine(Case faulty) throws IOException, SourceProblem {
        Explanation explanation = firstExplanation(faulty);
        String printed = String.join("\n", explanation.printed());

        assertFitsOnAScreen(explanation.printed());
        PrintedTrace.in(explanation.printed()).assertWholeOrSaysSo();
        assertBlamesOnlyWhatItShows(explanation);
        assertEquals(faulty.cause(), explanation.cause(), printed);
        assertEquals(
                faulty.shown(), howShown(faulty.blamedLines(), faulty.node().getFileName(), explanation), printed);
    }

    /** The text below the trace names each quoted line, and without a decision it quotes none and gives no order. */
    private static void assertBlamesOnlyWhatItShows(Explanation explanation) {
        String text = explanation.diagnosis();
        for (String place : explanation.cited()) {
            String line = place.substring(place.indexOf(':') + 1);
            assertTrue(text.contains(place) || text.matches(".*\\bline " + line + "\\b.*"), place + " in " + text);
        }
        assertFalse(text.matches("Seen: .*( --> | Advice: (?!Usually )).*"), text);
        assertTrue(explanation.cited().isEmpty() || !text.startsWith("Seen: "), text);
    }

    private static String howShown(Set<String> faultyLines, Path mainFile, Explanation explanation) {
        Optional<String> arrow = explanation.printed().stream()
                .filter(line -> line.startsWith(ARROW))
                .map(line -> line.substring(ARROW.length()))
                .findFirst();
        if (arrow.isPresent()) {
            return faultyLines.contains(arrow.get()) ? "arrow" : "wrong arrow";
        }
        if (explanation.cited().stream().anyMatch(faultyLines::contains)) {
            return "quoted";
        }
        if (explanation.diagnosis().startsWith("Seen: ") && names(explanation.diagnosis(), faultyLines, mainFile)) {
            return "named";
        }
        String rows = String.join("\n", PrintedTrace.in(explanation.printed()).rows());
        return names(rows, faultyLines, mainFile) ? "row" : "no";
    }

    private static boolean names(String text, Set<String> lines, Path mainFile) {
        return PLACE.matcher(text)
                .results()
                .map(place -> place.group().replace("line ", mainFile + ":"))
                .anyMatch(lines::contains);
    }

    /** One bug can show up in several ways, so this takes the first seed that fails with the expected anomaly. */
    private Explanation firstExplanation(Case faulty) throws IOException {
        for (String command : faulty.commands()) {
            Optional<Explanation> explanation = explain(command, faulty.anomaly());
            if (explanation.isPresent()) {
                return explanation.get();
            }
        }
        return fail("no seed fails with " + faulty.anomaly());
    }

    /** Runs {@code command}, and returns its explanation if the run fails with {@code anomaly}. */
    private Optional<Explanation> explain(String command, String anomaly) throws IOException {
        Path results = folder.resolve("results.json");
        List<String> arguments = new ArrayList<>(List.of(command.split(" +")));
        arguments.addAll(List.of("--json", results.toString()));
        Check check = Check.run(arguments.toArray(String[]::new));
        assertEquals("", check.err());
        JsonNode json = Json.MAPPER.readTree(Files.readString(results)).at("/runs/0/story");
        if (!json.path("anomaly").stringValue("").equals(anomaly)) {
            return Optional.empty();
        }
        List<String> cited = json.get("lines")
                .valueStream()
                .map(line -> line.get("file").stringValue() + ":" + line.get("line"))
                .toList();
        return Optional.of(
                new Explanation(json.path("cause").stringValue("unknown"), cited, PrintedExplanation.in(check)));
    }

    private static void assertFitsOnAScreen(List<String> printed) {
        assertTrue(
                printed.size() - PrintedTrace.in(printed).lines().size() <= MAX_DIAGNOSIS_LINES,
                () -> String.join("\n", printed));
        // The last line is the replay command, which is never wrapped so that it can be copied.
        for (String line : printed.subList(0, printed.size() - 1)) {
            assertTrue(line.length() <= MAX_COLUMNS, line);
        }
    }

    private static List<String> linesContaining(String fragment, NodeSource source) {
        List<String> lines = source.text().lines().toList();
        return IntStream.range(0, lines.size())
                .filter(index -> lines.get(index).contains(fragment))
                .mapToObj(index -> source.file().getFileName() + ":" + (index + 1))
                .toList();
    }
}
