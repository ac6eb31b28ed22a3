package node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Where one node's files lie. Several nodes can get the same directory, so each has a folder in it:
 *
 * <pre>
 * .format                 the version of this layout, 2
 * node=n0/raft.wal        a file of n0. No file's name contains "=", so none collides with a folder.
 * node=n0/_min.raft.wal   its {@link MinimumSize}, if it has one
 * raft.wal                a file of format 1, which had no folders
 * </pre>
 *
 * <p>Format 1 did not record which node wrote a file, and every node could read it. So a node copies such a file into
 * its folder when it first uses that name. The original never changes, so it does not matter which node starts first,
 * and a copy that a crash interrupts is simply made again.
 *
 * <p>Replacing, truncating and forcing take turns, because Windows cannot rename over a file that is open.
 */
final class DataDirectory {
    private static final String FORMAT_FILE = ".format";
    private static final String FORMAT = "2";
    private static final String FORMAT_WITHOUT_FOLDERS = "1";
    private static final String REPLACEMENT_FILE = ".replacement";

    private final Path root;
    private final Path folder;
    private final Consumer<String> log;

    /** The names of the files of format 1 that the node has not used yet. */
    private final Set<String> originals = new HashSet<>();

    private final Map<Path, MinimumSize> minimumSizes = new HashMap<>();

    /** Opens or creates the directory {@code root}, and the node's folder in it. */
    DataDirectory(Path root, String nodeId, Consumer<String> log) throws IOException {
        this.root = root;
        this.folder = Storage.folderOf(root, nodeId);
        this.log = log;
        String format = readFormat();
        if (!List.of("", FORMAT_WITHOUT_FOLDERS, FORMAT).contains(format)) {
            throw new IllegalStateException("the disk in " + root + " has format " + format
                    + ", but this kernel reads format " + FORMAT + ". Use a newer kernel, or another directory");
        }
        DurableFiles.createDirectories(folder);
        if (!format.equals(FORMAT)) {
            // From now on an older kernel refuses the directory, where it would read files that are out of date.
            replace(root.resolve(FORMAT_FILE), (FORMAT + "\n").getBytes(UTF_8));
        }
        DurableFiles.forceEntries(root);
        filesIn(root).forEach(file -> originals.add(file.getFileName().toString()));
    }

    private MinimumSize minimumSizeOf(Path file) throws IOException {
        if (!minimumSizes.containsKey(file)) {
            minimumSizes.put(file, new MinimumSize(file));
        }
        return minimumSizes.get(file);
    }

    private String readFormat() throws IOException {
        Path file = root.resolve(FORMAT_FILE);
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8).strip() : "";
    }

    Path folder() {
        return folder;
    }

    /** Returns the path of one of the node's files, after copying it from format 1 if that is necessary. */
    Path pathOf(String file) throws IOException {
        Path own = folder.resolve(file);
        boolean hasOriginal = originals.remove(file);
        if (hasOriginal && Files.notExists(own)) {
            Path original = root.resolve(file);
            replace(own, Files.readAllBytes(original));
            log.accept("copied " + original + ", which an earlier kernel wrote, to " + own
                    + ". Delete the original once each node that needs it has a copy");
        }
        return own;
    }

    /** Returns the files in the node's folder. */
    List<Path> files() throws IOException {
        return filesIn(folder);
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith(REPLACEMENT_FILE))
                    .filter(file -> !file.getFileName().toString().startsWith(MinimumSize.PREFIX))
                    .toList();
        }
    }

    /** The contents must be durable before the rename, or a power loss could leave the new name on an empty file. */
    synchronized void replace(Path file, byte[] bytes) throws IOException {
        minimumSizeOf(file).lowerTo(bytes.length);
        Path replacement = folder.resolve(REPLACEMENT_FILE);
        Files.write(replacement, bytes);
        force(replacement);
        Files.move(replacement, file, ATOMIC_MOVE);
    }

    synchronized void truncate(Path file, long size) throws IOException {
        minimumSizeOf(file).lowerTo(size);
        try (var channel = FileChannel.open(file, WRITE)) {
            channel.truncate(size);
        }
    }

    /** Makes these files durable, and the names of all the node's files. */
    synchronized void force(List<Path> files) throws IOException {
        DurableFiles.forceEntries(folder);
        for (Path file : files) {
            long size = Files.size(file); // The node may append more in the meantime.
            force(file);
            minimumSizeOf(file).raiseTo(size);
        }
    }

    /** Windows flushes a file only if it is open for writing. */
    private static void force(Path file) throws IOException {
        try (var channel = FileChannel.open(file, WRITE)) {
            channel.force(true);
        }
    }

    /** Deletes the whole directory, which no other node may be using. */
    void delete() throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList().reversed()) {
                Files.delete(path);
            }
        }
    }
}
