package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static workshop.Workspaces.COURSE;
import static workshop.Workspaces.exercise;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarterVersionsTest {
    @ParameterizedTest
    @CsvSource({"4, Stage4", "5c, Stage5c", "5c, Stage5cCounters", "6c, Stage6c"})
    void anEarlierReleasesStarterIsUntouchedUntilTheLearnerChangesEvenAComment(
            String id, String file, @TempDir Path folder) throws IOException {
        Workspace workspace = Workspaces.withStarters(folder, id);
        assertFalse(workspace.isEdited(exercise(id)));

        String released = TextFiles.read(COURSE.resolve("tests/workshop/earlier/" + file + ".template"));
        assertTrue(workspace.replacedStarter(exercise(id)).isEmpty());
        Workspaces.write(workspace, id, released);
        assertEquals(id.equals("5c"), workspace.replacedStarter(exercise(id)).isPresent());
        assertFalse(workspace.isEdited(exercise(id)));

        Workspaces.write(workspace, id, released.replace("// TODO:", "// TODO: Try a lock?"));
        assertTrue(workspace.isEdited(exercise(id)));
    }
}
