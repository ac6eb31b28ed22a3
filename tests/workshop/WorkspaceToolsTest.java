package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static workshop.Workspaces.CATALOG;
import static workshop.Workspaces.COURSE;

import bench.process.Children;
import bench.support.ExitCodes;
import cli.Bench;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workspace as other programs see it: Maven, the shell, and the verbs in a process of their own. */
@Tag("long")
class WorkspaceToolsTest {
    private static final String INIT = """
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
        """;

    @TempDir
    Path temp;

    private record Result(int exit, String output) {
        void assertSucceedsWith(String part) {
            assertExitsWith(ExitCodes.PASS, part);
        }

        void assertExitsWith(int expected, String part) {
            assertEquals(expected, exit, output);
            assertTrue(output.contains(part), () -> "no \"" + part + "\" in: " + output);
        }
    }

    @Test
    void mavenCompilesItBeforeAndAfterCodeIsCarriedForward() throws Exception {
        var workspace = Setup.run(COURSE, temp.resolve("my workspace")).workspace();
        run(workspace.folder(), "mvn", "--batch-mode", "compile").assertSucceedsWith("BUILD SUCCESS");

        var carryForward = new CarryForward(workspace);
        for (var exercise : CATALOG.exercises()) {
            if (exercise.continues().isPresent()) {
                carryForward.apply(exercise);
            } else {
                var helper = "\nrecord %sHelper(int size) {}\n".formatted(ExerciseSource.className(exercise));
                Workspaces.write(workspace, exercise.id(), ExerciseSource.solution(exercise) + helper);
            }
        }

        run(workspace.folder(), "mvn", "--batch-mode", "compile").assertSucceedsWith("BUILD SUCCESS");
        assertTrue(Files.exists(workspace.folder().resolve("target/classes/Stage3aHelper3e.class")));
    }

    @Test
    void aStarterIsAProgram() throws Exception {
        var workspace = Setup.run(COURSE, temp.resolve("my workspace")).workspace();
        var starter = workspace.file(Workspaces.exercise("4")).toString();

        // Maelstrom executes the file directly, and the system then hands a file without "#!" to the shell.
        run(temp, "sh", "-c", "printf '%s' \"$1\" | \"$0\"", starter, INIT).assertSucceedsWith("init_ok");
    }

    @Test
    void theLauncherForwardsAndExplainsAMovedCourse() throws Exception {
        var course = copiedCourse("the course");
        var outside = temp.resolve("it's mine");
        Setup.run(course, outside);
        Setup.run(course, course.resolve("workshop"));
        run(outside, "./jbang", "hint", "a b").assertSucceedsWith("[hint][a b] in " + outside.toRealPath());

        var moved = Files.move(course, temp.resolve("moved"));

        run(moved, "workshop/jbang", "hint").assertSucceedsWith("[hint]");
        run(outside, "./jbang", "hint").assertExitsWith(ExitCodes.UNAVAILABLE, "it'\\''s mine'");
        assertTrue(Setup.run(moved, outside).isReconnected());
        run(outside, "./jbang", "hint").assertSucceedsWith("[hint]");
    }

    @Test
    void theVerbsFindTheWorkspaceOrDoWithoutOne() throws Exception {
        var course = copiedCourse("course");
        verb(course, course, "hint", "3c").assertSucceedsWith("hint 3c -n 2");
        verb(course, course, "hint").assertExitsWith(ExitCodes.USAGE, "there is no current exercise");
        assertFalse(Files.exists(course.resolve("workshop")));

        verb(course, course, "start").assertSucceedsWith("cd workshop\n    ./jbang watch");
        var workspace = Workspace.open(course.resolve("workshop"), CATALOG);
        Workspaces.solve(workspace, "1");
        Files.writeString(workspace.folder().resolve("progress.json"), "{\"vers");

        verb(course, workspace.folder().resolve("src"), "progress").assertSucceedsWith("1 of ");
        assertEquals(Status.PASSED, workspace.status(Workspaces.exercise("1")));
    }

    /** Returns a copy of the course, with no workspace and with a launcher that only prints its arguments. */
    private Path copiedCourse(String name) throws IOException {
        var course = Files.createDirectory(temp.resolve(name)).toRealPath();
        for (var part : List.of("challenges", "shared/node", "shared/kv")) {
            try (Stream<Path> paths = Files.walk(COURSE.resolve(part))) {
                for (var file : paths.filter(Files::isRegularFile).toList()) {
                    var copy = course.resolve(COURSE.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
        TextFiles.writeExecutable(
                course.resolve("jbang"), "#!/bin/sh\nprintf '[%s]' \"$@\"; echo \" in $GOSSIP_GLOMERS_WORKSPACE\"\n");
        return course;
    }

    private Result verb(Path course, Path directory, String... arguments) throws Exception {
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        var command = new ArrayList<>(
                List.of(Children.java().toString(), "-Dbench.root=" + course, "-cp", classPath, Bench.class.getName()));
        command.addAll(List.of(arguments));
        return run(directory, command.toArray(String[]::new));
    }

    private Result run(Path directory, String... command) throws Exception {
        var output = Files.createTempFile(temp, "output", ".txt");
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("GOSSIP_GLOMERS_WORKSPACE");
        var process = Children.start(builder);
        try {
            assertTrue(process.waitFor(10, TimeUnit.MINUTES), "the command hangs");
            return new Result(process.exitValue(), Files.readString(output));
        } finally {
            Children.kill(List.of(process));
        }
    }
}
