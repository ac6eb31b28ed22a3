package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.support.ExitCodes;
import bench.support.Exports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExportsTest {
    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README",
                "3b.adoc",
                "README.txt",
                "requirements.txt",
                "node.py",
                "progress.json",
                "notebook/measured/1.json"
            })
    void noOptionReplacesTheLearnersFiles(String name) throws IOException {
        Path file = write(name, "My own sentence.\n");
        Path link = Files.createSymbolicLink(folder.resolve("link.json"), file);

        assertContains(
                Check.line("score 1 --markdown", file)
                        .exitsWith(ExitCodes.USAGE)
                        .err(),
                "would overwrite");
        assertContains(
                Check.line("check 1 --json", link).exitsWith(ExitCodes.USAGE).err(), "would overwrite");
        assertEquals("My own sentence.\n", Files.readString(file));
    }

    static List<String> exports() {
        return List.of(
                Exports.sealed("# Scores\n\nAny legend.\n", true),
                Exports.sealed("= Scores\n\nAny legend.\n", false),
                "# Scores\n\nEach official run uses 3 seeds.\n\n## 1: Echo\n\n| a | b |\n",
                "// ./jbang bench-broker\n:rate: 1\n\n.Title\n|===\n|a\n|===\n",
                "stage  verdict  seeds  operations\n1      pass         1          50\n",
                "$ ./jbang check 1\nstage  verdict\n1      pass\n");
    }

    @ParameterizedTest
    @MethodSource("exports")
    void anExportIsReplacedUntilItGainsProse(String export) throws IOException {
        assertEquals(Optional.empty(), Exports.objection(write("scores.md", "\uFEFF" + export.replace("\n", "\r\n"))));
        assertTrue(Exports.objection(write("scores.md", export + "\nMy own sentence.\n"))
                .isPresent());
    }

    @Test
    void aPlainTextFileIsReplaced() throws IOException {
        Path file = write("nightly.txt", "Started by cron.\n");
        Check.line("check 1 --seeds 1 --text", file).exitsWith(ExitCodes.PASS);
        assertContains(Files.readString(file), "verdict");
    }

    @Test
    void aScratchFileIsReplaced() throws IOException {
        assertEquals(Optional.empty(), Exports.objection(write("tmp.3KLc3hC1ME", "any output")));
    }

    @Test
    void notesThatOnlyMentionACommandStay() throws IOException {
        Path notes = write("ideas.adoc", "// Refresh with ./jbang score --notebook\n== Ideas\n* A star\n");
        assertTrue(Exports.objection(notes).isPresent());
    }

    @Test
    void aReportIsReplaced() throws IOException {
        assertEquals(Optional.empty(), Exports.objection(Path.of("shared/bench/report/html/page/report.html")));
    }
}
