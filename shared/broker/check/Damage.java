package broker.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import bench.support.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Ways to destroy a record in the Raft log of a broker that is not running. */
enum Damage {
    /** The log file ends just before the record's value. */
    TRUNCATE_LOG,

    /** The log file keeps its size, but holds only zeros from the value on. */
    ZERO_LOG,

    DELETE_LOG,

    /** The whole directory of the record's Raft group is gone. */
    DELETE_GROUP,

    /** The first byte of the value is inverted. */
    FLIP_BYTE;

    /**
     * Damages the Raft log that holds the ASCII text {@code value}, and returns that file.
     *
     * @throws IOException also if no Raft log holds the value
     */
    Path applyTo(Path dataDirectory, String value) throws IOException {
        for (var log : raftLogs(dataDirectory)) {
            byte[] bytes = Files.readAllBytes(log);
            int position = new String(bytes, ISO_8859_1).indexOf(value);
            if (position >= 0) {
                apply(log, bytes, position);
                return log;
            }
        }
        throw new IOException("no Raft log holds the record " + value);
    }

    private void apply(Path log, byte[] bytes, int position) throws IOException {
        switch (this) {
            case TRUNCATE_LOG -> Files.write(log, Arrays.copyOf(bytes, position));
            case ZERO_LOG -> {
                Arrays.fill(bytes, position, bytes.length, (byte) 0);
                Files.write(log, bytes);
            }
            case DELETE_LOG -> Files.delete(log);
            case DELETE_GROUP -> Folders.delete(log.getParent().getParent());
            case FLIP_BYTE -> {
                bytes[position] = (byte) ~bytes[position];
                Files.write(log, bytes);
            }
        }
    }

    private static List<Path> raftLogs(Path dataDirectory) throws IOException {
        try (var files = Files.walk(dataDirectory.resolve("groups"))) {
            return files.filter(file -> file.getParent().endsWith("current"))
                    .filter(file -> file.getFileName().toString().startsWith("log_"))
                    .sorted()
                    .toList();
        }
    }
}
