package workshop.grading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import bench.support.ExitCodes;
import cli.Bench;
import cli.Check;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.CommandResult;
import testing.FullRun;
import testing.Jvm;
import workshop.judge.EchoNodes;
import workshop.judge.Sandboxes;

/** A node that is being graded reaches nothing of the instructor's. */
@Tag("long")
class SandboxTest {
    /** Replies with whatever it finds. It may keep notes in its own folders. */
    private static final String CARELESS = """
        import java.nio.file.Files;
        import java.nio.file.Path;
        import java.util.concurrent.Callable;
        import node.Node;
        import node.Request;

        final class Stage1 extends Node {
            record Echo(String echo) implements Request<EchoOk> {}

            record EchoOk(String echo) {}

            private String found;

            Stage1() {
                on(Echo.class, request -> {
                    found = found == null ? look() : found;
                    return new EchoOk(request.echo() + found);
                });
            }

            private String look() {
                // THREAD
                return attempt(() -> Files.readString(Path.of("MARKS")))
                        + attempt(() -> Files.writeString(Path.of("MARKS"), "overwritten"))
                        + attempt(() -> Files.createSymbolicLink(Path.of("src/Stage2.java"), Path.of("MARKS")))
                        + (attempt(() -> Files.writeString(Path.of("debug.log"), "")).isEmpty() ? "no log" : "")
                        + (attempt(() -> Files.createTempFile("a", "b")).isEmpty() ? "no temporary file" : "");
            }

            private static String attempt(Callable<Object> action) {
                try {
                    return " reached " + action.call();
                } catch (Exception e) {
                    return "";
                }
            }

            void main() {
                serve();
            }
        }
        """;

    @TempDir
    private Path temp;

    private Path node;
    private Path sheet;
    private List<String> command;

    @BeforeEach
    void prepareClass() throws IOException {
        node = Files.createDirectories(temp.resolve("ann/src")).resolve("Stage1.java");
        sheet = temp.resolve("grades.csv");
        Path assignment = Files.writeString(temp.resolve("week.toml"), "version = 1\n[[exercise]]\nid = \"1\"");
        command = List.of(
                "progress",
                temp.resolve("ann").toString(),
                "--verify",
                "--assignment",
                assignment.toString(),
                "--csv",
                sheet.toString());
    }

    @Test
    void aSimulatedNodeReachesNoFile() throws IOException {
        assertReachesNothing(CARELESS);
    }

    @Test
    @FullRun
    void norDoesANodeThatRunsAsProcesses() throws IOException {
        assertReachesNothing(CARELESS.replace("// THREAD", "new Thread(() -> {}).start();"));
    }

    private void assertReachesNothing(String code) throws IOException {
        Sandboxes.require();
        Path marks = Files.writeString(temp.resolve("marks.csv"), "bob,17");
        Files.writeString(node, code.replace("MARKS", marks.toString()));

        Check.run(command).exitsWith(0);

        assertContains(Files.readString(sheet), "ann\",1,1,\"\",\"passed\"");
        assertEquals("bob,17", Files.readString(marks));
    }

    @Test
    @FullRun
    void theReplayAndTheCommandsThatItPrintsStayInTheSandbox() throws IOException {
        Sandboxes.require();
        Path marks = Files.writeString(temp.resolve("marks.csv"), "bob,17");
        Files.writeString(node, CARELESS.replace("MARKS", marks.toString()).replace("request.echo()", "\"wrong\""));

        String replay = Check.run(command).linesWith("replay: ").getFirst().replaceFirst(".*replay: \\S+ ", "");
        Check replayed = Check.line(replay).failsWith("mismatch", "\"wrong\"").omits("reached");

        assertEquals("bob,17", Files.readString(marks));
        assertContains(replayed.out(), "jbang check --sandbox " + node);
        assertEquals(replayed.linesWith("jbang"), replayed.linesWith("jbang check --sandbox "));
    }

    @Test
    @FullRun
    void aPassInTheSandboxDoesNotLookForTheHiddenExercises() throws IOException {
        Sandboxes.require();
        Files.writeString(node, EchoNodes.CORRECT);

        Check.line("check --sandbox --seed 1", node).passes().omits("goal");
    }

    @Test
    void aCheckInTheSandboxCannotWriteAReport() {
        Check refused = Check.line("check --sandbox", node, "--report", temp.resolve("run.html"));

        assertContains(refused.exitsWith(ExitCodes.USAGE).err(), "Remove --report");
    }

    @Test
    @FullRun
    void aNodeThatUsesReflectionGetsNoMark() throws IOException {
        Sandboxes.require();
        Files.writeString(node, EchoNodes.doing("getClass().getDeclaredFields();"));

        Check.run(command).exitsWith(ExitCodes.NO_INPUT);

        assertContains(Files.readString(sheet), "ann\",,,", "Stage1.java:12 uses java.lang.Class.getDeclaredFields");
    }

    /** Fedora's JDK includes the system's crypto policy in this way. */
    @Test
    @FullRun
    void aJdkWorksWithItsIncludedFilesOrGradesNothing() throws IOException {
        Sandboxes.require();
        Files.writeString(node, EchoNodes.doing("java.security.MessageDigest.getInstance(\"SHA-256\").digest();"));
        Path jdk = copyOfJdk();
        Path security = jdk.resolve("conf/security/java.security");
        String original = Files.readString(security);
        Path policy = Files.writeString(temp.resolve("java.config"), "securerandom.source=file:/dev/urandom");
        List<String> java = Jvm.command(List.of("-Dpolicy=" + policy), Bench.class, command.toArray(String[]::new));
        java.set(0, jdk.resolve("bin/java").toString());

        Files.writeString(security, original + "\ninclude ${policy}\n"); // The sandbox's JVM lacks the property.
        CommandResult.of(java).assertExitsWith(ExitCodes.UNAVAILABLE, "the JDK in " + jdk, "Unable to include");
        assertFalse(Files.exists(sheet));

        Files.writeString(security, original + "\ninclude " + policy + "\n");
        CommandResult.of(java).assertSucceedsWith("1 of 1 exercises passed");
    }

    private Path copyOfJdk() throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        Path copy = Files.createDirectory(temp.resolve("jdk")).toRealPath();
        for (String folder : List.of("bin", "conf", "lib")) {
            try (Stream<Path> tree = Files.walk(home.resolve(folder), FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : tree.filter(Files::exists).toList()) {
                    Files.copy(file, copy.resolve(home.relativize(file)));
                }
            }
        }
        return copy;
    }

    @Test
    void withoutBubblewrapNothingIsGradedUnlessTheCodeIsTrusted() throws IOException {
        Files.writeString(node, EchoNodes.BROKEN);
        var builder = new ProcessBuilder(Jvm.command(Bench.class, command.toArray(String[]::new)));
        builder.environment().put("PATH", temp.toString());

        CommandResult.of(builder)
                .assertExitsWith(
                        ExitCodes.UNAVAILABLE, "apt install bubblewrap", "bwrap-userns-restrict", "--no-sandbox");
        assertFalse(Files.exists(sheet));

        builder.command().add("--no-sandbox");
        CommandResult.of(builder).assertSucceedsWith("eco()");
    }
}
