package network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import node.DurableFiles;

/** A file that keeps the first line that any process writes to it. An I/O error is an {@link UncheckedIOException}. */
record WriteOnceFile(Path path) {
    Optional<String> read() {
        return Files.exists(path) ? Optional.of(writeIfEmpty("")).filter(line -> !line.isEmpty()) : Optional.empty();
    }

    /** Returns the line that the file has now, which is durable. */
    String write(String line) {
        return writeIfEmpty(line + "\n");
    }

    private String writeIfEmpty(String text) {
        try {
            DurableFiles.createDirectories(path.getParent());
            try (var channel = FileChannel.open(path, CREATE, READ, WRITE)) {
                channel.lock();
                if (channel.size() == 0) {
                    channel.write(ByteBuffer.wrap(text.getBytes(UTF_8)), 0);
                }
                channel.force(true); // A process that was killed may have left a line that is not durable yet.
                DurableFiles.forceEntries(path.getParent());
                return new String(Channels.newInputStream(channel).readAllBytes(), UTF_8).strip();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use " + path + ": " + e, e);
        }
    }
}
