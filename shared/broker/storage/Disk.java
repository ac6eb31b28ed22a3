package broker.storage;

import broker.api.BrokerConfig;
import broker.api.CoreLimits;
import broker.api.FatalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.util.FileUtils;

/** File operations that survive a power failure, and the messages for when the disk lets us down. */
public final class Disk {
    private static final boolean CAN_FORCE_DIRECTORIES =
            !System.getProperty("os.name").startsWith("Windows");

    private static final String NO_SPACE = "No space left";

    private Disk() {}

    /** Writes a file so that a crash leaves either all of the new content or none of it. */
    static void writeAtomically(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        Files.write(temporary, content);
        force(temporary);
        rename(temporary, file);
    }

    static void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path parent = directory.toAbsolutePath().getParent();
            createDirectories(parent);
            Files.createDirectories(directory);
            force(parent);
        }
    }

    static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        force(to.getParent());
    }

    static void deleteIfExists(Path file) throws IOException {
        boolean existed = Files.deleteIfExists(file);
        if (existed) {
            force(file.getParent());
        }
    }

    /** Returns once the file's content, or the directory's list of names, is on the disk (fsync). */
    public static void force(Path path) throws IOException {
        boolean isDirectory = Files.isDirectory(path);
        if (isDirectory && !CAN_FORCE_DIRECTORIES) {
            return;
        }
        try (var channel = FileChannel.open(path, isDirectory ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    public static void forceRecursively(Path path) throws IOException {
        for (Path entry : list(path)) {
            forceRecursively(entry);
        }
        force(path);
    }

    /** Returns the entries of a directory in the order of their names, or nothing if it does not exist. */
    public static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    public static void deleteRecursively(Path path) throws IOException {
        FileUtils.deleteFully(path);
    }

    static int checksum(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    /** Turns any failure of the storage under {@code directory} into one message for the operator. */
    public static FatalException explain(Path directory, Throwable failure) {
        Throwable rootCause = failure;
        // Ratis does not always pass the cause on.
        boolean isFull = BrokerConfig.freeBytes(directory) < CoreLimits.MIN_FREE_DISK_BYTES;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof FatalException explained) {
                return explained;
            }
            isFull |= String.valueOf(cause.getMessage()).contains(NO_SPACE);
            rootCause = cause;
        }
        if (String.valueOf(rootCause.getMessage()).contains("Too many open files")) {
            return new FatalException(
                    "The broker may not open any more files. Nothing acknowledged is lost."
                            + " Raise the limit with `ulimit -n`, and start the broker again.",
                    failure);
        }
        if (isFull) {
            return new FatalException(
                    "The disk that holds " + directory + " is full. Nothing acknowledged is lost."
                            + " Free some space and start the broker again.",
                    failure);
        }
        return new FatalException(
                "Cannot use the data directory " + directory + " (" + rootCause + ")."
                        + " Check the disk and the directory's permissions, or choose another --data-dir.",
                failure);
    }
}
