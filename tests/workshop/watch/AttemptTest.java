package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.source.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import workshop.Pass;
import workshop.Status;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;

class AttemptTest {
    @Test
    void anUndecidedCheckKeepsThePassOfTheSameCode(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve(Workspace.STATE_FOLDER));
        Files.createDirectory(folder.resolve("src"));
        Workspace workspace = Workspace.locate(folder);
        Exercise exercise = workspace.catalog().find("1").orElseThrow();
        Files.writeString(workspace.file(exercise), "my work");
        workspace.recordPass(exercise, new Pass(Fingerprint.of(workspace.read(exercise)), Map.of()));

        new Attempt(exercise, false).conclude(new Judgement.Inconclusive("the machine was busy", List.of()), workspace);

        assertEquals(Status.PASSED, workspace.status(exercise));
    }
}
