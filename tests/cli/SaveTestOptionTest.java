package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import junit.testnode.TestNodeRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import testing.Matrix;
import workshop.ExerciseSource;
import workshop.Setup;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

@Isolated
class SaveTestOptionTest {
    private static final Path COURSE = Path.of("");
    private static final Catalog CATALOG = Catalog.read(COURSE);

    @TempDir
    private Path folder;

    static List<String> findTheBugExercises() {
        return Matrix.named(
                CATALOG.exercises().stream()
                        .filter(Exercise::isFindTheBug)
                        .map(Exercise::id)
                        .toList(),
                "3c-bug",
                "5b-bug");
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("findTheBugExercises")
    void theStepsFailOnTheStarterAndPassOnTheSolution(String id) throws IOException {
        String source = assertSavedTestTellsStarterFromSolution(id);

        // Faults alone can break a step rule, and then the shrunk run has no client operation.
        boolean needsNoClient = source.contains("broken rule") && source.contains("new Script(List.of())");
        assertContains(source, needsNoClient ? ".faults(FaultSchedule" : ".invoke(");
    }

    @Tag("long")
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({
        "3c, --no-story, --nemesis partition",
        "3c, --search, Schedule.parse(",
    })
    void aRunWithoutStepsIsSavedAsItsSeed(String id, String option, String expected) throws IOException {
        String source = assertSavedTestTellsStarterFromSolution(id, option.split(" "));

        assertTrue(source.contains(expected) && !source.contains(".invoke("), source);
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource({"--stress, .faults(FaultSchedule", "--stress --no-story, .faultPace("})
    void aStressRunIsSavedWithNamedSettings(String options, String expected) throws IOException {
        String source = assertSavedTestTellsStarterFromSolution("3c", options.split(" "));

        assertTrue(source.contains(".stress(") && source.contains(expected), source);
        assertFalse(source.contains("new Stress"), source);
    }

    @Test
    @FullRun
    void anExplainedFloodIsSavedAsItsSeed() throws IOException {
        aRunWithoutStepsIsSavedAsItsSeed("3d", "--seed=1", ".limits(");
    }

    @Test
    @FullRun
    void aMissedLimitIsSavedAsItsSeed() throws IOException {
        aRunWithoutStepsIsSavedAsItsSeed("3e", "--seed=1 --no-story", ".limits(");
    }

    private String assertSavedTestTellsStarterFromSolution(String id, String... options) throws IOException {
        Exercise exercise = CATALOG.find(id).orElseThrow();
        Workspace workspace = Setup.run(COURSE, folder.resolve("my workspace")).workspace();
        Path test = workspace.newTestFile(exercise);
        var arguments =
                new ArrayList<>(List.of("check", workspace.file(exercise).toString(), "--strict"));
        arguments.addAll(exercise.options());
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("--save-test", test.toString()));

        Check.run(arguments.toArray(String[]::new)).failsWith("Saved the failure as a test");

        TestNodeRun.of(test).assertExitsWith(ExitCodes.FAIL, ": " + exercise.anomaly() + ": ", "Report: file:");
        Files.writeString(workspace.file(exercise), ExerciseSource.solution(exercise));
        TestNodeRun.of(test).assertExitsWith(ExitCodes.PASS, "1 passed");
        assertTrue(Files.readString(test).contains("TestProject.file(\"src/"), Files.readString(test));
        return Files.readString(test);
    }

    @Test
    void theWorkspacesExampleTestsTheLearnersNode() throws IOException {
        Workspace workspace = Setup.run(COURSE, folder).workspace();
        Exercise exercise = CATALOG.find("3c").orElseThrow();
        Path test = folder.resolve("test/ExampleTest.java");

        TestNodeRun.of(test).assertExitsWith(ExitCodes.PASS, "5 passed, 0 failed, 1 skipped");
        Files.writeString(test, Files.readString(test).replaceFirst("@Disabled.*", ""));
        TestNodeRun.of(test).assertExitsWith(ExitCodes.FAIL, "fail  ExampleTest.aValueCrossesAHealedPartition");
        Files.writeString(workspace.file(exercise), ExerciseSource.solution(exercise));
        TestNodeRun.of(test).assertExitsWith(ExitCodes.PASS, "10 passed");
    }

    @Test
    void whatTheNodeSaysStaysTextAndAnotherBugIsNoFix() throws IOException {
        Path node = Check.echoNode(folder, "throw new AssertionError(\"*/ \\\\u000a }\\n}\");");
        Path test = folder.resolve("new folder/EchoTest.java");

        Check.shortly(node.toString(), "--save-test", test.toString()).failsWith("Saved the failure as a test");

        TestNodeRun.of(test).assertExitsWith(ExitCodes.FAIL, "node failure", "0 passed, 1 failed");
        assertTrue(Files.readString(test).contains("*/ \\\\u000a }"), Files.readString(test));
        Check.echoNode(folder, "return new EchoOk(\"wrong\");");
        TestNodeRun.of(test).assertExitsWith(ExitCodes.FAIL, "mismatch");
        Check.echoNode(folder, "return new EchoOk(m.echo());");
        TestNodeRun.of(test).assertExitsWith(ExitCodes.PASS, "1 passed");
    }

    @Test
    void writesNothingIfNothingFailed() {
        Path test = folder.resolve("test/EchoTest.java");

        Check.shortly("1", "--save-test", test.toString()).passesWith("no test was saved, because no run failed");
        assertFalse(Files.exists(test.getParent()));
    }

    @Test
    void refusesBeforeAnythingRuns() throws IOException {
        Path mine = Files.writeString(folder.resolve("MyTest.java"), "// mine");
        String free = folder.resolve("NewTest.java").toString();

        Check.run("check", "1", "--save-test", mine.toString()).isRefusedWith("it exists");
        Check.run("check", "1", "--save-test", mine + "/NewTest.java").isRefusedWith("is not a writable folder");
        Check.run("check", "1", "--save-test", folder + "/3c-test.java").isRefusedWith("after a Java class");
        Check.run("check", "1", "--save-test", free, "--processes").isRefusedWith("only in the simulator");
        Check.run("check", "1", "2", "--save-test", free).isRefusedWith("Name one stage or file");
        assertEquals("// mine", Files.readString(mine));
    }
}
