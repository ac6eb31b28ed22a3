package cli;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.Target;
import bench.run.Excuse;
import bench.run.Limits;
import bench.run.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sim.fault.Fault;
import site.Course;

class StageTest {
    private static Limits limits(String... more) {
        return Stage.find("3d")
                .orElseThrow()
                .runs()
                .getFirst()
                .with(List.of(more))
                .limits();
    }

    @Test
    void theLimitsAreAskedWhereTheRunIsTheOfficialOne() {
        assertNotEquals(Limits.NONE, limits());
        assertEquals(limits(), limits("--rate", "100"));
        assertEquals(limits(), limits("--node-count", "25", "--latency", "100"));
        assertEquals(Limits.NONE, limits("--rate", "10"));
        assertEquals(Limits.NONE, limits("--rate", "100", "--faults", "loss"));
    }

    @Test
    void aFileNameIsEnoughToFindEveryStage(@TempDir Path folder) throws IOException {
        for (Stage stage : Stage.ALL) {
            for (String form : List.of("%s.java", "%s-mine.java", "Stage%s.java", "Stage%sBug.java")) {
                assertEquals(Optional.of(stage), stageOf(folder.resolve(form.formatted(stage.id()))));
            }
        }
        for (String name : List.of("3.java", "3cx.java", "11.java", "Stage3cx.java", "7.java", "my-3c.java")) {
            assertEquals(Optional.empty(), stageOf(folder.resolve(name)), name);
        }
    }

    private static Optional<Stage> stageOf(Path file) throws IOException {
        return Target.named(Files.createFile(file).toString()).stage();
    }

    @Test
    void theBookHasAChapterForEveryStageInOrder() {
        List<String> chapters = Course.written(Path.of("")).stream()
                .filter(Course.Entry::isSimulated)
                .map(Course.Entry::name)
                .toList();
        assertEquals(Stage.ALL.stream().map(Stage::id).toList(), chapters);
    }

    @ParameterizedTest
    @EnumSource
    void theDocsListTheStagesThatHaveAnExcuse(Excuse excuse) throws IOException {
        String stages = Stage.ALL.stream()
                .filter(stage -> stage.excuse().equals(Optional.of(excuse)))
                .map(Stage::id)
                .collect(joining(", "));
        String faults = excuse.faults().stream()
                .sorted()
                .map(fault -> "`" + fault.word() + "`")
                .collect(joining(", "));
        String row = "|" + stages + " |" + faults + " |" + excuse.reason();
        Path page = Path.of("docs/networks-and-faults.adoc");
        assertTrue(Files.readAllLines(page).contains(row), page + " needs the row " + row);
    }

    @Test
    void aDeclarationDecidesWhichFaultsAStageMustSurvive() {
        Set<Fault> standard = Stage.find("2").orElseThrow().faultsToSurvive();
        assertEquals(12, standard.size(), "the docs promise twelve standard faults");

        Set<Fault> excused = Stage.find("1").orElseThrow().faultsToSurvive();
        assertFalse(excused.contains(Fault.CRASH));
        assertTrue(excused.contains(Fault.LOSS));

        Stage persistence = Stage.find("8c").orElseThrow();
        assertTrue(persistence.faultsToSurvive().containsAll(Set.of(Fault.CRASH, Fault.POWER_LOSS)));
        assertTrue(persistence.isOptional());
    }
}
