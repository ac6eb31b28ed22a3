package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.run.Stage;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import score.Entrant;
import score.Entrants;

class KeptNamesTest {
    private static final Entrants ENTRANTS =
            new Entrants(Path.of(""), List.of(kept("3c", "first"), kept("3d", "first"), kept("3d", "star")));

    private static Entrant kept(String stage, String name) {
        return Entrant.ofUser(name, Stage.find(stage).orElseThrow(), Path.of(stage, name, "N.java"));
    }

    @Test
    void aKeptVersionBecomesItsFileAndOtherWordsStay() {
        assertEquals(List.of("3d/star/N.java", "mine.java"), ENTRANTS.withKeptFiles(List.of("star", "mine.java")));
    }

    @Test
    void aNameThatSeveralExercisesHaveNeedsAStage() {
        assertThrows(UserError.class, () -> ENTRANTS.withKeptFiles(List.of("first")));
        assertEquals(List.of("3d", "3d/first/N.java"), ENTRANTS.withKeptFiles(List.of("3d", "first")));
    }
}
