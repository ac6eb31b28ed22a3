package architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An answer is one file, which a stock JBang runs, and which sees the kernel and the stores' clients only. Those of stages
 * 8 and 9 also build on the stage before, and on the parts in {@code challenges/raft} and {@code challenges/shards}.
 * That of 5c has its parts in {@code challenges/log}.
 */
class ChallengesTest {
    static List<Path> challenges() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("challenges"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.endsWith("7.java")) // the broker is a program, not a simulated node
                    .sorted()
                    .toList();
        }
    }

    private static boolean extendsAnother(Path challenge) {
        return challenge.getFileName().toString().matches("(8[b-e]|9[a-c])\\.java");
    }

    private static List<String> head(Path challenge) throws IOException {
        return Files.readAllLines(challenge).stream()
                .takeWhile(line -> line.startsWith("//"))
                .filter(line ->
                        !(extendsAnother(challenge) && line.matches("//SOURCES ([89][a-d]|(raft|shards)/\\w+)\\.java")))
                .filter(line -> !(challenge.endsWith("5c.java") && line.matches("//SOURCES log/\\w+\\.java")))
                .toList();
    }

    private static List<String> imports(Path challenge) throws IOException {
        return Files.readAllLines(challenge).stream()
                .filter(line -> line.startsWith("import "))
                .map(line -> line.replaceFirst("import (static )?", ""))
                .toList();
    }

    @Test
    void startersAndSolutionsImportWholePackages() throws IOException {
        var files = new ArrayList<>(challenges());
        try (var starters = Files.newDirectoryStream(Path.of("challenges", "exercises"), "*.java")) {
            starters.forEach(files::add);
        }
        var wrong = new ArrayList<Path>();
        for (Path file : files) {
            List<String> expected = Files.readString(file).contains("/shared/kv/")
                    ? List.of("java.time.*;", "java.util.*;", "kv.*;", "node.*;")
                    : List.of("java.time.*;", "java.util.*;", "node.*;");
            List<String> actual = imports(file).stream()
                    .filter(name -> name.matches("(java\\.time|java\\.util|kv|node)\\.[^.]+"))
                    .toList();
            if (!actual.equals(expected)) {
                wrong.add(file);
            }
        }
        assertEquals(List.of(), wrong, "import java.time.*, java.util.*, node.* and, with its sources, kv.*");
    }

    @Test
    void everyScriptIsExecutable() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("challenges"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                boolean isScript = Files.readString(file).startsWith("///usr/bin/env");
                assertTrue(!isScript || Files.isExecutable(file), "run chmod +x " + file);
            }
        }
    }

    @Test
    void everyStageHasItsAnswer() throws IOException {
        var stages = Stage.ALL.stream()
                .map(stage -> Path.of("challenges", stage.id() + ".java"))
                .sorted()
                .toList();
        assertEquals(14, Stage.DEFAULT.size());
        assertEquals(stages, challenges());
    }

    @ParameterizedTest
    @MethodSource("challenges")
    void tellsJBangAllItNeeds(Path challenge) throws IOException {
        var head = head(challenge);
        boolean usesStores = imports(challenge).stream().anyMatch(name -> name.startsWith("kv."));
        var expected = Stream.of(
                        "///usr/bin/env true; exec \"$(dirname \"$0\")/../jbang\" run \"$0\" \"$@\"",
                        "//JAVA 25+",
                        Files.readAllLines(Path.of("shared/node/Json.java")).getFirst(),
                        "//SOURCES ../shared/node/package-info.java",
                        usesStores ? "//SOURCES ../shared/kv/package-info.java" : "",
                        challenge.endsWith("8a.java") ? "//SOURCES raft/Timeouts.java" : "")
                .filter(line -> !line.isEmpty())
                .toList();
        assertEquals(expected, head.subList(0, head.size() - 1));
        assertTrue(head.getLast().startsWith("//MAIN "), head.getLast());
    }

    @ParameterizedTest
    @MethodSource("challenges")
    void itsMainIsItsNode(Path challenge) throws IOException {
        var main = head(challenge).getLast().substring("//MAIN ".length());
        String parent = extendsAnother(challenge) ? "\\w+Node" : "Node";
        if (challenge.endsWith("5c.java")) {
            parent = "LogServer";
        }
        var node = Pattern.compile("^(final )?class " + main + " extends " + parent + " \\{$", Pattern.MULTILINE);
        var text = Files.readString(challenge);
        assertTrue(node.matcher(text).find(), "no class " + main + " extends Node");
        assertTrue(text.endsWith("    void main() {\n        serve();\n    }\n}\n"), "main comes last and only serves");
    }

    @ParameterizedTest
    @MethodSource("challenges")
    void seesTheKernelAndTheStoresOnly(Path challenge) throws IOException {
        for (var name : imports(challenge))
            assertTrue(
                    name.matches(
                            "(java\\.|tools\\.jackson\\.|com\\.fasterxml\\.jackson\\.annotation\\.|node\\.|kv\\.).*"),
                    name);
        assertTrue(!Files.readString(challenge).contains("bench."), "mentions the bench");
    }

    /** What the bench would refuse in a node: time, chance and threads come from the kernel. */
    @ParameterizedTest
    @MethodSource("challenges")
    void takesTimeChanceAndThreadsFromTheNode(Path challenge) throws IOException {
        var foreign = Pattern.compile(
                "System\\.(currentTimeMillis|nanoTime)|Instant\\.now|Math\\.random|new"
                    + " Random\\b|ThreadLocalRandom|randomUUID|new Thread|Thread\\.|Executor|synchronized|^ *(private"
                    + " )?static (?!final)[^(]*[;=]",
                Pattern.MULTILINE);
        var found = foreign.matcher(Files.readString(challenge))
                .results()
                .map(match -> match.group())
                .toList();
        assertEquals(List.of(), found);
    }
}
