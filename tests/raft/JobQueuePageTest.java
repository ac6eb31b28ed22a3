package raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import junit.testnode.TestNodeRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.CommandResult;
import testing.Matrix;
import workshop.Setup;

/** Runs the test of docs/replicated-service.adoc in a workspace, as it stands and with typical mistakes. */
@Tag("long")
@Isolated
class JobQueuePageTest {
    private static final Path EXAMPLE = Path.of("tests/raft/nodes/jobs");
    private static final String DIFFERS = "after the same requests";
    private static final Pattern SHOWN_FAILURE =
            Pattern.compile("^\\[source\\.failure,console]\n----\n(.*?)^----$", Pattern.MULTILINE | Pattern.DOTALL);

    /** @param listing which of the page's failures shows it, from 1, or 0 for none */
    record Mistake(String name, String right, String wrong, String message, int listing) {
        @Override
        public String toString() {
            return name;
        }
    }

    @TempDir
    private Path workspace;

    static List<Mistake> mistakes() {
        return Matrix.named(
                List.of(
                        new Mistake("wall clock", "request.text(), now()", "request.text(), Instant.now()", DIFFERS, 2),
                        new Mistake("forgotten field", "lastId = saved.lastId();", "", "`lastId` keeps", 0),
                        new Mistake(
                                "randomness",
                                "lastId++;",
                                "lastId += new java.util.Random().nextInt(1, 9);",
                                DIFFERS,
                                0),
                        new Mistake("old state", "jobs.clear();", "", "`jobs` keeps", 1),
                        new Mistake("no lease", "now().plus(TIME_TO_FINISH)", "now()", "0 passed", 0),
                        new Mistake("identity hashes", "= jobs.values()", "= byIdentity(jobs.values())", DIFFERS, 0)),
                "wall clock",
                "old state");
    }

    private CommandResult test(String service, String... options) throws IOException {
        Setup.run(Path.of(""), workspace);
        Files.writeString(workspace.resolve("given/SnapshotNode.java"), "A service does not use the given code.");
        String header = "//SOURCES ../shared/raft/ServiceNode.java";
        Files.writeString(workspace.resolve("src/JobQueue.java"), service.replace("package jobs;", header));
        String test = Files.readString(EXAMPLE.resolve("JobQueueTest.java")).replace("package jobs;", "");
        return TestNodeRun.of(Files.writeString(workspace.resolve("test/JobQueueTest.java"), test), options);
    }

    @Test
    void theQueuePassesWhateverTheGivenCodeIs() throws IOException {
        int seeds = Matrix.isFullRun() ? 5 : 1;
        test(Files.readString(EXAMPLE.resolve("JobQueue.java")), "--seeds", Integer.toString(seeds))
                .assertSucceedsWith((1 + seeds) + " passed, 0 failed");
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void theTestCatches(Mistake mistake) throws IOException {
        String right = Files.readString(EXAMPLE.resolve("JobQueue.java"));
        String wrong = right.replace(mistake.right(), mistake.wrong());
        assertNotEquals(right, wrong);
        String helper = """
            private static java.util.Set<Job> byIdentity(java.util.Collection<Job> all) {
                var set = java.util.Collections.<Job>newSetFromMap(new java.util.IdentityHashMap<>());
                set.addAll(all);
                return set;
            }
            """;

        CommandResult result = test(wrong.replace("private long lastId;", "private long lastId;" + helper));

        assertEquals(ExitCodes.FAIL, result.exit(), result.output());
        assertTrue(result.output().contains(mistake.message()), result.output());
        if (mistake.listing() > 0) {
            assertPageShows(mistake.listing(), result.output());
        }
    }

    private static void assertPageShows(int listing, String output) throws IOException {
        String page = Files.readString(Path.of("docs/replicated-service.adoc"));
        String shown =
                SHOWN_FAILURE.matcher(page).results().toList().get(listing - 1).group(1);
        for (String part : shown.split("\\.\\.\\.")) {
            assertTrue(words(output).contains(words(part)), () -> "the page shows\n" + part + "\nbut got\n" + output);
        }
    }

    private static String words(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }
}
