package junit.testnode;

import static bench.support.ExitCodes.FAIL;
import static bench.support.ExitCodes.PASS;
import static bench.support.ExitCodes.USAGE;
import static bench.support.ExitCodes.VACUOUS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import testing.CommandResult;

@Tag("long")
@Isolated
class TestNodeTest {
    private static final String COUNTER = """
        class Counter extends node.Node {
            record Generate() implements node.Request<GenerateOk> {}

            record GenerateOk(long id) {}

            long next;

            Counter() {
                on(Generate.class, request -> new GenerateOk(next++));
            }
        }
        """;

    @TempDir
    private Path temporary;

    private Path write(String name, String text) throws IOException {
        Path file = temporary.resolve("my café").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void compilesOnlyWhatTheTestUsesAndEnablesAssertions() throws IOException {
        write("pom.xml", "");
        write("src/Counter.java", "\uFEFF" + COUNTER.replace("\n", "\r\n"));
        write("src/Unfinished.java", "class Unfinished {");
        write("elsewhere/3-helper.java", "public class Helper { static final int ZERO = 0; }");
        Path test = write("test/CounterTest.java", """
            //SOURCES ../elsewhere/3-helper.java
            import org.junit.jupiter.api.Test;

            class CounterTest { // Unfinished is only mentioned.
                @Test
                void startsAtZero() {
                    assert new Counter().next == Helper.ZERO;
                }

                @Test
                void startsAtOne() {
                    assert new Counter().next == 1 : "Unfinished";
                }
            }
            """);

        TestNodeRun.of(test)
                .assertExitsWith(
                        FAIL,
                        "pass  CounterTest.startsAtZero",
                        "fail  CounterTest.startsAtOne",
                        "(CounterTest.java:12)",
                        "1 passed, 1 failed");
        TestNodeRun.of(test, "--method", "startsAtZero").assertExitsWith(PASS, "1 passed, 0 failed");
        TestNodeRun.of(test, "--method", "other").assertExitsWith(VACUOUS, "no test method named other");
    }

    @Test
    void aFailedCheckQuotesTheNodeAndNamesTheCommandThatReplaysIt() throws IOException {
        write("Counter.java", COUNTER.replace("new GenerateOk(next++)", "{ assert next++ > 0; return null; }"));
        Path test = write("IdsTest.java", """
            class IdsTest {
                @org.junit.jupiter.api.Test
                void areUnique() {
                    junit.WorkloadCheck.of(Counter.class, bench.workload.Workloads.named("unique-ids"))
                            .options("--node-count 2 --time-limit 1")
                            .assertPasses();
                }
            }
            """);

        TestNodeRun.of(test, "--seed", "7")
                .assertExitsWith(
                        FAIL,
                        "{ assert next++ > 0;",
                        "IdsTest.java' --method areUnique --seed 7",
                        "store/simulation-reports/IdsTest");
    }

    @Test
    void eachInvocationHasItsOwnReport() throws IOException {
        write("Counter.java", COUNTER);
        String source = """
            import java.util.stream.Stream;
            import org.junit.jupiter.api.*;

            class IdsTest {
                static void check() {
                    junit.WorkloadCheck.of(Counter.class, bench.workload.Workloads.named("unique-ids"))
                            .options("--node-count 2 --time-limit 1").scenario(1).assertPasses();
                }

                @org.junit.jupiter.params.ParameterizedTest
                @org.junit.jupiter.params.provider.ValueSource(ints = {1, 2})
                void fails(int ignored) { check(); }

                @RepeatedTest(2)
                void fails() { check(); }

                @TestFactory
                Stream<DynamicTest> dynamic() {
                    return Stream.of("a", "b").map(name -> DynamicTest.dynamicTest(name, () -> check()));
                }

                @junit.SimulationTest(seeds = 2)
                void fails(sim.Simulator simulator) {
                    simulator.cluster(1, Counter::new);
                    Assertions.fail();
                }

                @Nested
                class Inner {
                    @Test
                    void fails() { check(); }
                }
            }
            """;
        Path test = write("IdsTest.java", source);

        CommandResult run = TestNodeRun.of(test);

        run.assertExitsWith(FAIL, "fail  IdsTest.fails(int), [2]", "fail  IdsTest.dynamic, b", "0 passed, 8 failed\n");
        long links = run.output()
                .lines()
                .filter(line -> line.contains("Report: "))
                .distinct()
                .count();
        assertEquals(8, links, run.output());
        try (Stream<Path> reports = Files.list(test.resolveSibling("store/simulation-reports"))) {
            assertEquals(8, reports.count());
        }
    }

    @Test
    void methodsThatOverlapHaveTheirOwnCounts() throws IOException {
        Path test = write("CountsTest.java", """
            import java.util.concurrent.CountDownLatch;
            import org.junit.jupiter.api.*;

            @Timeout(120)
            class CountsTest {
                static final CountDownLatch ONCE_BEGAN = new CountDownLatch(1);
                static final CountDownLatch THIRD_RUN_BEGAN = new CountDownLatch(3);

                @Test
                void once() throws InterruptedException {
                    ONCE_BEGAN.countDown();
                    THIRD_RUN_BEGAN.await();
                }

                @RepeatedTest(3)
                void thrice() throws InterruptedException {
                    ONCE_BEGAN.await();
                    THIRD_RUN_BEGAN.countDown();
                }

                @junit.SimulationTest(seeds = 2)
                void skipsOne(sim.Simulator simulator) {
                    Assumptions.assumeTrue(simulator.seed() == 1);
                }

                @Test
                void fails() {
                    Assertions.fail();
                }
            }
            """);
        String prefix = "junit.jupiter.execution.parallel.";
        Map<String, String> parallel = Map.of(
                prefix + "enabled", "true",
                prefix + "mode.default", "concurrent",
                prefix + "config.executor-service", "worker_thread_pool",
                prefix + "config.strategy", "fixed",
                prefix + "config.fixed.parallelism", "6");

        TestNodeRun.of(parallel, test)
                .assertExitsWith(
                        FAIL,
                        "pass  CountsTest.once\n",
                        "pass  CountsTest.thrice, 3 runs\n",
                        "pass  CountsTest.skipsOne\n",
                        "5 passed, 1 failed, 1 skipped");
    }

    @Test
    void aStressTestThatAnEarlierReleaseSavedStillRuns() throws IOException {
        write("Counter.java", COUNTER);
        Path test = write("OldTest.java", """
            import static java.time.Duration.ofSeconds;

            import bench.regression.TestProject;
            import bench.run.Stress;

            class OldTest {
                @org.junit.jupiter.api.Test
                void hasNoAnomaly() {
                    junit.WorkloadCheck.of(TestProject.file("Counter.java"), bench.workload.Workloads.named("unique-ids"))
                            .options("--node-count 1 --time-limit 1")
                            .adjust(trial -> trial.with(new Stress(1L, ofSeconds(1), ofSeconds(1), false)))
                            .scenario(1)
                            .assertFixed("duplicate");
                }
            }
            """);

        TestNodeRun.of(test).assertExitsWith(PASS, "1 passed");
    }

    @Test
    void aTestOutsideAnyProjectFindsItsNodeFromTheWorkingDirectory() throws IOException {
        Path test = write("PlayedTest.java", """
            class PlayedTest {
                @org.junit.jupiter.api.Test
                void findsTheNode() {
                    assert java.nio.file.Files.exists(bench.regression.TestProject.file("challenges/3c.java"));
                }
            }
            """);

        TestNodeRun.of(test).assertExitsWith(PASS, "1 passed");
    }

    @Test
    void badInputGetsOneMessage() throws IOException {
        Path broken = write("BrokenTest.java", "class BrokenTest {\n    int x = y;\n}\n");
        Path node = write("Counter.java", COUNTER);

        TestNodeRun.of(broken).assertExitsWith(FAIL, "BrokenTest.java:2: cannot find symbol");
        TestNodeRun.of(node).assertExitsWith(VACUOUS, "has no method marked @Test");
        TestNodeRun.of(temporary.resolve("Missing.java")).assertExitsWith(USAGE, "there is no file");
        TestNodeRun.of(temporary).assertExitsWith(USAGE, "is not a .java file");
        TestNodeRun.of(node, "--seeds", "0").assertExitsWith(USAGE, "--seeds is 0");
    }
}
