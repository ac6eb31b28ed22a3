package junit.testnode;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the source files that a test needs: those that it names in {@code //SOURCES} lines or by their class, and so on
 * from there. The rest of the project is left alone, so another exercise that does not compile is no obstacle.
 */
final class TestSources {
    private static final List<String> SOURCE_FOLDERS = List.of("src", "test");

    /** Matches comments and literals too, so that the words in them do not count as names. */
    private static final Pattern TOKEN = Pattern.compile("//.*|/\\*(?s:.*?)\\*/|\"\"\"(?s:.*?)\"\"\"|'\\\\?.'"
            + "|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\\p{javaJavaIdentifierPart}+");

    private final List<Path> candidates;
    private final Map<Path, NodeSource> found = new LinkedHashMap<>();

    private TestSources(List<Path> candidates) {
        this.candidates = candidates;
    }

    /** Returns the test's source, followed by the others. */
    static List<NodeSource> of(Path test, Path project) throws IOException, SourceProblem {
        var candidates = new ArrayList<>(javaFiles(test.resolveSibling(""), 1));
        for (String folder : SOURCE_FOLDERS) {
            candidates.addAll(javaFiles(project.resolve(folder), Integer.MAX_VALUE));
        }
        var sources = new TestSources(candidates);
        sources.add(NodeSource.read(test));
        return List.copyOf(sources.found.values());
    }

    private void add(NodeSource source) throws IOException, SourceProblem {
        if (found.putIfAbsent(source.file().toRealPath(), source) != null) {
            return;
        }
        for (NodeSource companion : source.companions()) {
            add(companion);
        }
        Set<String> fileNames = TOKEN.matcher(source.text())
                .results()
                .map(MatchResult::group)
                .filter(token -> Character.isJavaIdentifierStart(token.charAt(0)))
                .map(name -> name + ".java")
                .collect(Collectors.toSet());
        for (Path candidate : candidates) {
            if (fileNames.contains(candidate.getFileName().toString())) {
                add(NodeSource.read(candidate));
            }
        }
    }

    private static List<Path> javaFiles(Path folder, int depth) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(folder, depth)) {
            return paths.filter(path -> path.toString().endsWith(".java") && Files.isRegularFile(path))
                    .filter(path -> !path.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
