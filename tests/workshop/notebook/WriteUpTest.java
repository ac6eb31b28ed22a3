package workshop.notebook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.run.Stage;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import workshop.FirstFailure;
import workshop.Workspace;
import workshop.judge.Judgement;

/** Drafts the notebook of an earlier release, whose working file is gone. This makes no runs. */
class WriteUpTest {
    private static final Path RELEASED = Path.of("tests/workshop/notebook/released");
    private static final Stage STAGE = Stage.find("3b").orElseThrow();
    private static final String PAGE = "notebook/3b.adoc";
    private static final String FIRST = "versions/3b/first/Stage3b.java";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void copyReleasedNotebook() throws IOException {
        for (String file : List.of("3b.adoc.txt", "measured/3b.json", "measured/3b-sweeps.json")) {
            write("notebook/" + file.replace(".txt", ""), Files.readString(RELEASED.resolve(file)));
        }
        write(FIRST, Files.readString(RELEASED.resolve("Stage3b.java.txt")));
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    private String read(String path) throws IOException {
        return Files.readString(folder.resolve(path));
    }

    private String refreshedPage() throws IOException {
        var writeUp = new WriteUp(Workspace.ofNotebook(folder), warnings::add);
        writeUp.draft(STAGE).orElseThrow().write();
        writeUp.summary().orElseThrow().write();
        return read(PAGE);
    }

    @Test
    void anOldPageGainsItsTaskAndPlotsAndShowsOnlyAnsweredQuestions() throws IOException {
        write(PAGE, read(PAGE).replaceFirst("// Write your answer here.", "By gossip."));
        write("notebook/3b-trade-offs.svg", "<svg>mine</svg>");

        String page = refreshedPage();

        assertContains(
                page,
                "five nodes\n\nA value that a client",
                "https://fly.io/dist-sys/3b/[",
                "\n== How does a value reach every node?\n\nBy gossip.",
                "\n// == What failed first",
                "**first** sends the fewest",
                "|7.49: {plus}100 % (",
                "== Sweep of DISCARDED in first",
                "image::3b-trade-offs-2.svg[",
                "simulated");
        assertEquals("<svg>mine</svg>", read("notebook/3b-trade-offs.svg"));
        assertContains(read("notebook/3b-discarded-latency.svg"), "<style>", "DISCARDED");
        assertEquals(page, refreshedPage());
    }

    @Test
    void figuresOfChangedCodeAreMarkedWhereverTheyAppear() throws IOException {
        assertContains(refreshedPage(), "[first] |", "[Stage3b.java] (out of date) |");

        write(FIRST, read(FIRST) + "class Helper {}\n");
        write("versions/3b/broken/Stage3b.java", "class {");

        assertContains(refreshedPage(), "[first] (out of date) |", "changed since this sweep", "broken is left out");
        assertContains(read("README.adoc"), "first (out of date)");
        assertContains(read("notebook/3b-trade-offs.svg"), "first (out of date)");
        assertContains(warnings.toString(), "The code of first has changed");
    }

    @Test
    void aLongerWaitOnASlowNetworkIsExplained() throws IOException {
        String firstWaitsLonger =
                read("notebook/measured/3b.json").replaceFirst("\"wait_ms\" : \\[.*]", "\"wait_ms\" : [49, 49, 49]");
        write("notebook/measured/3d.json", firstWaitsLonger.replace("3b", "3d"));
        write(FIRST.replace("3b", "3d"), read(FIRST).replace("3b", "3d"));

        var writeUp = new WriteUp(Workspace.ofNotebook(folder), warnings::add);
        writeUp.draft(Stage.find("3d").orElseThrow()).orElseThrow().write();

        assertContains(read("notebook/3d.adoc"), "client wait", "even if the handlers reply at once");
    }

    @Test
    void comparisonsWithAReplacedSolutionAreMarked() throws IOException {
        write("notebook/measured/5c.json", read("notebook/measured/3b.json").replace("3b", "5c"));
        write(FIRST.replace("3b", "5c"), read(FIRST).replace("3b", "5c"));

        var writeUp = new WriteUp(Workspace.ofNotebook(folder), warnings::add);
        writeUp.draft(Stage.find("5c").orElseThrow()).orElseThrow().write();
        writeUp.summary().orElseThrow().write();

        assertContains(read("notebook/5c.adoc"), "reference (out of date)", "The course's solution has other figures");
        assertContains(read("README.adoc"), "means that the code has changed");
    }

    @Test
    void aSweepFollowsItsCode() throws IOException {
        Files.move(folder.resolve("versions/3b/first"), folder.resolve("versions/3b/renamed"));

        assertContains(refreshedPage(), "== Sweep of DISCARDED in renamed\n\n[%autowidth");
    }

    @Test
    void aMergeConflictLosesNoSweep() throws IOException {
        write("notebook/measured/3b-sweeps.json", "<<<<<<< HEAD\n{}\n=======\n{}\n>>>>>>> other\n");

        assertContains(assertThrows(UserError.class, this::refreshedPage).getMessage(), "merge conflict");
        assertContains(read(PAGE), "Sweep of DISCARDED");
    }

    @Test
    void onlyTheFirstFailureIsKeptAndItsTraceStaysText() throws IOException {
        fail("lost", List.of());
        fail("lost", List.of("....", "// score:end", "include::x[]"));
        fail("lost", List.of("a later run"));

        assertContains(
                refreshedPage(), "\n== What failed first", "__lost__", "\n ....\n // score:end\n include::x[]\n....");
    }

    private void fail(String anomaly, List<String> trace) {
        Workspace workspace = Workspace.ofNotebook(folder);
        var failed = new Judgement.Failed(
                null, "Seed 1.", List.of(new Judgement.Problem(anomaly, 1, "4 is gone", true)), "", List.of());
        FirstFailure.offer(workspace, new Versions(workspace, STAGE).exercise(), failed, trace);
    }
}
