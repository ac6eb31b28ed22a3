package junit;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.explain.Explanation;
import bench.run.Limits;
import bench.run.Stress;
import bench.run.StressStyle;
import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.workload.Workloads;
import cli.Check;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadCheckTest {
    private static final String SMALL = "--node-count 2 --rate 20 --time-limit 1";

    private static final String COUNTER = """
        package ids;

        public class Counter extends node.Node {
            record Generate() implements node.Request<GenerateOk> {}

            record GenerateOk(long id) {}

            long next;

            Counter() {
                on(Generate.class, request -> new GenerateOk(next++));
            }
        }
        """;

    /** Only an explanation that finds the deciding step quotes code. */
    private static final String ASSERTING_COUNTER =
            COUNTER.replace("new GenerateOk(next++)", "{ assert next++ > 0; return new GenerateOk(next); }");

    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}

    /** Correct, and deterministic only because the judge replaces its clock and its randomness. */
    static final class RandomIds extends Node {
        RandomIds() {
            on(Generate.class, _ -> new GenerateOk(System.nanoTime() + "-" + Math.random()));
        }
    }

    /** Would pass if the nodes shared the static field, which as processes they do not. */
    static final class StaticCounter extends Node {
        private static long next;

        StaticCounter() {
            on(Generate.class, _ -> new GenerateOk("id" + next++));
        }
    }

    static final class ThrowsNowAndThen extends Node {
        ThrowsNowAndThen() {
            on(Generate.class, _ -> new GenerateOk("id" + random().nextLong() / random().nextInt(3)));
        }
    }

    static final class LogsAnException extends Node {
        LogsAnException() {
            on(Generate.class, _ -> {
                log("java.io.IOException: handled\n\tat Store.load(Store.java:7)");
                return new GenerateOk("id" + random().nextLong());
            });
        }
    }

    static final class NeedsAnArgument extends Node {
        NeedsAnArgument(int argument) {}
    }

    @TempDir
    Path folder;

    private final Map<String, String> properties = new HashMap<>();

    @Test
    void theJudgeReplacesTheClockAndRandomnessOfAClass() {
        run(uniqueIds(RandomIds.class).seeds(2));
    }

    @Test
    void onlyAnExceptionThatEscapesFailsTheTest() {
        run(uniqueIds(LogsAnException.class).seeds(1));

        var failure = assertThrows(
                WorkloadFailure.class,
                () -> run(uniqueIds(ThrowsNowAndThen.class).seeds(1)));

        assertContains(failure.getMessage(), "ArithmeticException", "WorkloadCheckTest.java:");
    }

    @Test
    void eachNodeCanHaveItsOwnClass() {
        WorkloadCheck oneCounter =
                uniqueIds(RandomIds.class).node("n0", StaticCounter.class).seeds(1);
        run(oneCounter);
        var failure = assertThrows(WorkloadFailure.class, () -> run(oneCounter.node("n1", StaticCounter.class)));
        assertContains(failure.getMessage(), "came from `\"id\" + next");
        assertThrows(IllegalArgumentException.class, () -> run(oneCounter.node("n2", StaticCounter.class)));
    }

    @Test
    void aFailureIsShrunkExplainedAndReported() throws IOException {
        WorkloadFailure failure = assertThrows(WorkloadFailure.class, () -> run(uniqueIds(StaticCounter.class)));

        assertEquals(1, failure.seed());
        assertEquals(
                List.of("2 generates"),
                failure.explanation().orElseThrow().shrunk().operations());
        String message = failure.getMessage();
        assertContains(message, "came from `\"id\" + next");
        assertTrue(message.contains("-Dtest='WorkloadCheckTest#aFailureIsShrunkExplainedAndReported' -Dsim.seed=1"));
        assertTrue(message.endsWith("Report: " + failure.report().orElseThrow().toUri()), message);
        assertTrue(Files.readString(failure.report().orElseThrow()).contains("class StaticCounter"));
        assertEquals(0, StaticCounter.next);
    }

    @Test
    @Tag("long")
    void aClassIsExplainedWithoutItsSourceAndQuotedWithIt() throws Exception {
        Path classes = compileCounter();
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            Class<? extends Node> counter = loader.loadClass("ids.Counter").asSubclass(Node.class);
            properties.put(Settings.SEED, "7");

            WorkloadFailure failure = assertThrows(WorkloadFailure.class, () -> run(uniqueIds(counter)));
            assertEquals(7, failure.seed());
            assertEquals(1, failure.explanation().orElseThrow().shrunk().nodes());
            assertFalse(failure.getMessage().contains(" |"), failure.getMessage());

            Path sources = Files.createDirectories(folder.resolve("my project/src/main/java/ids"));
            Files.writeString(sources.resolve("Counter.java"), ASSERTING_COUNTER);
            Explanation quoting = assertThrows(WorkloadFailure.class, () -> run(uniqueIds(counter)))
                    .explanation()
                    .orElseThrow();
            assertTrue(quoting.quotes().getFirst().text().contains("next++"), quoting::toString);
        }
    }

    @Test
    @Tag("long")
    void aFileIsJudgedAndAReportThatCannotBeWrittenDoesNotHideItsFailure() throws IOException {
        Path file = Files.writeString(folder.resolve("Counter.java"), COUNTER);
        properties.put(Settings.REPORTS, file.toString());
        WorkloadCheck check =
                WorkloadCheck.of(file, Workloads.named("unique-ids")).options(SMALL);

        WorkloadFailure failure = assertThrows(WorkloadFailure.class, () -> run(check.seed(3)));

        assertEquals(3, failure.seed());
        assertTrue(failure.report().isEmpty());
        assertTrue(failure.getMessage().contains("No report: "), failure.getMessage());
        assertEquals(COUNTER, Files.readString(file));
    }

    @Test
    void aLockHeldAcrossAnAwaitIsExplainedOnceAtItsKeyword() throws IOException {
        Path file = Files.writeString(folder.resolve("Locked.java"), """
            class Locked extends node.Node {
                record Generate() implements node.Request<GenerateOk> {}
                record GenerateOk(long id) {}
                Locked() { on(Generate.class, request -> generate()); }
                synchronized GenerateOk generate() {
                    // Only one synchronized task at a time.
                    sleep(java.time.Duration.ofSeconds(1));
                    return new GenerateOk(random().nextLong());
                }
            }
            """);
        WorkloadCheck check =
                WorkloadCheck.of(file, Workloads.named("unique-ids")).options(SMALL + " --concurrency 2n");

        String message = assertThrows(WorkloadFailure.class, () -> run(check))
                .getMessage()
                .replaceAll("\\s+", " ");

        assertEquals(2, message.split("holds a lock").length, message);
        assertTrue(message.contains("took the lock at Locked.java:5 and awaits at Locked.java:7"), message);
        assertTrue(message.contains("blocks the whole node. 5 | synchronized"), message);
    }

    @Test
    void stressSettingsBuildTheSameTrialAsTheStressRecord() {
        var settings = new ArrayList<Stress>();
        uniqueIds(RandomIds.class)
                .stress(3, StressStyle.FAILOVER)
                .requireRecovery()
                .faultPace(ofMillis(27))
                .faultsEndAt(ofMillis(500))
                .adjust(trial -> {
                    settings.add(trial.stress().orElseThrow());
                    return trial;
                });

        assertEquals(List.of(new Stress(3, ofMillis(27), ofMillis(500), true, StressStyle.FAILOVER)), settings);
        assertThrows(IllegalStateException.class, uniqueIds(RandomIds.class)::requireRecovery);
    }

    @ParameterizedTest
    @CsvSource({
        "3c, ''",
        "3c, --stress",
        "'', --node-count 2 --time-limit 5 --nemesis partition",
        "'', --stress --node-count=3 --faults loss"
    })
    void theVerdictAndTheShrunkRunAreThoseOfCheck(String stage, String options) throws IOException {
        Path file = Files.copy(Path.of("challenges/exercises/3c-broadcast.java"), folder.resolve("Mine.java"));
        WorkloadCheck plain = WorkloadCheck.of(file, Workloads.named("broadcast"));
        WorkloadCheck check = (stage.isEmpty() ? plain : plain.stage(stage)).options(options);
        WorkloadFailure failure = assertThrows(WorkloadFailure.class, () -> run(check));

        String line = "check " + (stage.isEmpty() ? "-w broadcast" : stage) + " " + options;
        var words = new ArrayList<>(List.of(line.split(" ")));
        words.add(file.toString());
        Check command = Check.run(words.toArray(String[]::new));

        assertEquals(ExitCodes.FAIL, command.exit());
        String expected = failure.getMessage().split("Replay: ")[0];
        assertTrue(expected.contains("Seen: ") && command.out().contains(expected), () -> expected + command.out());
    }

    @Test
    @Tag("long")
    void limitsKeepTheRunsOfAStageAndOutlastOptions() {
        WorkloadCheck raft =
                WorkloadCheck.of(Path.of("challenges/variants/8c-forgets-vote.java"), Workloads.named("lin-kv"));
        assertThrows(
                WorkloadFailure.class,
                () -> run(
                        raft.stage("8c").limits(new Limits(1000.0, null, null)).seed(3)));

        WorkloadCheck flood = WorkloadCheck.of(Path.of("challenges/3b.java"), Workloads.named("broadcast"));
        WorkloadCheck limited =
                flood.stage("3b").limits(new Limits(0.01, null, null)).options("--time-limit 3");
        String message =
                assertThrows(WorkloadFailure.class, () -> run(limited.seeds(1))).getMessage();
        assertTrue(message.contains("too many messages"), message);
    }

    @Test
    void vacuousRunsDoNotPass() {
        WorkloadCheck idle =
                uniqueIds(RandomIds.class).options("--rate 0 --time-limit 1").seeds(2);
        String message = assertThrows(AssertionError.class, () -> run(idle)).getMessage();
        assertTrue(message.contains("every run was vacuous"), message);
    }

    @Test
    void mistakesAreNamed() {
        WorkloadCheck check = uniqueIds(RandomIds.class);
        assertMistake("--nodes", () -> check.options("--nodes 3"));
        assertMistake("no simulated stage", () -> check.stage("7"));
        assertMistake("needs the workload broadcast", () -> check.stage("3c"));
        assertMistake("remove --workload", () -> check.options("-w echo"));
        assertMistake("the number of seeds is 0", () -> run(check.seeds(0)));
        assertMistake("there is no file", () -> WorkloadCheck.of(folder.resolve("A.java"), Workloads.named("echo")));
        String message = assertThrows(AssertionError.class, () -> run(uniqueIds(NeedsAnArgument.class)))
                .getMessage();
        assertTrue(message.endsWith("needs a constructor without parameters"), message);
        properties.put(Settings.SEED, "seven");
        assertMistake("-Dsim.seed is \"seven\"", () -> run(check));
    }

    private static void assertMistake(String expected, Runnable mistake) {
        String message =
                assertThrows(IllegalArgumentException.class, mistake::run).getMessage();
        assertTrue(message.contains(expected), message);
    }

    private static WorkloadCheck uniqueIds(Class<? extends Node> node) {
        return WorkloadCheck.of(node, Workloads.named("unique-ids")).options(SMALL);
    }

    private void run(WorkloadCheck check) {
        properties.putIfAbsent(Settings.REPORTS, folder.resolve("reports").toString());
        check.assertPasses(TestId.ofCaller(), new Settings(properties::get));
    }

    /** Leaves the class files where Maven would. */
    private Path compileCounter() throws IOException, SourceProblem {
        Path classes = folder.resolve("my project/target/classes");
        Files.createDirectories(classes.resolve("ids"));
        for (var type : Compilation.of(new NodeSource(Path.of("Counter.java"), ASSERTING_COUNTER))
                .entrySet()) {
            Files.write(classes.resolve(type.getKey().replace('.', '/') + ".class"), type.getValue());
        }
        return classes;
    }
}
