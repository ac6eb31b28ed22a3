package architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import bench.process.Children;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every child process starts through {@link Children}, which makes sure that none is left running by accident. */
class ChildProcessTest {
    private static final Pattern STARTING_METHOD =
            Pattern.compile("java\\.lang\\.(ProcessBuilder\\.start|Runtime\\.exec)");
    private static final Pattern STARTING_CALL =
            Pattern.compile("(?<!httpServer)\\.(start\\(\\)|startPipeline\\(|exec\\()|ProcessBuilder::start");

    @Test
    void onlyChildrenStartsProcesses() {
        Stream<JavaClass> inDocs = SharedClasses.WITH_TESTS.stream().filter(ChildProcessTest::isInDocs);
        List<String> starters = Stream.concat(SharedClasses.ALL.stream(), inDocs)
                .filter(ChildProcessTest::startsProcess)
                .map(JavaClass::getName)
                .toList();
        assertEquals(List.of(Children.class.getName()), starters);
    }

    /** These scripts are not compiled with the tests, so their text is searched instead. */
    @ParameterizedTest
    @ValueSource(strings = {"tests/browser", "shared/broker/benchmark/comparison"})
    void scriptsStartNoProcessThemselves(Path folder) throws IOException {
        try (var sources = Files.newDirectoryStream(folder, "*.java")) {
            for (Path source : sources) {
                assertFalse(STARTING_CALL.matcher(Files.readString(source)).find(), source + " must use Children");
            }
        }
    }

    private static boolean isInDocs(JavaClass type) {
        return Files.exists(Path.of(
                "docs", type.getPackageName(), type.getSourceCodeLocation().getSourceFileName()));
    }

    private static boolean startsProcess(JavaClass type) {
        return type.getCodeUnitAccessesFromSelf().stream()
                .anyMatch(call ->
                        STARTING_METHOD.matcher(call.getTarget().getFullName()).lookingAt());
    }
}
