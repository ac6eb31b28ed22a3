package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import bench.check.Target;
import bench.process.Platform;
import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import score.Markup;
import testing.CommandResult;
import testing.FullRun;
import testing.Jvm;
import testing.RealTime;

/** The verbs in a JVM that takes the side of Windows, with its code page and its line ends. */
@Tag("long")
@FullRun
class WindowsTest {
    private static final List<String> LIKE_WINDOWS =
            List.of("-D" + Platform.PROPERTY + "=windows", "-Dstdout.encoding=windows-1252", "-Dline.separator=\r\n");

    @TempDir
    private Path folder;

    private static CommandResult run(String... arguments) throws IOException {
        return CommandResult.of(Jvm.builder(Jvm.command(LIKE_WINDOWS, Bench.class, arguments)));
    }

    @Test
    void aFailureHasAReadableMarkAndAReplayForBothShells() throws IOException {
        Path node = Check.echoNode(Files.createDirectory(folder.resolve("my nodes")), "return new EchoOk(\"wrong\");");

        CommandResult check = run("check", node.toString(), "--seeds", "1");

        check.assertExitsWith(ExitCodes.FAIL, ".\\jbang.cmd check \"" + node + "\" ", "  x mismatch");
    }

    /** Prints its arguments as a command for the terminal, and then for a notebook's page. */
    static final class ScoreReplay {
        private ScoreReplay() {}

        static void main(String[] words) {
            System.out.print(Markup.TERMINAL.command(List.of(words)) + Markup.ASCIIDOC.command(List.of(words)));
        }
    }

    @Test
    void aScoresReplayIsQuotedForWindowsOnlyInTheTerminal() throws IOException {
        List<String> command = Jvm.command(LIKE_WINDOWS, ScoreReplay.class, "check", "my node.java");

        CommandResult.of(Jvm.builder(command))
                .assertSucceedsWith("    check \"my node.java\"\n", "----\ncheck 'my node.java'\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check --help", "check --no-such-option", "no-such-verb", "start FOLDER"})
    void adviceNamesTheLauncherForWindows(String line) throws IOException {
        String output =
                run(line.replace("FOLDER", folder.toString()).split(" ", 2)).output();

        assertContains(output, ".\\jbang.cmd ");
        assertFalse(output.contains("./jbang"), output);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "maelstrom 1",
                "bin 1",
                "check 7",
                "cluster",
                "durability",
                "check challenges/1.java --sandbox",
                "check 3c --processes --faults pause"
            })
    void whatNeedsUnixIsRefusedInOneLine(String line) throws IOException {
        CommandResult result = run(line.split(" "));

        assertEquals(1, result.output().lines().count(), result.output());
        result.assertExitsWith(line.endsWith("pause") ? ExitCodes.USAGE : ExitCodes.UNAVAILABLE, "WSL");
    }

    @RealTime
    @Test
    void aJavaNodeRunsAsAProcessWithoutAScript() throws IOException {
        Path node = Check.echoNode(folder, "System.err.println(\"asked\"); return new EchoOk(m.echo());");
        String store = folder.resolve("store").toString();

        run("check", node.toString(), "--processes", "--seed=1", "--time-limit=1", "--log-stderr", "--store", store)
                .assertSucceedsWith("asked\r\n");
        assertFalse(Files.exists(Target.executableOf(node)));
    }

    @Test
    void aNameThatNoFileCanHaveIsTheUsersMistake() {
        Check.run("check", "a\0b.java").isRefusedWith("cannot be the name of a file");
    }
}
