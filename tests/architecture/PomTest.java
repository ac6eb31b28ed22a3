package architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import bench.source.ScriptHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;

/** JBang runs the code and IDEs read {@code pom.xml}, so both must name the same libraries in the same versions. */
class PomTest {
    @Test
    void thePomAndTheDepsLinesAgree() throws IOException {
        var inPom = pomDependencies();
        var inScripts = scriptDependencies();
        assertFalse(inPom.isEmpty());

        var onlyInScripts = new TreeMap<>(inScripts);
        onlyInScripts.keySet().removeAll(inPom);
        assertEquals(Map.of(), onlyInScripts, "pom.xml lacks these dependencies, or has other versions");

        var onlyInPom = new TreeSet<>(inPom);
        onlyInPom.removeAll(inScripts.keySet());
        assertEquals(Set.of(), onlyInPom, "no //DEPS line names these dependencies of pom.xml");
    }

    @Test
    void mavenGivesTheTestsTheSameJvmOptions() throws IOException {
        var pom = Jsoup.parse(Files.readString(Path.of("pom.xml")), Parser.xmlParser());
        assertEquals(
                new ScriptHeader(Files.readString(Path.of("tests/Tests.java"))).runtimeOptions(),
                List.of(pom.expectFirst("argLine").text().split(" ")));
    }

    /** Returns each dependency as {@code group:artifact:version}. */
    private static List<String> pomDependencies() throws IOException {
        var pom = Jsoup.parse(Files.readString(Path.of("pom.xml")), Parser.xmlParser());
        return pom.select("project > dependencies > dependency").stream()
                .map(PomTest::coordinates)
                .toList();
    }

    private static String coordinates(Element dependency) {
        return String.join(
                ":",
                dependency.expectFirst("> groupId").text(),
                dependency.expectFirst("> artifactId").text(),
                dependency.expectFirst("> version").text());
    }

    /** Maps each {@code group:artifact:version} to one file that names it. */
    private static Map<String, Path> scriptDependencies() throws IOException {
        var dependencies = new TreeMap<String, Path>();
        for (var folder : List.of("challenges", "config", "docs", "shared", "tests")) {
            for (var file : javaFiles(Path.of(folder))) {
                for (String library : new ScriptHeader(Files.readString(file)).words("DEPS")) {
                    if (!library.endsWith(".jar")) {
                        dependencies.putIfAbsent(library, file);
                    }
                }
            }
        }
        return dependencies;
    }

    private static List<Path> javaFiles(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
