package bench.backend;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The directories in which the processes of one run keep their data. Each is empty at first, and survives restarts. */
public final class DataDirectories implements AutoCloseable {
    private final Thread cleanUpAtExit = Thread.ofPlatform().unstarted(this::delete);
    private volatile Path root;

    /** Returns the directory of the node with this number, and creates it if necessary. */
    Path of(int nodeNumber) throws IOException {
        if (root == null) {
            root = Files.createTempDirectory("node-disks-");
            try {
                Runtime.getRuntime().addShutdownHook(cleanUpAtExit);
            } catch (IllegalStateException _) {
                delete();
                throw new IOException("the judge is shutting down");
            }
        }
        return Files.createDirectories(root.resolve("node-" + nodeNumber));
    }

    /** Returns the size of a node's files. Hidden ones do not count: the kernel keeps its own data in those. */
    public long usedBytes(int nodeNumber) {
        try (Stream<Path> paths = Files.walk(of(nodeNumber))) {
            return paths.map(Path::toFile)
                    .filter(file -> file.isFile() && !file.getName().startsWith("."))
                    .mapToLong(File::length)
                    .sum();
        } catch (IOException | UncheckedIOException _) {
            return 0; // The node has removed a file in the meantime. The next measurement will succeed.
        }
    }

    /** Deletes all directories. Call it after the processes have ended. */
    @Override
    public void close() {
        delete();
        try {
            Runtime.getRuntime().removeShutdownHook(cleanUpAtExit);
        } catch (IllegalStateException _) {
            // The JVM is exiting, and the hook has nothing left to delete.
        }
    }

    private synchronized void delete() {
        if (root == null) {
            return;
        }
        try (Stream<Path> paths = Files.walk(root)) {
            paths.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        } catch (IOException | UncheckedIOException _) {
            // What is left is in the system's temporary folder, and must not change the verdict.
        }
    }
}
