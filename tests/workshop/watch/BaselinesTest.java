package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import score.Change;
import score.Figure;
import score.Samples;
import workshop.Pass;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;

class BaselinesTest {
    @TempDir
    private Path folder;

    private Workspace workspace;
    private Exercise exercise;
    private Baselines baselines;

    @BeforeEach
    void createWorkspace() throws IOException {
        Files.createDirectory(folder.resolve(".workshop"));
        workspace = Workspace.locate(folder);
        exercise = workspace.catalog().find("3d").orElseThrow();
        baselines = new Baselines(workspace);
    }

    private static Judgement.Passed sending(boolean simulated, double... messages) {
        var samples = new Samples(
                Map.of(Figure.SERVERS.key(), DoubleStream.of(messages).boxed().toList()));
        return new Judgement.Passed(List.of(), samples, simulated, List.of());
    }

    private List<Change> pass(String fingerprint, Judgement.Passed passed) {
        Pass pass = Pass.of(fingerprint, passed);
        List<Change> changes = baselines.changesIn(exercise, pass, true);
        workspace.recordPass(exercise, pass);
        return changes;
    }

    private String row(String fingerprint, double... messages) {
        Judgement.Passed passed = sending(true, messages);
        return FigureTable.of(passed, pass(fingerprint, passed), Optional.empty())
                .get(1)
                .text()
                .replace(Figure.SERVERS.label(), "")
                .strip();
    }

    @Test
    void eachPassIsComparedWithThePreviousVersionEvenInAnotherSession() {
        assertEquals("20.00", row("first", 19, 20, 21));
        workspace.recordFailure(exercise, Optional.of("lost"));
        baselines = new Baselines(workspace);

        assertEquals("10.00  -50 % (-75 to -1.0)", row("second", 9, 10, 11));
        assertEquals("10.00  -50 % (-75 to -1.0)", row("second", 9, 10, 11));
        assertEquals("9.00  -10 %, not certain", row("third", 10, 8, 9));
        assertEquals("9.00  about the same", row("fourth", 10, 8, 9));
    }

    @Test
    void aLargeFallInNoisySeedsIsShownWithTheWayToConfirmIt() {
        pass("first", sending(true, 12.9, 6.9, 5.13));
        Judgement.Passed passed = sending(true, 6.86, 4.75, 4.23);

        List<Line> table = FigureTable.of(passed, pass("second", passed), Optional.empty());

        assertContains(table.get(1).text(), "5.28  -36 %, not certain");
        assertContains(table.getLast().text(), "score runs more seeds");
    }

    @Test
    void passWithoutItsSeedsIsNoBaseline() {
        workspace.recordPass(exercise, new Pass("old", Map.of(Figure.SERVERS.key(), 20.0)));

        assertEquals("10.00", row("new", 9, 10, 11));
    }

    @Test
    void processesAreNotComparedWithTheSimulator() {
        pass("simulated", sending(true, 19, 20, 21));

        assertEquals(List.of(), pass("threads", sending(false, 9, 10, 11)));
    }
}
