package tools.broker;

import bench.process.Children;
import bench.support.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A folder for the brokers' data, which can grow to gigabytes. Closing it, or Ctrl-C, deletes everything but the
 * brokers' own logs, which may explain a failure. It is named after this process, so the next run can delete the rest.
 */
public final class Scratch implements AutoCloseable {
    private final Path folder;
    private final Thread cleanUp;

    private Scratch(Path folder) {
        this.folder = folder;
        Runnable killBrokers = Children.ending();
        this.cleanUp = new Thread(() -> {
            killBrokers.run();
            try {
                deleteData(folder);
            } catch (IOException | UncheckedIOException e) {
                System.err.println("cannot delete " + folder + ": " + e.getMessage());
            }
        });
    }

    public static Scratch in(Path parent) throws IOException {
        Files.createDirectories(parent);
        for (Path abandoned : abandoned(parent)) {
            Folders.delete(abandoned);
        }
        var scratch = new Scratch(
                parent.resolve(String.valueOf(ProcessHandle.current().pid())));
        Folders.delete(scratch.folder);
        Files.createDirectory(scratch.folder);
        Runtime.getRuntime().addShutdownHook(scratch.cleanUp);
        return scratch;
    }

    private static List<Path> abandoned(Path parent) throws IOException {
        try (Stream<Path> folders = Files.list(parent)) {
            return folders.filter(folder -> isEndedProcess(folder.getFileName().toString()))
                    .toList();
        }
    }

    private static boolean isEndedProcess(String name) {
        return name.matches("\\d{1,18}")
                && ProcessHandle.of(Long.parseLong(name)).isEmpty();
    }

    public Path folder() {
        return folder;
    }

    @Override
    public void close() throws IOException {
        Children.requireToLive(); // during a shutdown, the hook does the work
        deleteData(folder);
        Runtime.getRuntime().removeShutdownHook(cleanUp);
    }

    private static void deleteData(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.getFileName().toString().matches("(n\\d+|server)\\.log")) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
