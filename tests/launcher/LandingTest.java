package launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code .ci/run} makes of verdicts and tests. */
@DisabledOnOs(OS.WINDOWS)
class LandingTest {
    private static final Path TOOLS =
            Clone.link("bash cp date dirname grep head mktemp rm sed sh tail tee timeout wc mkdir tar");

    private static final String STAGES = """
        {
            "check": {"script-ref": "shared/bench/Bench.java"},
            "1":     {"script-ref": "challenges/1.java"},
            "2":     {"script-ref": "challenges/2.java"}
        }
        """;

    private static final String JBANG = """
        #!/bin/sh
        [ "$1" != lint ] || exit 0
        [ "$1" != jdk ] || { printf '/a new/jdk'; exit; }
        [ "$1" != test-book ] || { command -v chromium >/dev/null || exit 69; echo '5 passed, 0 failed'; exit; }
        [ "$1" != test-long ] || { echo '1 passed, 0 failed'; exit; }
        [ "$1" != test ] || echo "testing in ${PWD##*/}"
        [ "$1" = check ] || { echo '%s'; exit %d; }
        for verdict in %s; do printf '{"verdict": "%%s"}' "$verdict"; done >"$5"
        exit %d
        """;

    @TempDir
    private Path folder;

    private String jbang = JBANG;

    /** A stand-in for Maven that succeeds only with the launcher's JDK. */
    private String maven = "#!/bin/sh\n[ \"$JAVA_HOME\" = '/a new/jdk' ]\n";

    private String javascriptCheck = "#!/bin/sh\n";

    private String mavenPath = "bin/mvn";

    private String promtoolPath = "bin/promtool";

    private record Ran(int code, List<String> lines) {
        void is(int code, String lastLine) {
            assertEquals(List.of(code, lastLine), List.of(this.code, lines.getLast()), lines::toString);
        }
    }

