package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.FullRun;

/** {@code score} as a user calls it. */
final class ScoreCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        score 3z                             | there is no stage "3z"
        score --compare 4                    | takes two different solutions
        score --compare 4,4                  | takes two different solutions
        score --compare 4,4-in-memmory       | has no solution "4-in-memmory"
        score 3d --compare 4,4-in-memory     | leave out 3d
        score --keep --compare 4,4-in-memory | leave out --compare
        score --sweep nodes=2..5             | name the stage
        score 1 --sweep rate=5..1            | 5 is more than 1
        score 1 --sweep time-limit=0..5      | start at 1 or more
        score --compare 3b,4                 | 3b solves 3b and 4 solves 4
        score Missing.java                   | there is no file Missing.java
        score jbang                          | cannot tell which stage
        score 3d --sweep PERIOD=1            | HUB_INTERVAL = 330 ms
        score 3d --sweep HUB_INTERVAL=soon   | "soon" is not a duration
        score 3d --sweep 100                 | does not say what to vary
        score 1 --bin jbang --sweep X=1      | is a program
        score --notebook --seeds 5           | leave out --seeds
        """)
    void whatCannotBeScoredIsRefusedBeforeAnythingIsPrinted(String words, String reason) {
        Check.line(words).isRefusedWith(reason);
    }

    @Test
    void whatTwoAnswersDifferByIsInTheFilesToo(@TempDir Path folder) throws IOException {
        var json = folder.resolve("scores.json");
        var markdown = folder.resolve("scores.md");
        var words = "score --compare 3b,3b-grid --seeds 1 --fault-seeds 1 --json " + json + " --markdown " + markdown;
        Check.line(words).passesWith("3b-grid against 3b", "Cannot tell from 1 seed", "Added faults");
        assertTrue(Files.readString(markdown).contains("## 3b-grid against 3b"));
        assertTrue(Json.MAPPER
                .readTree(Files.readString(json))
                .at("/deltas/percent/server messages")
                .isNumber());
    }

    @Test
    void aNodeThatFailsIsNotAnImprovement(@TempDir Path folder) throws IOException {
        Path wrong = Check.echoNode(folder, "return new EchoOk(\"\");");

        Check.line("score --seeds 1 --fault-seeds 1 --quick 1-solution", wrong)
                .passesWith("Not compared, because the verdict on 1-test.java is fail")
                .omits("Better");
    }

    @Test
    void aStageBeforeAFileSaysHowToMeasureItsSolutionToo(@TempDir Path folder) throws IOException {
        Path file = Check.echoNode(folder, "return new EchoOk(m.echo());");

        Check.line("score --seeds 1 --fault-seeds 1 --quick 1", file).passesWith("write 1-solution in place of 1");
    }

    @Test
    void aSweepSaysWhichValuesPassAndLeavesTheFileAlone(@TempDir Path folder) throws IOException {
        Path file = Check.echoNode(folder, "return new EchoOk(m.echo().repeat(COPIES));");
        String code = Files.readString(file).replace("EchoNode() {", "static final int COPIES = 2; EchoNode() {");
        Files.writeString(file, code);

        Check.line("score --seeds 1 --sweep COPIES=1,2", file).passesWith("2 (now)  fail", "Values that pass: 1.");
        assertEquals(code, Files.readString(file));
    }

    @Test
    @Tag("long")
    @FullRun
    void aProcessRunIsMarked() {
        Check.line("score 1 --processes --seeds 1").passesWith("pass (processes)", "not tried", "in real time");
    }
}
