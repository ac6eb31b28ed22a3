package architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.run.Stage;
import bench.source.NodeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** {@code jbang-catalog.json} is the table of contents. */
class CatalogTest {
    private static final List<String> VERBS = List.of(
            "bench-broker",
            "bench-judge",
            "bench-node",
            "bench-report",
            "bench-stage",
            "bench-watch",
            "bin",
            "book",
            "check",
            "cluster",
            "dist",
            "durability",
            "format",
            "gallery",
            "soak",
            "hint",
            "install",
            "judge",
            "lint",
            "list",
            "maelstrom",
            "play",
            "progress",
            "read",
            "score",
            "solution",
            "start",
            "task",
            "test",
            "test-book",
            "test-long",
            "test-node",
            "watch");

    private static JsonNode aliases() throws IOException {
        return Json.MAPPER
                .readTree(Files.readString(Path.of("jbang-catalog.json")))
                .get("aliases");
    }

    private static String script(String name) throws IOException {
        JsonNode alias = aliases().get(name);
        return alias.path("script").asString(alias.get("script-ref").stringValue());
    }

    static Collection<String> names() throws IOException {
        return aliases().propertyNames();
    }

    @Test
    void namesEveryStageAndEveryVerb() throws IOException {
        var stages = Stream.concat(Stage.ALL.stream().map(Stage::id), Stream.of("7"));
        var expected = Stream.concat(VERBS.stream(), stages).collect(Collectors.toSet());
        assertEquals(new TreeSet<>(expected), new TreeSet<>(names()));
    }

    @ParameterizedTest
    @MethodSource("names")
    void describesEachInALine(String name) throws IOException {
        var description = aliases().get(name).path("description").asString("");
        assertTrue(description.length() >= 10 && description.length() <= 100, description);
    }

    /** As Maelstrom's {@code --bin}, or by hand. */
    @Test
    void eachAnswerCanBeStartedAsItIs() throws IOException {
        for (var stage : Stage.ALL) {
            var answer = Path.of(script(stage.id()));
            assertTrue(Files.isExecutable(answer), answer + " is not executable");
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void namesAScriptThatIsThere(String name) throws IOException {
        assertTrue(Files.exists(Path.of(script(name))), script(name) + " is not there");
    }

    @Test
    void aStockJBangReachesTheSameScriptAsTheLauncher() throws Exception {
        for (String verb : VERBS) {
            NodeSource script = NodeSource.read(Path.of(script(verb)));
            if (script.directives("SOURCES").isEmpty()) {
                continue; // A single file runs from anywhere.
            }
            Path header = Path.of(aliases().get(verb).get("script-ref").stringValue());
            assertContains(
                    Files.readString(header),
                    " ../../" + script(verb).replace(".java", "?java\n"),
                    " -Dcatalog.main=" + script.directives("MAIN").getFirst() + "\n");
        }
    }

    @Test
    void aStageIsItsAnswer() throws IOException {
        for (var stage : Stage.ALL) assertEquals("challenges/" + stage.id() + ".java", script(stage.id()));
    }

    /** CI counts these to know how many verdicts to expect. */
    @Test
    void theStagesThatAreNotOptionalAreThoseOfAPlainCheck() throws IOException {
        var required = aliases().properties().stream()
                .filter(alias ->
                        alias.getValue().get("script-ref").stringValue().startsWith("challenges/"))
                .filter(alias -> !alias.getValue().path("optional").asBoolean(false))
                .map(Map.Entry::getKey)
                .toList();
        assertEquals(Stage.DEFAULT.stream().map(Stage::id).toList(), required);
    }

    @Test
    void aVerbPassesItsNameOn() throws IOException {
        for (var name : names()) {
            var arguments = aliases().get(name).path("arguments");
            if (script(name).matches(".*/(Bench|Tools)\\.java") || !arguments.isMissingNode()) {
                assertEquals(
                        name.equals("test-long") ? "--long" : name,
                        arguments.path(0).asString(""));
            }
        }
    }
}
