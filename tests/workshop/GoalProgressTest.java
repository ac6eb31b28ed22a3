package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;
import static workshop.Workspaces.CATALOG;
import static workshop.Workspaces.COURSE;
import static workshop.Workspaces.exercise;

import bench.source.Fingerprint;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import score.Figure;
import score.Samples;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;

/** What {@code progress}, {@code hint} and {@code task} say about a goal. */
class GoalProgressTest {
    private static final Exercise EXERCISE = exercise("3d");
    private static final String MISS = "server messages per operation was 13.30; the goal is below 5";

    @TempDir
    private Path folder;

    private Workspace ada;

    @BeforeEach
    void createWorkspace() throws IOException {
        ada = Workspaces.withStarters(folder.resolve("ada"), "3d");
        Workspaces.solve(ada, "3d");
    }

    @Test
    void aMissedGoalIsShownAndThePassStillCounts() throws IOException {
        recordPass(13.3);

        Check.run("progress", ada.name()).passesWith("goal missed", "3d misses its goal: " + MISS, "1 of ");
        hint().passesWith("Hint 1 of 3", "misses the goal", MISS);
        var row = Json.MAPPER
                .readTree(Check.run("progress", ada.name(), "--json").out())
                .at("/workspaces/0/exercises/" + CATALOG.ids().indexOf("3d"));
        assertEquals("passed", row.get("status").asString());
        assertEquals(1, row.get("points").asInt());
        assertEquals(MISS, row.at("/missed_goals/0").asString());
    }

    @Test
    void theTableOfAClassMarksIt() throws IOException {
        recordPass(13.3);
        Workspace bob = Workspaces.withStarters(folder.resolve("bob"), "3d");

        Check table = Check.run("progress", ada.name(), bob.name()).passesWith("g passed, goal missed");

        assertContains(table.linesWith(ada.name()).getFirst(), " g ");
    }

    @Test
    void aPassThatMeetsTheGoalGetsNoRemark() throws IOException {
        recordPass(4.9);

        Check.run("progress", ada.name()).passes().omits("its goal").omits("goal missed");
        hint().passes().omits("misses the goal");
    }

    @Test
    void anEditOutdatesTheMiss() throws IOException {
        recordPass(13.3);

        Workspaces.write(ada, "3d", "class Stage3d {}");

        assertEquals(List.of(), ada.missedGoals(EXERCISE));
    }

    @Test
    void aPassWithoutSeedsIsJudgedByItsFigures() throws IOException {
        ada.recordPass(EXERCISE, new Pass(Fingerprint.of(ada.read(EXERCISE)), Map.of(Figure.SERVERS.key(), 13.3)));

        assertEquals(List.of(MISS), ada.missedGoals(EXERCISE));
    }

    @Test
    void verifyingUsesTheNewFigures() throws IOException {
        recordPass(1);
        var grader = new WorkspaceReport.Grader((_, _) -> passed(13.3), new PublishedFiles(COURSE, CATALOG));

        WorkspaceReport report = WorkspaceReport.of(ada.folder(), CATALOG, Optional.of(grader));

        assertEquals(1, report.points());
        assertEquals(
                List.of(MISS),
                report.exercises().get(CATALOG.ids().indexOf("3d")).missedGoals());
    }

    @Test
    void anAssignmentsGoalStandsInItsTaskAndIsNoTermOfAPass() throws IOException {
        Path file = Files.writeString(folder.resolve("week1.toml"), """
            version = 1
            [[exercise]]
            id = "4-quick"
            task = "Count."
            goal = { wait_ms = 2.5 }
            """);

        Exercise quick = CATALOG.withAssignment(file).exercises().getFirst();

        assertContains(String.join(" ", RuleText.task(quick)), "Goal for client wait (ms): below 2.5");
        assertEquals(Optional.of(""), quick.terms());
    }

    private Check hint() {
        return Check.run("hint", "3d", "--workspace", ada.name());
    }

    private void recordPass(double messages) throws IOException {
        ada.recordPass(EXERCISE, Pass.of(Fingerprint.of(ada.read(EXERCISE)), passed(messages)));
    }

    private static Judgement.Passed passed(double messages) {
        var samples = new Samples(Map.of(Figure.SERVERS.key(), List.of(messages - 1, messages + 1)));
        return new Judgement.Passed(List.of(), samples, true, List.of());
    }
}
