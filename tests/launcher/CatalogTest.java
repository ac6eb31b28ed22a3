package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.Children;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.CommandResult;
import testing.FullRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The catalog, which JBang reads as JSON and the launcher line by line. */
@DisabledOnOs(OS.WINDOWS)
class CatalogTest {
    private static final List<String> STAGES =
            List.of("1", "2", "3a", "3b", "3c", "3d", "3e", "4", "5a", "5b", "5c", "6a", "6b", "6c");

    private static final String RUNTIME_OPTIONS = "//RUNTIME_OPTIONS ";

    @TempDir
    Path folder;

    private static Map<String, JsonNode> aliases() throws IOException {
        var catalog =
                JsonMapper.shared().readTree(Files.readString(Clone.repository().resolve("jbang-catalog.json")));
        var aliases = new TreeMap<String, JsonNode>();
        catalog.get("aliases").properties().forEach(alias -> aliases.put(alias.getKey(), alias.getValue()));
        return aliases;
    }

    /** Java takes one collector only. */
    @ParameterizedTest
    @ValueSource(strings = {"G1", "Parallel", "Serial", "Z"})
    @Tag("long")
    void everyScriptStartsWhicheverCollectorTheUsersVariablesName(String collector) throws Exception {
        for (var script : scripts()) {
            var command = new ArrayList<>(List.of(Children.java().toString()));
            for (var line : Files.readAllLines(Clone.repository().resolve(script)))
                if (line.startsWith(RUNTIME_OPTIONS))
                    command.addAll(
                            List.of(line.substring(RUNTIME_OPTIONS.length()).split(" ")));
            if (command.stream().noneMatch(option -> option.contains("GC"))) continue;
            command.add("-version");
            var java = new ProcessBuilder(command);
            java.environment().put("JAVA_TOOL_OPTIONS", "-XX:+Use" + collector + "GC");
            var result = CommandResult.of(java);
            assertEquals(0, result.exit(), script + ": " + result.output());
        }
    }

    private static String script(JsonNode alias) {
        return alias.path("script").asString(alias.get("script-ref").asString());
    }

    private static Set<String> scripts() throws IOException {
        return aliases().values().stream().map(CatalogTest::script).collect(Collectors.toSet());
    }

    @Test
    void theListNamesEveryAliasWithItsDescription() throws Exception {
        var clone = new Clone(folder);
        var listed = new TreeMap<String, String>();
        var lines = new ArrayList<>(clone.jbang("catalog", "list").out().lines().toList());
        for (var line : lines) {
            var words = line.split(" +", 2);
            listed.put(words[0], words[1]);
        }
        var expected = new TreeMap<String, String>();
        aliases()
                .forEach((name, alias) ->
                        expected.put(name, alias.get("description").asString()));
        assertEquals(expected, listed);
    }

    @Test
    void helpGroupsTheLearnersVerbsAndPutsTheStagesOnOneLine() throws Exception {
        var clone = new Clone(folder);
        String help = clone.jbang().out();
        assertTrue(help.contains("\nSolve the exercises\n  start "), help);
        assertTrue(help.contains("\n  " + String.join(" ", STAGES) + " 7 8a 8b 8c 8d 8e 9a 9b 9c\n"), help);
        assertFalse(help.contains("bench-") || help.contains("test-long"), help);
        assertTrue(help.lines().allMatch(line -> line.length() <= 80), help);
        assertEquals(help, clone.jbang("--help").out());
    }

    @Test
    void helpIsTheListOrAVerbsOwnHelpAndStartsNoNode() throws Exception {
        var clone = new Clone(folder).fetched();
        String list = clone.jbang("--help").out();

        assertEquals(list, clone.jbang("help").out());
        for (String noVerb : List.of("help", "5c", "challenges/5c.java")) {
            assertEquals(list, clone.jbang("help", noVerb).out());
        }
        String started = clone.jbang("help", "check").out();
        assertTrue(started.endsWith("<check>\n<--help>\n"), started);
    }

    @Test
    void allListsEveryVerbUnderItsOneHeading() throws Exception {
        List<String> sections = List.of(new Clone(folder).jbang("--all").out().split("\n\n"));
        Map<String, JsonNode> verbs = aliases();
        verbs.keySet().removeIf(name -> Character.isDigit(name.charAt(0)));
        verbs.forEach((name, verb) -> {
            String heading = verb.path("group").asString("") + "\n";
            List<String> matches = sections.stream()
                    .filter(section -> section.startsWith(heading))
                    .toList();
            assertEquals(1, matches.size(), name + " needs a group, and a place beside that group's other verbs");
            assertTrue(matches.getFirst().contains("\n  " + name + " "), name);
        });
    }

    @Test
    @FullRun
    void theLauncherReadsEveryAliasAsJBangDoes() throws Exception {
        var clone = new Clone(folder).fetched();
        for (var alias : aliases().entrySet()) {
            var script = script(alias.getValue());
            if (!Files.exists(clone.root.resolve(script))) clone.write(script, "any script");
        }
        for (var alias : aliases().entrySet()) {
            var result = clone.jbang(alias.getKey(), "x");
            var first = alias.getValue().has("arguments")
                    ? "<" + alias.getValue().get("arguments").get(0).asString() + ">\n<x>\n"
                    : "<x>\n";
            assertTrue(result.out().contains("\nthe node\n"), alias + ": " + result);
            assertEquals(first, result.out().substring(result.out().indexOf('<')), alias + ": " + result);
        }
    }
}
