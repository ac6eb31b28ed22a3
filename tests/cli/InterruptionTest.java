package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.util.List;
import java.util.concurrent.TimeUnit;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import testing.Jvm;

final class InterruptionTest {
    private static final int TERMINATED = 128 + 15;
    private static final String MANY_SEEDS = "--seeds=1000000";

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void whatWasSeenByThenIsTold() throws IOException, InterruptedException {
        var node = Check.echoNode(folder, """
            new java.io.File("%s/it").mkdir();
            return new EchoOk("wrong");
            """.formatted(begun()));
        var told = endCheck(node.toString(), MANY_SEEDS, "--time-limit=10");
        assertTrue(told.matches("(?s).*1-test\\.java +fail +[1-9].* replay: .*Interrupted\\. .*"), told);
    }

    /** What the nodes were about when they were killed is left out. */
    @Test
    @FullRun
    void soIsWhatProcessesShowed() throws IOException, InterruptedException {
        var node = Script.node(
                folder,
                "mkdir '%s' && first=yes; reply init_ok".formatted(folder.resolve("first")),
                "[ $first ] || { mkdir '%s/it'; exec sleep 1000; }; reply echo_ok ',\"echo\":\"wrong\"'"
                        .formatted(begun()));
        var program = Script.executable(folder.resolve("node"), "#!/bin/sh\nexec " + String.join(" ", node));
        var told = endCheck(
                "1",
                MANY_SEEDS,
                "--jobs=1",
                "--store=" + folder.resolve("store"),
                "--bin",
                program.toString(),
                "--node-count",
                "1",
                "--time-limit",
                "0.1");
        assertTrue(told.matches("(?s).*1 +fail +1 .* replay: .*Interrupted\\. .*"), told);
    }

    /** Once the verdict is printed, a run of this node takes minutes. */
    @Test
    @Tag("long")
    void aStoryThatTakesTooLongDoesNotCostTheResults() throws IOException, InterruptedException {
        var node = Check.echoNode(folder, """
            if (new java.io.File("%s").length() > 0) {
                new java.io.File("%s/it").mkdir();
                var jvm = java.lang.management.ManagementFactory.getRuntimeMXBean();
                for (long end = jvm.getUptime() + 500; jvm.getUptime() < end; )
                    java.math.BigInteger.TEN.pow(100_000);
            }
            return new EchoOk("wrong");
            """.formatted(folder.resolve("out"), begun()));
        var history = folder.resolve("history.edn");
        var told = endCheck(node.toString(), "--seeds=1", "--rate=50", "--history=" + history);
        assertTrue(Files.readString(history).contains("wrong"));
        assertTrue(told.matches("(?s).* fail .*Interrupted before .* --seed 1.*"), told);
    }

    private Path begun() {
        return folder.resolve("begun");
    }

    /** Terminates a check as soon as a node has made a folder in {@link #begun}; gives what it told. */
    private String endCheck(String... what) throws IOException, InterruptedException {
        var begun = Files.createDirectory(begun());
        var json = folder.resolve("json");
        var out = folder.resolve("out");
        try (var watch = begun.getFileSystem().newWatchService()) {
            begun.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
            var command = Jvm.command(Bench.class, "check", "--json", json.toString());
            command.addAll(List.of(what));
            var bench = new ProcessBuilder(command)
                    .redirectOutput(out.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try {
                assertNotNull(watch.poll(60, TimeUnit.SECONDS), "no seed was begun");
                bench.destroy();
                assertTrue(bench.waitFor(60, TimeUnit.SECONDS), "does not end");
                assertEquals(TERMINATED, bench.exitValue());
            } finally {
                bench.destroyForcibly();
            }
        }
        assertEquals(1, Json.MAPPER.readTree(Files.readString(json)).get("runs").size());
        return Files.readString(out);
    }
}
