package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Stage;
import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sim.fault.Fault;

/** The small runs of a plain check, and the runs of {@code --stress}. */
class VariedRunsTest {
    private static final String DIVERGES = "tests/gallery/nodes/6c-last-to-arrive.java";

    /** Correct with its usual constant, which a stress run replaces. */
    private static final String TRUNCATES = """
        import node.*;

        final class Truncating extends Node {
            record Echo(String echo) implements Request<EchoOk> {}

            record EchoOk(String echo) {}

            private final SimulatorHints hints = new SimulatorHints(this);

            Truncating() {
                on(Echo.class, request -> {
                    int length = Math.min(hints.vary("buffer size", 1000, 2), request.echo().length());
                    return new EchoOk(request.echo().substring(0, length));
                });
            }
        }
        """;

    private static String lineWith(String part, Check check) {
        return check.out()
                .lines()
                .filter(line -> line.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(check));
    }

    /** Runs the first replay command in the output, and expects the same anomaly with the same text. */
    private static void assertReplays(Check failed, String anomaly) {
        assertEquals(ExitCodes.FAIL, failed.exit(), failed::toString);
        String replay = lineWith("replay: ", failed);
        Check again = Check.run((replay.substring(replay.indexOf(" check ") + 1) + " --no-story").split(" "));
        assertEquals(lineWith(anomaly + " (", failed), lineWith(anomaly + " (", again));
    }

    @Test
    void aPlainCheckFindsABugInASmallRunAndPrintsItsReplay() {
        Check failed = Check.run("check", DIVERGES, "--strict", "--no-story");

        assertTrue(lineWith("replay: ", failed).contains(" --time-limit 0."), failed::toString);
        assertReplays(failed, "diverged");
    }

    @Test
    void namedSeedsAreOfTheOfficialRun() {
        Check failed = Check.run("check", "tests/gallery/nodes/3c-no-retry.java", "--seeds", "2", "--no-story");

        assertFalse(lineWith("replay: ", failed).contains("--time-limit"), failed::toString);
    }

    @Test
    void stressVariesANodesConstantsAndItsFailureReplays(@TempDir Path folder) throws IOException {
        String file =
                Files.writeString(folder.resolve("1-truncates.java"), TRUNCATES).toString();
        Check.shortly(file).passes();

        Check failed = Check.run("check", file, "--stress");

        lineWith("buffer size is 2 instead of 1000", failed);
        assertReplays(failed, "mismatch");
    }

    @Test
    void stressDoesNotCombineWithASearch() {
        Check.run("check", "3c", "--stress", "--search").isRefusedWith("--stress", "only one");
    }

    static Stream<String> stages() {
        return Stage.DEFAULT.stream().map(Stage::id);
    }

    @ParameterizedTest
    @MethodSource("stages")
    @Tag("long")
    void everySolutionPassesStress(String stage) {

        Check.run("check", stage, "--stress", "--strict", "--seeds", "15").passes();
    }

    /** This warning is the only reason for the stage's excuse: a crash loses no acknowledged add. */
    @Test
    @Tag("long")
    void aCrashOnlyMakesTheReadsOfStage4Stale() {
        String faults = Fault.STANDARD.stream().map(Fault::word).collect(Collectors.joining(","));
        Check stressed = Check.run("check", "4", "--stress", "--faults", faults, "--seeds", "15");
        stressed.passes();
        List<String> warnings = stressed.out()
                .lines()
                .filter(line -> line.contains("warning: "))
                .map(line -> line.strip().split(" ")[1])
                .toList();
        assertEquals(List.of("stale"), warnings);
    }
}