    private Ran run(String verdicts, int check, String counts, int test) throws IOException, InterruptedException {
        var script = Files.createDirectory(folder.resolve(".ci")).resolve("run");
        Files.copy(Path.of(".ci/run"), script);
        Files.writeString(folder.resolve("jbang-catalog.json"), STAGES);
        Script.executable(folder.resolve("jbang"), jbang.formatted(counts, test, verdicts, check));
        Script.executable(folder.resolve(mavenPath), maven);
        Script.executable(folder.resolve(promtoolPath), "");
        Script.executable(folder.resolve("bin/npm"), "");
        Script.executable(folder.resolve("bin/kcat"), "");
        Script.executable(folder.resolve("config/javascript/check"), javascriptCheck);
        var builder = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true);
        builder.environment().put("PATH", folder.resolve("bin") + ":" + TOOLS);
        var process = builder.start();
        var lines = process.inputReader().readAllLines();
        return new Ran(process.waitFor(), lines);
    }

    private Ran runWithChromium(String verdicts, int check, String counts, int test)
            throws IOException, InterruptedException {
        Script.executable(folder.resolve("bin/chromium"), "");
        return run(verdicts, check, counts, test);
    }

    @Test
    void allStagesAndTestsPass() throws Exception {
        runWithChromium("pass pass", 0, "7 passed, 0 failed, 1 skipped", 0).is(0, "17 passed, 0 failed, 1 skipped");
    }

    @Test
    void theQuickTestsRunInAPathWithASpaceAndAnAccent() throws Exception {
        List<String> lines =
                runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).lines();
        assertEquals(
                List.of("testing in my café"),
                lines.stream().filter(line -> line.startsWith("testing in ")).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "'',          0, 2", // as if a node had ended the bench
        "pass,        0, 1",
        "pass,       70, 1",
        "pass fail,   1, 1",
        "pass vacuous,2, 1",
        "pass pass,  74, 1"
    })
    void withoutAPassForEachStageNothingLands(String verdicts, int check, int failed) throws Exception {
        long passed = 15
                + List.of(verdicts.split(" ")).stream().filter("pass"::equals).count();
        runWithChromium(verdicts, check, "7 passed, 0 failed", 0)
                .is(1, passed + " passed, " + failed + " failed, 0 skipped");
    }

    @ParameterizedTest
    @CsvSource({"'6 passed, 1 failed', 1, 16", "'7 passed, 0 failed', 143, 17", "no count, 1, 10"})
    void aTestThatFailsLetsNothingLand(String counts, int test, int passed) throws Exception {
        runWithChromium("pass pass", 0, counts, test).is(1, passed + " passed, 1 failed, 0 skipped");
    }

    @Test
    void norDoesOneThatTakesLong() throws Exception {
        jbang = JBANG.replace("1 passed, 0 failed'; exit", "0 passed, 1 failed'; exit 1");
        runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).is(1, "16 passed, 1 failed, 0 skipped");
    }

    @Test
    void aLintProblemFailsTheRun() throws Exception {
        jbang = JBANG.replace("!= lint ] || exit 0", "!= lint ] || exit 1");
        runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).is(1, "16 passed, 1 failed, 0 skipped");
    }

    @Test
    void aProblemInJavaScriptFailsTheRun() throws Exception {
        javascriptCheck = "#!/bin/sh\nexit 1\n";
        runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).is(1, "16 passed, 1 failed, 0 skipped");
    }

    @Test
    void aFailedMavenBuildFailsTheRun() throws Exception {
        maven = "#!/bin/sh\nexit 1\n";
        runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).is(1, "16 passed, 1 failed, 0 skipped");
    }

    @Test
    void aMissingMavenIsInstalled() throws Exception {
        mavenPath = "bin/mvn-package";
        aptGet("[ \"$*\" = update ] || cp \"${0%/*}/mvn-package\" \"${0%/*}/mvn\"");
        runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).is(0, "17 passed, 0 failed, 0 skipped");
    }

    @Test
    void aMavenThatCannotBeInstalledFailsTheRun() throws Exception {
        mavenPath = "bin/mvn-package";
        aptGet("echo 'E: no route' >&2; exit 100");
        var ran = runWithChromium("pass pass", 0, "7 passed, 0 failed", 0);
        ran.is(1, "16 passed, 1 failed, 0 skipped");
        assertTrue(
                ran.lines.contains("maven is not installed, and apt-get cannot install it: E: no route"),
                ran.lines::toString);
    }

    @Test
    void aMissingBrowserIsInstalled() throws Exception {
        aptGet("[ \"$*\" = update ] || cp \"$0\" \"${0%/*}/chromium\"");
        run("pass pass", 0, "7 passed, 0 failed", 0).is(0, "17 passed, 0 failed, 0 skipped");
    }

    @Test
    void withoutABrowserNothingLands() throws Exception {
        aptGet("echo 'E: no route' >&2; exit 100");
        var ran = run("pass pass", 0, "7 passed, 0 failed", 0);
        ran.is(1, "12 passed, 1 failed, 0 skipped");
        assertTrue(
                ran.lines.contains("there is no Chromium, and apt-get cannot install it: E: no route"),
                ran.lines::toString);
    }

    @Test
    void withoutAPackageManagerTheBrowserIsAskedFor() throws Exception {
        var ran = run("pass pass", 0, "7 passed, 0 failed", 0);
        ran.is(1, "12 passed, 1 failed, 0 skipped");
        assertTrue(
                ran.lines.contains(
                        "there is no Chromium, and no apt-get to install it: the browser tests need one on the PATH"),
                ran.lines::toString);
    }

    @Test
    void withoutPromtoolNothingLands() throws Exception {
        promtoolPath = "not on the path/promtool";
        runWithChromium("pass pass", 0, "7 passed, 0 failed", 0).is(1, "17 passed, 1 failed, 0 skipped");
    }

    private void aptGet(String script) throws IOException {
        Script.executable(folder.resolve("bin/apt-get"), "#!/bin/sh\n" + script + "\n");
    }
}
