package workshop.watch;

import bench.process.Children;
import bench.process.JvmCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs {@code play} for one file at a time. It has a JVM of its own, so that a runaway node cannot harm the watch. */
final class PlayProcess {
    private static final String MAIN_CLASS = "cli.Bench";

    private Process process;
    private Path file;
    private CompletableFuture<String> message;

    /** Starts the server unless it is showing this file already. The result says where it is, or why it is not. */
    CompletableFuture<String> show(String stage, Path node) {
        if (process != null && process.isAlive() && node.equals(file)) {
            return message;
        }
        if (process != null) {
            Children.kill(List.of(process));
        }
        var command = new ArrayList<>(JvmCommand.likeThisOne(MAIN_CLASS, List.of()));
        command.addAll(List.of("play", "--no-open", stage, node.toAbsolutePath().toString()));
        try {
            process = Children.start(new ProcessBuilder(command).redirectErrorStream(true));
        } catch (IOException e) {
            return CompletableFuture.completedFuture("The cluster cannot start: " + e.getMessage());
        }
        BufferedReader output = process.inputReader();
        var result = new CompletableFuture<String>();
        Thread.ofPlatform().daemon().name("play-output").start(() -> read(output, result));
        file = node;
        message = result;
        return result;
    }

    private static void read(BufferedReader output, CompletableFuture<String> result) {
        String last = "";
        try (output) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                last = line;
                if (line.startsWith("http://")) {
                    result.complete("Open the cluster in a browser. It reloads your node on every save.\n" + line);
                }
            }
        } catch (IOException e) {
            last = e.getMessage();
        }
        result.complete("The cluster cannot start: " + last);
    }
}
