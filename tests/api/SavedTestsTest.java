package api;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import junit.WorkloadFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import testing.Matrix;

/**
 * Release 8b8549a9 wrote the files in {@code saved}, through {@code check --save-test} and {@code play}. They are
 * users' data: never edit one to make this test pass. A test of a wrong node must find its anomaly again.
 */
class SavedTestsTest {
    private static final Path SAVED = Path.of("tests/api/saved");
    private static final Pattern ANOMALY = Pattern.compile("\\.assertFixed\\(\"(.*)\"\\)");

    @TempDir
    private Path classes;

    static List<String> all() throws IOException {
        try (Stream<Path> files = Files.list(SAVED)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    static List<String> slice() throws IOException {
        return Matrix.named(all(), "PlayedTimers", "PlayedNodeChanges", "EveryFault", "AuditedLog", "Search");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("all")
    void aSavedTestCompiles(String name) throws IOException {
        String source = Files.readString(SAVED.resolve(name));

        assertDoesNotThrow(() -> compile(source));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("slice")
    void aSavedTestGetsTheSameVerdict(String name) throws Exception {
        String source = Files.readString(SAVED.resolve(name));
        Optional<String> expected =
                ANOMALY.matcher(source).results().map(match -> match.group(1)).findFirst();
        String className = compile(source);

        try (var loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            assertEquals(expected, anomalyFoundBy(loader.loadClass(className)));
        }
    }

    /** Returns the name of the test's only class. */
    private String compile(String source) throws IOException, SourceProblem {
        Map<String, byte[]> compiled = Compilation.of(
                List.of(new NodeSource(Path.of("Saved.java"), source)), System.getProperty("java.class.path"));
        String className = compiled.keySet().iterator().next();
        Files.write(classes.resolve(className + ".class"), compiled.get(className));
        return className;
    }

    private static Optional<String> anomalyFoundBy(Class<?> test) {
        Method method = AnnotationSupport.findAnnotatedMethods(test, Test.class, HierarchyTraversalMode.TOP_DOWN)
                .getFirst();
        try {
            ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(test));
            return Optional.empty();
        } catch (WorkloadFailure failure) {
            return Optional.of(failure.anomaly());
        }
    }
}
