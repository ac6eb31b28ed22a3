package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import workshop.exercise.Exercise;

/** A solution that consists of several files reaches the workspace as one. */
class SingleFileTest {
    @Test
    void theSolutionOf8dCompilesOnItsOwnWithNamesOfItsOwn() throws SourceProblem {
        Path file = Path.of("challenges", "8d.java");
        Stage stage = Stage.find("8d").orElseThrow();
        var exercise = new Exercise("8d", "", stage, List.of(), file, file, "", List.of(), Optional.empty(), "", file);

        var source = new NodeSource(Path.of("Stage8d.java"), ExerciseSource.solution(exercise));

        assertEquals(List.of("../shared/node/*.java"), source.directives("SOURCES"));
        assertEquals("Stage8d", source.load().get().getClass().getName());
        for (JavaText.Type type : new JavaText(source.text()).topLevelTypes()) {
            assertTrue(type.name().endsWith("8d"), type.name());
        }
    }
}
