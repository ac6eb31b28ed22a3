package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import workshop.exercise.Exercise;

class SnapshotTest {
    private static final Exercise ECHO = Workspaces.exercise("1");

    @TempDir
    private Path folder;

    private Workspace workspace;

    @BeforeEach
    void createWorkspace() throws IOException {
        workspace = Workspaces.withStarters(folder, "1");
    }

    private KeptVersion keep(String name) {
        return Snapshot.of(workspace, ECHO).keep(name);
    }

    private void write(String path, String text) throws IOException {
        TextFiles.write(folder.resolve(path), text);
    }

    @Test
    void versionHasItsOwnHelpersAndFindsTheKernelAndTheLauncher() throws IOException, SourceProblem {
        String header = "//SOURCES util/A.java ../util/A.java\n//SOURCES ../given/B.java\n//MAIN";
        Workspaces.write(workspace, "1", Workspaces.read(workspace, "1").replace("//MAIN", header));
        write("src/util/A.java", "// inner\r\n//SOURCES ../../shared/kv/*.java\r\n");
        write("util/A.java", "// outer\n");
        write("given/B.java", "// given\n//SOURCES ../src/C.java https://example.org/shared/kv/package-info.java\n");
        write("src/C.java", "// base\n");

        NodeSource kept = NodeSource.read(keep("with-cache").file());
        write("src/C.java", "// edited later\n");

        assertEquals(folder.resolve("versions/1/with-cache/Stage1.java"), kept.file());
        assertTrue(kept.text().contains("\"$0\")/../../../jbang\""), kept::text);
        assertEquals("../../../shared/node/*.java", kept.directives("SOURCES").getFirst());
        assertEquals(
                List.of(
                        "// inner\r\n//SOURCES ../../../../shared/kv/*.java\r\n",
                        "// outer\n",
                        "// given\n//SOURCES ../C.java https://example.org/shared/kv/package-info.java\n",
                        "// base\n"),
                kept.companions().stream().map(NodeSource::text).toList());
        assertTrue(kept.hasGivenCode());
    }

    @Test
    void recognisesKeptCodeUntilAHelperChanges() throws IOException {
        Workspaces.write(workspace, "1", "//SOURCES A.java\n" + Workspaces.read(workspace, "1"));
        write("src/A.java", "// first\n");
        KeptVersion kept = keep("first");

        assertEquals(Optional.of(kept), Snapshot.of(workspace, ECHO).keptAs());
        write("src/A.java", "// second\n");
        assertEquals(Optional.empty(), Snapshot.of(workspace, ECHO).keptAs());
    }

    @Test
    void versionsAreListedInTheOrderOfKeeping() throws IOException {
        keep("tree");
        keep("größer");
        write("versions/1/by hand/Stage1.java", "");
        write("versions/1/notes.txt", "");

        assertEquals(
                List.of("by hand", "tree", "größer"),
                KeptVersion.allOf(workspace, ECHO).stream()
                        .map(KeptVersion::name)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "FIRST", "", "..", "../up", "a/b", "a b", "a,b", "-x", "<b>", ".hidden"})
    void takenOrUnusableNameChangesNothing(String name) throws IOException {
        keep("first");
        Map<Path, String> before = Workspaces.snapshot(folder);

        assertThrows(UserError.class, () -> keep(name));
        assertEquals(before, Workspaces.snapshot(folder));
    }

    @Test
    void missingHelperIsNamedAndNothingIsKept() throws IOException {
        Workspaces.write(workspace, "1", "//SOURCES Gone.java\n");

        UserError error = assertThrows(UserError.class, () -> keep("first"));

        assertTrue(error.getMessage().contains("Gone.java"), error::getMessage);
        assertFalse(Files.exists(folder.resolve("versions")));
    }
}
