package workshop;

import bench.support.ExitCodes;
import bench.support.UserError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import node.Json;
import text.Utf8;
import tools.jackson.databind.JsonNode;

/** Reads and writes the small text files of a workspace. */
public final class TextFiles {
    public static final int MAX_BYTES = 1 << 20;

    /** The file is larger than {@link #MAX_BYTES}. */
    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1;

        TooLargeException(Path file) {
            super(file + " is larger than 1 MB");
        }
    }

    private TextFiles() {}

    /** Returns the {@link #normalized} text of a UTF-8 file. */
    static String read(Path file) throws IOException {
        requireSmallFile(file);
        return normalized(Utf8.read(file));
    }

    static JsonNode readJson(Path file) throws IOException {
        requireSmallFile(file);
        return Json.MAPPER.readTree(Files.readAllBytes(file));
    }

    private static void requireSmallFile(Path file) throws IOException {
        if (Files.notExists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file"); // Reading a pipe could block for ever.
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new TooLargeException(file);
        }
    }

    /** Converts line endings to LF. */
    public static String normalized(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Creates or replaces a file atomically: a reader, or a crash, sees the old content or the new one. */
    static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8), Optional.empty());
    }

    /**
     * Replaces a file unless it has this content already, and returns whether it did.
     *
     * @throws UserError if the file cannot be written
     */
    public static boolean update(Path file, byte[] content) {
        try {
            if (Files.isRegularFile(file) && Arrays.equals(content, Files.readAllBytes(file))) {
                return false;
            }
            replace(file, content);
            return true;
        } catch (IOException e) {
            throw new UserError(
                    file + " is unchanged, because it cannot be written: " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }

    /** Like {@link #write}, for a file that the learner may own: a link stays a link, and permissions stay as they are. */
    public static void replace(Path file, byte[] content) throws IOException {
        if (Files.notExists(file)) {
            write(file, content, Optional.empty());
            return;
        }
        if (!Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        boolean hasPermissions =
                file.getFileSystem().supportedFileAttributeViews().contains("posix");
        write(
                file.toRealPath(),
                content,
                hasPermissions ? Optional.of(Files.getPosixFilePermissions(file)) : Optional.empty());
    }

    private static void write(Path file, byte[] content, Optional<Set<PosixFilePermission>> permissions)
            throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        var temporary = file.resolveSibling("." + UUID.randomUUID() + ".tmp");
        try {
            try (var channel = FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                var bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(false);
            }
            if (permissions.isPresent() && !permissions.get().equals(Files.getPosixFilePermissions(temporary))) {
                Files.setPosixFilePermissions(temporary, permissions.get());
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    static void writeExecutable(Path file, String text) throws IOException {
        write(file, text);
        makeExecutable(file);
    }

    /** Does nothing on a file system without permissions, such as that of a USB stick. */
    static void makeExecutable(Path file) {
        file.toFile().setExecutable(true, false);
    }

    /** Renames a file to {@code target}, or to {@code target-2} and so on if that name is taken. */
    static Path setAside(Path file, Path target) throws IOException {
        Files.createDirectories(target.toAbsolutePath().getParent());
        var free = target;
        for (int number = 2; Files.exists(free); number++) {
            free = target.resolveSibling(target.getFileName() + "-" + number);
        }
        return Files.move(file, free);
    }
}
