package tools.notebook;

import static testing.Texts.assertContains;

import bench.run.Stage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import score.Origin;
import score.Row;
import score.Samples;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/** Uses the course's stored figures for 3d, so it makes no runs. */
class StagePageTest {
    private final Exercise exercise = Catalog.read(Path.of("")).find("3d").orElseThrow();

    private StagePage page() {
        Stage stage = exercise.stage();
        Row reference = new Measurements(Path.of("docs/measured/score"), Assertions::fail)
                .rows(stage)
                .getFirst();
        Row version = reference.with("star", new Origin("src/Stage3d.java", "", false, Samples.NONE));
        return new StagePage(Path.of(""), exercise, reference, List.of(version), List.of());
    }

    @Test
    void hasTheTitleThatWatchShows() {
        assertContains(page().opening(), "= 3d: Efficient broadcast\n");
    }

    @Test
    void versionsWithTheSameNoteShareALine() {
        assertContains(page().measurements(), "\n* star, reference: fails with added faults: crash\n");
    }
}
