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
import org.junit.jupiter.api.Test;

/** Every child process starts through {@link Children}, which makes sure that none is left running by accident. */
class ChildProcessTest {
    private static final Pattern STARTING_METHOD =
            Pattern.compile("java\\.lang\\.(ProcessBuilder\\.start|Runtime\\.exec)");
    private static final Pattern STARTING_CALL =
            Pattern.compile("(?<!httpServer)\\.(start\\(\\)|startPipeline\\(|exec\\()|ProcessBuilder::start");

    @Test
    void onlyChildrenStartsProcesses() {
        List<String> starters = SharedClasses.WITH_DOCS.stream()
                .filter(ChildProcessTest::startsProcess)
                .map(JavaClass::getName)
                .toList();
        assertEquals(List.of(Children.class.getName()), starters);
    }

    /** These scripts are not compiled with the tests, so their text is searched instead. */
    @Test
    void scriptsStartNoProcessThemselves() throws IOException {
        try (var sources = Files.newDirectoryStream(Path.of("tests/browser"), "*.java")) {
            for (Path source : sources) {
                assertFalse(STARTING_CALL.matcher(Files.readString(source)).find(), source + " must use Children");
            }
        }
    }

    private static boolean startsProcess(JavaClass type) {
        return type.getCodeUnitAccessesFromSelf().stream()
                .anyMatch(call ->
                        STARTING_METHOD.matcher(call.getTarget().getFullName()).lookingAt());
    }
}
