package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.process.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.CommandResult;

/** What {@code .ci/run} makes of verdicts and tests. */
@DisabledOnOs(OS.WINDOWS)
class LandingTest {
    private static final Path TOOLS =
            Clone.link("bash cat cp date dirname grep head mktemp nice rm sed sh tail tee timeout wc mkdir tar");

    private static final String STAGES = """
        {
            "check": {"script-ref": "shared/bench/Bench.java"},
            "1":     {"script-ref": "challenges/1.java"},
            "2":     {"script-ref": "challenges/2.java"}
        }
        """;

    /** Stands in for the launcher and every tool. The step that $STEP names runs $INSTEAD. */
    private static final String STAND_IN = """
        #!/bin/sh
        step=${0##*/} json=$5
        [ "$step" != check ] || step=javascript
        [ "$step" != jbang ] || step=$1
        verdicts() { printf '{"verdict": "%s"}' "$@" >"$json"; }
        [ "$step" != "$STEP" ] || { eval "$INSTEAD"; exit; }
        case $step in
          check) verdicts pass pass ;;
          test*) echo "$step in ${PWD##*/}"; echo '5 passed, 0 failed, 1 skipped' ;;
          jdk) printf '/a new/jdk' ;;
          mvn) [ "$JAVA_HOME" = '/a new/jdk' ] ;;
          apt-get) [ "$1" = update ] || cp "$0" "${0%/*}/$(echo "$4" | sed s/maven/mvn/)" ;;
        esac
        """;

    @TempDir
    private Path folder;

    @BeforeEach
    void makeRepository() throws IOException {
        Files.copy(
                Path.of(".ci/run"), Files.createDirectory(folder.resolve(".ci")).resolve("run"));
        Files.writeString(folder.resolve("jbang-catalog.json"), STAGES);
        Path standIn = Script.executable(folder.resolve("jbang"), STAND_IN);
        Files.createLink(
                Files.createDirectories(folder.resolve("config/javascript")).resolve("check"), standIn);
        Path bin = Files.createDirectory(folder.resolve("bin"));
        for (String tool : List.of("mvn", "promtool", "npm", "kcat", "chromium", "apt-get")) {
            Files.createLink(bin.resolve(tool), standIn);
        }
    }

    /** Checks the exit code and the last line, and returns the output. */
    private String run(String step, String instead, int passed, int failed) throws IOException {
        var builder = new ProcessBuilder("bash", folder.resolve(".ci/run").toString());
        builder.environment()
                .putAll(Map.of("PATH", folder.resolve("bin") + ":" + TOOLS, "STEP", step, "INSTEAD", instead));
        var result = CommandResult.of(builder);
        result.assertExitsWith(failed == 0 ? 0 : 1);
        String lastLine = result.output().lines().toList().getLast();
        assertTrue(lastLine.matches(passed + " passed, " + failed + " failed, \\d skipped"), result.output());
        return result.output();
    }

    @Test
    void missingToolsAreInstalledAndTheTestsRunInAPathWithASpaceAndAnAccent() throws IOException {
        for (String tool : List.of("mvn", "npm", "kcat", "chromium")) {
            Files.delete(folder.resolve("bin", tool));
        }
        assertContains(run("", "", 22, 0), "test in my café", "0 failed, 3 skipped");
        assertEquals(
                List.of("apt-get", "chromium", "kcat", "mvn", "npm", "promtool"), Clone.names(folder.resolve("bin")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        check      | exit 0                            | 20 | 2
        check      | verdicts pass                     | 21 | 1
        check      | verdicts pass; exit 70            | 21 | 1
        check      | verdicts pass fail; exit 1        | 21 | 1
        check      | verdicts pass vacuous; exit 2     | 21 | 1
        check      | verdicts pass pass; exit 74       | 22 | 1
        test       | echo 4 passed, 1 failed; exit 1   | 21 | 1
        test       | echo 5 passed, 0 failed; exit 143 | 22 | 1
        test       | echo no count; exit 1             | 17 | 1
        test-long  | echo 3 passed, 2 failed; exit 1   | 20 | 2
        test-book  | exit 69                           | 17 | 1
        lint       | exit 1                            | 21 | 1
        format     | exit 1                            | 21 | 1
        javascript | exit 1                            | 21 | 1
        mvn        | exit 1                            | 21 | 1
        """)
    void aStepThatFailsOrEndsEarlyFailsTheRun(String step, String instead, int passed, int failed) throws IOException {
        run(step, instead, passed, failed);
    }

    @ParameterizedTest
    @CsvSource({"mvn, install it: E: no route", "chromium, install it: E: no route", "promtool, download it"})
    void aToolThatCannotBeInstalledFailsTheRun(String tool, String reason) throws IOException {
        Files.delete(folder.resolve("bin", tool));
        assertContains(run("apt-get", "echo E: no route; exit 100", 21, 1), "apt-get cannot " + reason);
    }

    @Test
    void withoutAPackageManagerTheBrowserIsAskedFor() throws IOException {
        Files.delete(folder.resolve("bin/chromium"));
        Files.delete(folder.resolve("bin/apt-get"));
        assertContains(run("", "", 21, 1), "there is no apt-get to install it. Put chromium on the PATH.");
    }
}
