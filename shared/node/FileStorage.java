package node;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The disk of a process: one real file for each of the node's files, all in one directory. The file {@code .format}
 * holds the version of this layout. Any thread may call it.
 */
final class FileStorage implements Storage {
    private static final String FORMAT_FILE = ".format";
    private static final String FORMAT = "1";
    private static final String REPLACEMENT_FILE = ".replacement";

    private final Path directory;
    private final boolean isTemporary;
    private final RealTimeLoop loop;
    private final Set<Path> unsynced = new HashSet<>();

    /** One thread, so that a sync also waits for the files that an earlier one is still working on. */
    private final Executor syncer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("fsync").daemon().factory());

    /** The kernel may drop the pages of a failed fsync, so no later one can be trusted. Used by the syncer only. */
    private IOException syncFailure;

    FileStorage(Path directory, boolean isTemporary, RealTimeLoop loop) {
        this.directory = directory;
        this.isTemporary = isTemporary;
        this.loop = loop;
    }

    /** Opens or creates a directory. If {@code directory} is null or empty, it creates a temporary one. */
    static FileStorage open(String directory, RealTimeLoop loop) {
        boolean isTemporary = directory == null || directory.isEmpty();
        try {
            Path path =
                    isTemporary ? Files.createTempDirectory("node-disk-") : Files.createDirectories(Path.of(directory));
            var storage = new FileStorage(path, isTemporary, loop);
            storage.requireKnownFormat();
            storage.adoptFiles();
            return storage;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot open the node's disk: " + e + ". Set " + Disk.DIRECTORY_VARIABLE
                            + " to a writable directory",
                    e);
        }
    }

    private void requireKnownFormat() {
        String format = new String(read(FORMAT_FILE), StandardCharsets.UTF_8).strip();
        if (format.isEmpty()) {
            replace(FORMAT_FILE, (FORMAT + "\n").getBytes(StandardCharsets.UTF_8));
        } else if (!format.equals(FORMAT)) {
            throw new IllegalStateException("the disk in " + directory + " has format " + format
                    + ", but this kernel reads format " + FORMAT + ". Use a newer kernel, or another directory");
        }
    }

    /** A process that was killed may have left writes that can be read, but are not durable yet. */
    private void adoptFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith(REPLACEMENT_FILE))
                    .forEach(unsynced::add);
        }
    }

    @Override
    public synchronized byte[] read(String file) {
        Path path = directory.resolve(file);
        try {
            return Files.notExists(path) ? new byte[0] : Files.readAllBytes(path);
        } catch (IOException e) {
            throw failed("read", path, e);
        }
    }

    @Override
    public synchronized long size(String file) {
        Path path = directory.resolve(file);
        try {
            return Files.notExists(path) ? 0 : Files.size(path);
        } catch (IOException e) {
            throw failed("read", path, e);
        }
    }

    @Override
    public synchronized void append(String file, byte[] bytes) {
        Path path = directory.resolve(file);
        try {
            Files.write(path, bytes, CREATE, APPEND);
        } catch (IOException e) {
            throw failed("append to", path, e);
        }
        unsynced.add(path);
    }

    @Override
    public synchronized void truncate(String file, long size) {
        Path path = directory.resolve(file);
        try (var channel = FileChannel.open(path, WRITE)) {
            channel.truncate(size);
        } catch (IOException e) {
            throw failed("truncate", path, e);
        }
        unsynced.add(path);
    }

    /** The contents must be durable before the rename, or a power loss could leave the new name on an empty file. */
    @Override
    public synchronized void replace(String file, byte[] bytes) {
        Path path = directory.resolve(file);
        Path replacement = directory.resolve(REPLACEMENT_FILE);
        try {
            Files.write(replacement, bytes);
            force(replacement, WRITE);
            Files.move(replacement, path, ATOMIC_MOVE);
        } catch (IOException e) {
            throw failed("replace", path, e);
        }
    }

    @Override
    public synchronized void sync(Loop.Await<Void> done) {
        List<Path> files = List.copyOf(unsynced);
        unsynced.clear();
        syncer.execute(() -> {
            forceAll(files);
            IOException failure = syncFailure;
            Runnable finish =
                    failure == null ? () -> done.complete(null) : () -> done.fail(failed("sync", directory, failure));
            loop.submit(List.of(finish));
        });
    }

    private void forceAll(List<Path> files) {
        try {
            for (Path file : files) {
                force(file, WRITE);
            }
            // For new files and renames. Only a POSIX file system lets a program open a directory.
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                force(directory, READ);
            }
        } catch (IOException e) {
            syncFailure = e;
        }
    }

    /** Windows flushes a file only if it is open for writing. */
    private static void force(Path path, OpenOption mode) throws IOException {
        try (var channel = FileChannel.open(path, mode)) {
            channel.force(true);
        }
    }

    private static UncheckedIOException failed(String action, Path path, IOException cause) {
        return new UncheckedIOException("cannot " + action + " " + path + ": " + cause.getMessage(), cause);
    }

    /** Called when the process exits normally. No later process could find a temporary directory. */
    void deleteIfTemporary() throws IOException {
        if (!isTemporary) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
