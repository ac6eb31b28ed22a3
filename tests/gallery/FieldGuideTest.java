package gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.explain.story.PrintedTrace;
import bench.support.ExitCodes;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import workshop.Setup;

/** Runs the examples of docs/gallery.adoc, and repairs each in a workspace as the page says. */
@FullRun
final class FieldGuideTest {
    @TempDir
    private static Path workspace;

    @BeforeAll
    static void createWorkspace() throws IOException {
        Setup.run(Path.of(""), workspace);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("gallery.FieldGuideEntry#all")
    void theCommandPrintsTheTrace(FieldGuideEntry entry) {
        Check check = Check.line("check " + entry.node() + " " + entry.options() + " --trace")
                .failsWith();
        PrintedTrace.in(check.lines()).assertWholeOrSaysSo();

        List<String> shown =
                check.lines().stream().filter(entry.trace()::contains).toList();
        assertEquals(entry.trace(), shown, () -> "update " + FieldGuideEntry.PAGE + " from:\n" + check.out());
    }

    /** A repair can change the timing, so a pass with the command's own seed could be luck. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("gallery.FieldGuideEntry#all")
    void aCopyFailsUntilItIsRepaired(FieldGuideEntry entry) throws IOException {
        Check.line("solution " + entry.design() + " --workspace", workspace).exitsWith(ExitCodes.PASS);
        String[] stageAndName = entry.design().split("-", 2);
        Path copy =
                workspace.resolve("versions", stageAndName[0], stageAndName[1], "Stage" + stageAndName[0] + ".java");
        String command = "check " + entry.options();
        Check.line(command + " --no-story", copy).failsWith(entry.anomaly() + " (");

        Files.writeString(copy, entry.repaired(Files.readString(copy)));

        Check.line(command, copy).passes();
        Check.line(command.replaceFirst("--seed \\d+", "--seeds 3"), copy).passes();
    }
}
