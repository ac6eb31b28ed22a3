package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import workshop.sandbox.Sandbox;

/** What a JVM in the sandbox has. The nodes ask for their limits, and do not try to reach them. */
@FullRun
class SandboxLimitsTest {
    @TempDir
    private Path temp;

    /** Prints what it could change. It renames only the test's own folder. */
    static final class Probe {
        public static void main(String[] arguments) throws IOException {
            for (String path : List.of("/", "/etc", "/usr/lib", "/dev", "/dev/shm", "/proc/self/mem", "/tmp", ".")) {
                if (Files.isWritable(Path.of(path))) {
                    long megabytes = Files.getFileStore(Path.of(path)).getTotalSpace() >> 20;
                    System.out.println(path + " takes " + megabytes + " MB");
                }
            }
            Path folder = Path.of(arguments[0]);
            System.out.println("renames "
                    + folder.toFile().renameTo(Path.of(folder + "-moved").toFile()));
            System.out.println("sees the course " + Files.exists(Path.of("README.adoc")));
            System.out.println("has JAVA_HOME " + System.getenv().containsKey("JAVA_HOME"));
        }
    }

    @BeforeEach
    void requireSandbox() {
        Sandboxes.require();
    }

    @Test
    void onlySmallFoldersAreWritable() throws IOException {
        Path folder = Files.createDirectory(temp.resolve("library"));
        Path visible = Files.writeString(folder.resolve("judge.jar"), "");
        var lines = new ArrayList<String>();

        int exitCode = Sandbox.run(Probe.class, List.of(folder.toString()), List.of(visible), lines::add);

        assertEquals(0, exitCode, lines::toString);
        Set<String> expected = Set.of(
                "/tmp takes 256 MB", ". takes 256 MB", "renames false", "sees the course false", "has JAVA_HOME false");
        assertEquals(new TreeSet<>(expected), new TreeSet<>(lines));
    }

    @Test
    void theProcessesOfANodeShareTheWorkersHeap() {
        String node = EchoNodes.THREADED.replace(
                "request.echo()", "\"heap \" + (Runtime.getRuntime().maxMemory() >> 20) * nodes().size() + \" MB\"");

        String summary = judge(node, "--node-count", "5").summary();

        assertContains(summary, "mismatch");
        assertTrue(Long.parseLong(summary.replaceFirst(".*heap (\\d+) MB.*", "$1")) <= 2048, summary);
    }

    @Test
    void jacksonLoadsNoClassByItsName() {
        String read = "node.Json.MAPPER.convertValue(\"java.lang.String\", Class.class);";

        Judgement judgement = judge(EchoNodes.doing(read));

        assertContains(judgement.summary(), "threw java.lang.LinkageError, at Stage1.java");
    }

    private Judgement judge(String node, String... options) {
        try (var judge = new WarmJudge(temp, Isolation.SANDBOX)) {
            return judge.judge(new Submission("1", List.of(options), "Stage1.java", node).handedIn());
        }
    }
}
