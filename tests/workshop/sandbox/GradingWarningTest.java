package workshop.sandbox;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import cli.Check;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import workshop.Workspace;
import workshop.judge.EchoNodes;
import workshop.judge.WarmJudge;
import workshop.watch.JavaSolutions;
import workshop.watch.WatchSession;

/** In a workspace with an assignment, the learner finds out what grading would refuse. */
class GradingWarningTest {
    private static final String WARNING = "would get no mark";
    private static final String REFLECTS = EchoNodes.doing("getClass().getDeclaredFields();");
    private static final String USE = "Stage1.java:12 uses java.lang.Class.getDeclaredFields";

    @TempDir
    private Path temp;

    private Path folder;
    private Path node;

    @BeforeEach
    void createWorkspace() throws IOException {
        folder = temp.resolve("ada");
        node = Files.createDirectories(folder.resolve("src")).resolve("Stage1.java");
    }

    @Test
    void checkNamesTheCallOnceThereIsAnAssignment() throws IOException {
        Files.writeString(node, REFLECTS);
        check().passes().omits(WARNING);

        assign("id = \"1\"");
        check().passesWith(WARNING, USE);

        Files.writeString(node, EchoNodes.CORRECT);
        check().passes().omits(WARNING);
    }

    @Test
    void theAssignmentsOptionsDecideWhetherTheNodeHasPeers() throws IOException {
        String readsAFile = EchoNodes.doing("new java.io.File(\"notes\").exists();");
        assign("id = \"1-many\"\ntask = \"Echo.\"\noptions = [\"--node-count\", \"3\"]");

        Files.writeString(node, readsAFile);
        check().passes().omits(WARNING);

        node = Files.writeString(node.resolveSibling("Stage1Many.java"), readsAFile);
        check().passesWith(WARNING, "java.io.File.exists (nodes could share a file)");
    }

    @Test
    void aHelperOutsideTheWorkspaceIsNamedToo() throws IOException {
        assign("id = \"1\"");
        Files.writeString(temp.resolve("Helper.java"), "class Helper {}");
        Files.writeString(node, "//SOURCES ../../Helper.java\n" + EchoNodes.CORRECT);

        check().passesWith(WARNING, "../../Helper.java, which is outside the workspace");
    }

    @Test
    void aDamagedAssignmentLeavesTheVerdictAsItIs() throws IOException {
        assign("id = ");
        Files.writeString(node, EchoNodes.CORRECT);

        check().passesWith("cannot tell whether this file would get a mark", "start --assignment");
    }

    @Test
    @FullRun
    void watchNamesTheCallAndStillJudgesTheNode() throws IOException, InterruptedException {
        Files.writeString(node, REFLECTS);
        assertFalse(watchUntilVerdict().contains(WARNING));

        assign("id = \"1\"");
        assertContains(watchUntilVerdict(), WARNING, USE, "Exercise 1 passed");
    }

    private void assign(String exercise) throws IOException {
        Path assignment = Files.createDirectory(folder.resolve("assignment")).resolve("assignment.toml");
        Files.writeString(assignment, "version = 1\n[[exercise]]\n" + exercise);
    }

    private Check check() {
        return Check.line("check --seed 1 --time-limit 1", node);
    }

    private String watchUntilVerdict() throws IOException, InterruptedException {
        Workspace workspace = Workspace.locate(folder);
        workspace.select(workspace.catalog().find("1").orElseThrow());
        var typed = new PipedWriter();
        var in = new PipedReader(typed);
        var keyboard = new PrintWriter(typed, true);
        StringWriter screen = new StringWriter() {
            @Override
            public void write(String text, int offset, int length) {
                super.write(text, offset, length);
                if (text.startsWith("✓") || text.startsWith("✗")) {
                    keyboard.println("q");
                }
            }
        };
        try (var judge = new WarmJudge()) {
            WatchSession.plain(workspace, new JavaSolutions(workspace, judge), in, new PrintWriter(screen))
                    .run();
        }
        return screen.toString();
    }
}
