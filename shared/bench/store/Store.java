package bench.store;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;

/**
 * A folder of results, laid out like Maelstrom's: {@code WORKLOAD/TIME/}, and links named {@code latest}.
 *
 * <p>The folder may be shared with Maelstrom, with other checks, or with the user's own files. So the store only adds
 * to it, and replaces nothing but a symbolic link named {@code latest}.
 */
public final class Store {
    private static final String LATEST = "latest";
    private static final DateTimeFormatter FOLDER_NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Path root;

    public Store(Path root) {
        this.root = root;
    }

    /** Creates an empty folder that no other check uses, and hides it from Git. */
    public Path createFolder(String workload, Instant time) throws IOException {
        Path parent = root.resolve(workload);
        createIgnored(parent);
        for (Instant candidate = time; ; candidate = candidate.plusMillis(1)) {
            try {
                Path folder = Files.createDirectory(parent.resolve(FOLDER_NAME.format(candidate)));
                ignoreInGit(folder);
                return folder;
            } catch (FileAlreadyExistsException e) {
                // Another check started in the same millisecond.
            }
        }
    }

    /** A folder that exists already may hold files that Git should see, so it gets no {@code .gitignore}. */
    private void createIgnored(Path workloadFolder) throws IOException {
        for (Path folder : List.of(root, workloadFolder)) {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
                ignoreInGit(folder);
            }
        }
    }

    private static void ignoreInGit(Path folder) throws IOException {
        try {
            Files.writeString(folder.resolve(".gitignore"), "*\n", StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            // Another check created the folder at the same time.
        }
    }

    /**
     * Points the store's and the workload's {@code latest} at {@code folder}, where that is possible.
     *
     * @return the store's link, or {@code folder} if there cannot be one
     */
    public Path markAsLatest(Path folder) {
        link(folder.getParent(), folder);
        return link(root, folder) ? root.resolve(LATEST) : folder;
    }

    /** The link is relative, so it survives a move of the store, and is replaced atomically. */
    private static boolean link(Path parent, Path folder) {
        Path link = parent.resolve(LATEST);
        if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
            return false;
        }
        Path fresh = parent.resolve("." + LATEST + "-" + UUID.randomUUID());
        try {
            Files.createSymbolicLink(fresh, parent.toAbsolutePath().relativize(folder.toAbsolutePath()));
            try {
                Files.move(fresh, link, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(fresh);
            }
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false; // Windows allows symbolic links only in developer mode.
        }
    }
}
