package node;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** The disk of a process: one real file for each of the node's files, in a {@link DataDirectory}. Any thread may call it. */
final class FileStorage implements Storage {
    private final DataDirectory directory;
    private final boolean isTemporary;
    private final RealTimeLoop loop;
    private final Set<Path> unsynced = new HashSet<>();

    /** One thread, so that a sync also waits for the files that an earlier one is still working on. */
    private final Executor syncer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("fsync").daemon().factory());

    FileStorage(DataDirectory directory, boolean isTemporary, RealTimeLoop loop) throws IOException {
        this.directory = directory;
        this.isTemporary = isTemporary;
        this.loop = loop;
        // A process that was killed may have left writes that can be read, but are not durable yet.
        unsynced.addAll(directory.files());
    }

    /** Opens or creates a node's folder in {@code directory}. If that is null or empty, it uses a temporary one. */
    static FileStorage open(String directory, String nodeId, RealTimeLoop loop, Consumer<String> log) {
        boolean isTemporary = directory == null || directory.isEmpty();
        try {
            Path root = isTemporary ? Files.createTempDirectory("node-disk-") : Path.of(directory);
            if (isTemporary) {
                log.accept("the disk is temporary, so a restart of this node loses its files. To keep them, set "
                        + Disk.DIRECTORY_VARIABLE + " to a directory");
            }
            return new FileStorage(new DataDirectory(root, nodeId, log), isTemporary, loop);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot open the node's disk: " + e + ". Set " + Disk.DIRECTORY_VARIABLE
                            + " to a writable directory",
                    e);
        }
    }

    @Override
    public synchronized byte[] read(String file) {
        Path path = pathOf(file);
        try {
            return Files.notExists(path) ? new byte[0] : Files.readAllBytes(path);
        } catch (IOException e) {
            throw stopNode("read", path, e);
        }
    }

    @Override
    public synchronized long size(String file) {
        Path path = pathOf(file);
        try {
            return Files.notExists(path) ? 0 : Files.size(path);
        } catch (IOException e) {
            throw stopNode("read", path, e);
        }
    }

    @Override
    public synchronized void append(String file, byte[] bytes) {
        Path path = pathOf(file);
        try {
            Files.write(path, bytes, CREATE, APPEND);
        } catch (IOException e) {
            throw stopNode("append to", path, e);
        }
        unsynced.add(path);
    }

    @Override
    public synchronized void truncate(String file, long size) {
        Path path = pathOf(file);
        try {
            directory.truncate(path, size);
        } catch (IOException e) {
            throw stopNode("truncate", path, e);
        }
        unsynced.add(path);
    }

    @Override
    public synchronized void replace(String file, byte[] bytes) {
        Path path = pathOf(file);
        try {
            directory.replace(path, bytes);
        } catch (IOException e) {
            throw stopNode("replace", path, e);
        }
        unsynced.add(path); // Windows cannot sync a directory, so only a sync of the file can cover its new name.
    }

    @Override
    public synchronized void sync(Loop.Await<Void> done) {
        List<Path> files = List.copyOf(unsynced);
        unsynced.clear();
        syncer.execute(() -> {
            try {
                directory.force(files);
                loop.submit(List.of(() -> done.complete(null)));
            } catch (IOException e) {
                stopNode("sync", directory.folder(), e);
            }
        });
    }

    private Path pathOf(String file) {
        try {
            return directory.pathOf(file);
        } catch (IOException e) {
            throw stopNode("copy an earlier kernel's " + file + " to", directory.folder(), e);
        }
    }

    /**
     * A failed write can leave half a record, and a failed fsync can drop pages, so only a recovery can trust the files
     * again. The loop gets the error too, in case the caller catches it.
     */
    private FatalError stopNode(String action, Path path, IOException cause) {
        var error = new FatalError("cannot " + action + " " + path + ": " + cause.getMessage()
                + ". Make room on the disk or repair it, and restart the process");
        loop.handOver(() -> {
            throw error;
        });
        return error;
    }

    /** Called when the process exits normally. No later process could find a temporary directory. */
    void deleteIfTemporary() throws IOException {
        if (isTemporary) {
            directory.delete();
        }
    }
}
