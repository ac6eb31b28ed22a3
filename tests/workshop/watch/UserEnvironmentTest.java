package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import workshop.Setup;

/** Verbs on a terminal, under the user's environment variables. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class UserEnvironmentTest {
    private static final Pattern COLOUR = Pattern.compile("\033\\[(\\d+;)*[349][0-8](;\\d+)*m");

    @TempDir
    private Path workspace;

    @BeforeEach
    void createWorkspace() {
        Setup.run(Path.of("").toAbsolutePath(), workspace);
    }

    private static WatchProcess start(String variables, String... arguments) throws Exception {
        return WatchProcess.onRawTerminal(variables + " " + WatchProcess.shellCommand(arguments));
    }

    private static boolean printsColour(String variables, String until, String... arguments) throws Exception {
        try (WatchProcess verb = start(variables, arguments)) {
            return COLOUR.matcher(verb.await(until)).find();
        }
    }

    @Test
    void watchHonoursNoColorUnlessItIsEmpty() throws Exception {
        assertFalse(printsColour("NO_COLOR=1", "mismatch", "watch", workspace.toString()));
        assertTrue(printsColour("NO_COLOR=", "quit", "watch", workspace.toString()));
    }

    @Test
    void theProgressBarHonoursNoColor() throws Exception {
        assertFalse(printsColour("NO_COLOR=1", "%", "check", "1", "--seeds", "1000"));
    }

    /** The option suits the judge's collector, but not the collector of a node's JVM. */
    @Test
    void aJvmThatCannotStartIsNotBlamedOnTheNode() throws Exception {
        try (WatchProcess check = start("_JAVA_OPTIONS=-XX:+UseParallelGC", "check", "1", "--processes")) {
            check.await("cannot start a JVM for the node: Multiple garbage collectors selected");
            assertEquals(69, check.exitCode());
        }
    }

    /** The initial heap exceeds the limit that the worker gets. */
    @Test
    void aWorkerThatCannotStartIsNotBlamedOnTheExercise() throws Exception {
        try (WatchProcess watch = start("JAVA_TOOL_OPTIONS=-Xms2100m", "watch", workspace.toString())) {
            watch.await("cannot start a JVM for the node: Initial heap size");
            assertEquals(69, watch.exitCode());
        }
    }
}
