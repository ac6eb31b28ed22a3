package tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.CheckRequest;
import bench.check.Phase;
import bench.check.Plan;
import bench.check.Subject;
import bench.check.Target;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.EditedSolution;
import testing.Matrix;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.dataformat.toml.TomlMapper;
import workshop.Setup;
import workshop.Workspace;

/** Each rule of a task has a node that breaks it, in a TOML file of this folder, and a plain {@code check} catches it. */
class TaskRulesTest {

    private static Workspace workspace;

    @BeforeAll
    static void createWorkspace(@TempDir Path folder) {
        workspace = Setup.run(Path.of(""), folder).workspace();
    }

    record BugsFile(List<Bug> bug) {}

    /**
     * A wrong node. Only {@code stage} and {@code name} are required.
     *
     * @param breaks quotes from the stage's task
     * @param alsoIn other stages with the same workload and checker, whose tasks repeat those quotes
     * @param file an existing node. By default, the node is the stage's solution as a workspace gets it.
     * @param edits pairs of a text that occurs once in that solution or its given code, and its replacement
     * @param anomaly text that the output must contain
     * @param warning whether the check passes, with the anomaly as a warning
     * @param vacuous whether the verdict is vacuous
     * @param seed the official or stress run of the plain check that catches the node. The test then makes no other.
     */
    record Bug(
            String stage,
            String name,
            List<String> breaks,
            List<String> alsoIn,
            String file,
            List<List<String>> edits,
            String anomaly,
            boolean warning,
            boolean vacuous,
            Long seed) {
        Bug {
            breaks = Objects.requireNonNullElse(breaks, List.of());
            alsoIn = Objects.requireNonNullElse(alsoIn, List.of());
            edits = Objects.requireNonNullElse(edits, List.of());
            anomaly = Objects.requireNonNullElse(anomaly, "");
        }

        EditedSolution editedSolution() {
            EditedSolution solution = EditedSolution.of(stage);
            for (List<String> edit : edits) {
                solution = solution.replacing(edit.getFirst(), edit.getLast());
            }
            return solution;
        }

        @Override
        public String toString() {
            return stage + " " + name;
        }
    }

    static List<Bug> bugs() throws IOException {
        TomlMapper toml = TomlMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
        try (Stream<Path> files = Files.list(Path.of("tests", "tasks"))) {
            return files.filter(file -> file.toString().endsWith(".toml"))
                    .sorted()
                    .flatMap(file -> toml.readValue(file, BugsFile.class).bug().stream())
                    .toList();
        }
    }

    /** Returns the task section of a chapter, on one line. */
    private static String task(String stage) throws IOException {
        String chapter = Files.readString(Path.of("challenges", stage + ".adoc"));
        return chapter.substring(chapter.indexOf("== The task"), chapter.indexOf("// end::task[]"))
                .replaceAll("\\s+", " ");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void quotesItsTaskAndHasANode(Bug bug) throws IOException {
        String[] quotes = bug.breaks().toArray(String[]::new);
        assertContains(task(bug.stage()), quotes);
        for (String stage : bug.alsoIn()) {
            assertContains(task(stage), quotes);
        }
        if (bug.file() == null) {
            bug.editedSolution();
        } else {
            Target.named(bug.file()).stage().ifPresent(stage -> assertEquals(bug.stage(), stage.id()));
            assertTrue(bug.edits().isEmpty(), "edits apply only to the solution");
        }
    }

    static Stream<Bug> bugsWithASeed() throws IOException {
        return bugs().stream().filter(bug -> bug.seed() != null);
    }

    /** Otherwise the seed would catch a node that a learner's check lets pass. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsWithASeed")
    void aPlainCheckMakesTheRunOfItsSeed(Bug bug) throws SourceProblem {
        // A plan depends on the stage, and not on the node's code.
        NodeSource anyNode = NodeSource.read(Path.of("challenges", "1.java"));
        var target = new Target("Mine.java", anyNode.file(), Stage.find(bug.stage()));

        Plan plan = Plan.of(CheckRequest.of(Subject.simulated(target, anyNode), List.of()));

        List<Long> seeds = plan.batches().stream()
                .filter(batch -> batch.phase() == Phase.OFFICIAL_RUNS || batch.phase() == Phase.STRESS_RUNS)
                .flatMap(batch -> batch.seeds().stream())
                .toList();
        assertTrue(seeds.contains(bug.seed()), () -> "seed " + bug.seed() + " is not among " + seeds);
    }

    /** The gate has a bug of each stage, and one for each anomaly. */
    static List<Bug> bugsToCatch() throws IOException {
        return Matrix.covering(bugs(), bug -> List.of(bug.stage(), bug.anomaly()));
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsToCatch")
    void aPlainCheckCatches(Bug bug) throws IOException {
        Path file = bug.file() == null ? bug.editedSolution().writeTo(workspace.folder()) : Path.of(bug.file());
        assertCaught(bug, file, bug.seed() == null ? List.of() : List.of("--seed=" + bug.seed()));
    }

    /** The stages from 8e on take longer to check, and their bugs are not about timing. */
    static List<Bug> raftBugs() throws IOException {
        List<Bug> edited = bugs().stream()
                .filter(bug -> bug.stage().matches("8[a-d]") && bug.file() == null)
                .toList();
        return Matrix.named(edited, "8a voting: votes twice");
    }

    /** A bug's seed is for the solution's own timeout, so this makes all runs. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("raftBugs")
    void aPlainCheckCatchesWithAnElectionTimeoutOfOneSecond(Bug bug) throws IOException {
        Path file = bug.editedSolution().withElectionTimeout(1000).writeTo(workspace.folder());
        Check.line("check --no-story", file).exitsWith(ExitCodes.FAIL, "replay: ");
    }

    private static void assertCaught(Bug bug, Path file, List<String> options) {
        var arguments = new ArrayList<>(List.of("check", "--no-story"));
        if (Target.named(file.toString()).stage().isEmpty()) {
            arguments.add(bug.stage());
        }
        arguments.addAll(options);

        Check check = Check.run(arguments, file.toString());

        if (bug.warning()) {
            check.exitsWith(ExitCodes.PASS, "warning: " + bug.anomaly());
        } else if (bug.vacuous()) {
            check.exitsWith(ExitCodes.VACUOUS, bug.anomaly());
        } else {
            // Only a run that failed has a replay command, so a node that does not compile is not taken for caught.
            check.exitsWith(ExitCodes.FAIL, "replay: ", bug.anomaly());
            System.out.println(
                    bug + ": " + check.linesWith("replay: ").getFirst().replaceFirst(".*\\.java\\S* ", ""));
        }
    }
}
