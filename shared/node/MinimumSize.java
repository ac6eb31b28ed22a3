package node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A size below which no crash can take a file. It exposes a log that someone has emptied, which its node would take for
 * a new one. It is stored as the length of a second file, so that it cannot be torn.
 */
public final class MinimumSize {
    /** No name of a node's file begins like this. */
    static final String PREFIX = "_min.";

    /** More than the header of a log, and so little that the minimum seldom changes. */
    private static final int LIMIT = 64;

    private final Path marker;
    private long bytes;

    MinimumSize(Path file) throws IOException {
        marker = file.resolveSibling(PREFIX + file.getFileName());
        bytes = Files.exists(marker) ? Files.size(marker) : 0;
    }

    /** Returns a file in a node's folder that is below its minimum. */
    public static Optional<File> emptiedFileIn(File folder) {
        return Stream.ofNullable(folder.list())
                .flatMap(Stream::of)
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> new File(folder, name.substring(PREFIX.length())))
                .filter(file -> file.length() < new File(folder, PREFIX + file.getName()).length())
                .findFirst();
    }

    /** Must come before the node itself shrinks the file. */
    void lowerTo(long size) throws IOException {
        if (size < bytes) {
            store(size);
        }
    }

    /** Must come after the file and its name are durable. */
    void raiseTo(long size) throws IOException {
        if (size > bytes && bytes < LIMIT) {
            store(Math.min(size, LIMIT));
        }
    }

    private void store(long size) throws IOException {
        try (var channel = FileChannel.open(marker, CREATE, WRITE)) {
            channel.write(ByteBuffer.allocate((int) size));
            channel.truncate(size).force(true);
        }
        DurableFiles.forceEntries(marker.getParent());
        bytes = size;
    }
}
