package testnode;

import static bench.support.ExitCodes.FAIL;
import static bench.support.ExitCodes.PASS;
import static bench.support.ExitCodes.USAGE;
import static bench.support.ExitCodes.VACUOUS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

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
        write("Counter.java", COUNTER);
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
                        "new GenerateOk(next++)",
                        "IdsTest.java' --method areUnique --seed 7",
                        "store/simulation-reports/IdsTest");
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
