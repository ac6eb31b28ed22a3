package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static testing.Texts.assertContains;

import bench.check.Target;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeNamesTest {
    private static final NodeNames NAMES =
            new NodeNames(() -> List.of(kept("3c", "first"), kept("3d", "first"), kept("3d", "star")), Optional::empty);

    private static Target kept(String stage, String name) {
        return new Target(name, Path.of(stage, name, "N.java"), Stage.find(stage));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3b 3c                          | 3b.java as 3b, 3c.java as 3c
        3c challenges/3b.java          | 3b.java as 3c
        3c challenges/3a.java 3b-grid  | 3a.java as 3c, 3b-grid.java as 3c
        challenges/3b.java 3c          | 3b.java as 3b, 3c.java as 3c
        3d 3d-tree4                    | 3d.java as 3d, 3d-tree4.java as 3d
        3c-solution challenges/3b.java | 3c.java as 3c, 3b.java as 3b
        1-one-field                    | 1-one-field.java as 1
        star                           | N.java as 3d
        3e star                        | N.java as 3e
        first star                     | N.java as 3d, N.java as 3d
        """)
    void wordsNameNodesAndTheirStages(String words, String nodes) {
        assertEquals(
                nodes,
                NAMES.targets(List.of(words.split(" "))).stream()
                        .map(target -> target.file().getFileName() + " as "
                                + target.stage().orElseThrow().id())
                        .collect(Collectors.joining(", ")));
    }

    @Test
    void aNameThatSeveralExercisesHaveNeedsAStage() {
        assertThrows(UserError.class, () -> NAMES.targets(List.of("first")));
        assertEquals(List.of(kept("3d", "first")), NAMES.targets(List.of("3d", "first")));
    }

    @Test
    void aNumberWithSeveralStagesCannotNameTheStageOfAFile() {
        Check.line("check 3 challenges/3b.java").isRefusedWith("name one of 3a, 3b");
    }

    @Test
    void checkJudgesAFileAsTheStageBeforeIt() {
        Check check = Check.line("check 3c challenges/exercises/3c-broadcast.java 3b-grid --seed 1 --no-story");

        assertEquals(List.of(), check.failsWith("lost (", "\n3b-grid ").linesWith("3c  "));
    }

    @Test
    void scoreComparesStagesThatShareTheirTask() throws SourceProblem {
        var entrants = new Entrants(NAMES);

        assertEquals(
                List.of("5b in 5c", "5c in 5c"),
                entrants.compared(List.of("5b", "5c"), List.of()).stream()
                        .map(entrant ->
                                entrant.name() + " in " + entrant.stage().id())
                        .toList());
        assertThrows(UserError.class, () -> entrants.compared(List.of("3d", "3e"), List.of()));
    }

    @ParameterizedTest
    @CsvSource({"src/Stage3d.java", "workshop/src/Stage3d.java"})
    void aPathFromAnotherFolderLeadsToTheWorkspacesFile(String word, @TempDir Path workspace) throws IOException {
        Path file =
                Files.createFile(Files.createDirectory(workspace.resolve("src")).resolve("Stage3d.java"));
        var names = new NodeNames(List::of, () -> Optional.of(workspace));
        assumeTrue(Files.notExists(Path.of(word)), "this clone has a workspace of its own");

        UserError error = assertThrows(UserError.class, () -> names.list(List.of(word)));

        assertContains(error.getMessage(), "Did you mean " + file);
    }
}
