package org.apache.ratis.util;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Replaces Ratis's class of this name, by coming first on the class path. Ratis has no other hook for how it writes a
 * group's term, vote and members.
 *
 * <p>The class in Ratis 3.3.0 renames its temporary file over the good one even if a write has failed, so a full disk
 * erases the vote. This one keeps the old file, and reports the failure, which Ratis would ignore. It also
 * ends each of those files with a checksum.
 */
public final class AtomicFileOutputStream extends ByteArrayOutputStream {
    /** By directory, whom to tell about a failure below it. Several brokers can share a JVM. */
    private static final Map<Path, Consumer<IOException>> LISTENERS = new ConcurrentHashMap<>();

    private static final int CHECKSUM_BYTES = 9;

    private final File file;
    private boolean isClosed;

    public AtomicFileOutputStream(File file) {
        this.file = file;
    }

    public static File getTemporaryFile(File file) {
        return new File(file.getPath() + ".tmp");
    }

    /** Ratis's own class lacks this method, so a broker with a wrong class path fails at its start. */
    public static void addListener(Path directory, Consumer<IOException> listener) {
        LISTENERS.put(directory, listener);
    }

    public static void removeListener(Path directory) {
        LISTENERS.remove(directory);
    }

    /**
     * Appends {@code !} and the CRC-32C as eight hexadecimal digits. Ratis skips that in both of its formats: it is a
     * comment in a properties file, and an unknown field of eight bytes in a protocol buffer.
     */
    public static byte[] withChecksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        byte[] checksum = ("!" + HexFormat.of().toHexDigits((int) crc.getValue())).getBytes(US_ASCII);
        return ByteBuffer.allocate(content.length + CHECKSUM_BYTES)
                .put(content)
                .put(checksum)
                .array();
    }

    public static boolean hasRightChecksum(byte[] stored) {
        return stored.length > CHECKSUM_BYTES
                && Arrays.equals(stored, withChecksum(Arrays.copyOf(stored, stored.length - CHECKSUM_BYTES)));
    }

    @Override
    public synchronized void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        File temporary = getTemporaryFile(file);
        try {
            try (var output = new FileOutputStream(temporary)) { // An interrupt would close a FileChannel.
                output.write(file.getName().startsWith("raft-meta") ? withChecksum(toByteArray()) : toByteArray());
                output.getFD().sync();
            }
            Files.move(temporary.toPath(), file.toPath(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            boolean isGroupDeleted = !file.getParentFile().exists();
            LISTENERS.forEach((directory, listener) -> {
                if (file.toPath().startsWith(directory) && !isGroupDeleted) {
                    listener.accept(e);
                }
            });
            throw e;
        }
    }
}
