package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testing.Jvm;

/** However the bench ends, its nodes end too. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class TerminationTest {
    @TempDir
    private Path folder;

    /**
     * Runs a bench with three nodes until each has told its processes, then ends it.
     *
     * @param tell a shell's commands that print their ids in a line
     * @param afterStdin what a node does when its stdin has ended
     */
    private void endBench(String tell, String afterStdin, Consumer<Process> end, String... jvmOptions)
            throws IOException, InterruptedException {
        var pipe = folder.resolve("pipe");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        var node = Script.node(folder, "{ " + tell + "; } > '" + pipe + "'; reply init_ok", Script.ECHO);
        Files.writeString(Path.of(node.getLast()), Files.readString(Path.of(node.getLast())) + afterStdin);
        var command = Jvm.command(List.of(jvmOptions), EndlessBench.class);
        command.addAll(node);
        var output = folder.resolve("output");
        var bench = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        var told = new ArrayList<String>();
        while (told.size() < 3) told.addAll(Files.readAllLines(pipe));
        var processes = told.stream()
                .flatMap(line -> Stream.of(line.split(" ")))
                .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .toList();
        end.accept(bench);
        assertTrue(bench.waitFor(20, TimeUnit.SECONDS), "the bench lives on");
        for (var left : processes) left.onExit().orTimeout(20, TimeUnit.SECONDS).join();
        assertEquals("", Files.readString(output), "nothing that nodes did when they were killed is a verdict");
    }

    @Test
    void terminatedItKillsItsNodes() throws IOException, InterruptedException {
        endBench("echo $$", "exec sleep 1000", Process::destroy);
    }

    /** One has no mark of the bench's, and one no parent. */
    @Test
    void killedItTakesAlongWhoDoesNotMindTheEndOfStdin() throws IOException, InterruptedException {
        var orphan = Files.isDirectory(Path.of("/proc")) ? "$(sleep 1000 >&2 & echo $!)" : ""; // elsewhere not found
        endBench(
                "env -i sleep 1000 >&2 & echo $$ $! " + orphan,
                "while :; do sleep 1000; done",
                Process::destroyForcibly);
    }

    @Test
    void aKilledJudgeLeavesNoNodeOnWindowsEither() throws IOException, InterruptedException {
        endBench(
                "sleep 1000 >&2 & echo $$ $!",
                "while :; do sleep 1000; done",
                Process::destroyForcibly,
                "-D" + Platform.PROPERTY + "=windows");
    }
}
