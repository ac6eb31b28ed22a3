package broker.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;

/**
 * The directory in which Ratis keeps a group's log, term and vote. Ratis forces what it appends to a file, but not the
 * directory, so a power failure could undo the creation or renaming of the whole file.
 */
public final class RaftLogDirectory {
    private final Path group;
    private final Path directory;
    private List<RaftLogFile> forcedFiles = List.of();
    private FileTime forcedVersion;

    /** Forces what exists already. After a crash of the process, that may still be only in the page cache. */
    public RaftLogDirectory(Path group) throws IOException {
        this.group = group;
        this.directory = group.resolve("current");
        forceChanges(RaftLogFile.list(group));
        Disk.force(group);
        Disk.force(group.getParent());
    }

    /** Call this before each flush of the log, on the thread that writes it. Most calls find nothing to force. */
    public void beforeFlush() throws IOException {
        List<RaftLogFile> files = RaftLogFile.list(group);
        if (files.stream().noneMatch(RaftLogFile::isOpen)) {
            throw new DamageException(directory, "has lost the log file that was being written");
        }
        forceChanges(files);
    }

    /** The time reveals a file that was replaced under the same name, but is too coarse to rely on alone. */
    private void forceChanges(List<RaftLogFile> files) throws IOException {
        FileTime version = Files.getLastModifiedTime(directory);
        if (version.equals(forcedVersion) && files.equals(forcedFiles)) {
            return;
        }
        for (RaftLogFile file : files) {
            if (!forcedFiles.contains(file)) {
                Disk.force(file.path()); // Ratis renames a file that it has truncated, but does not force it.
            }
        }
        force();
        forcedFiles = files;
        forcedVersion = version;
    }

    public void force() throws IOException {
        Disk.force(directory);
    }

    /** Verifies the files that no longer change. */
    public void verify() throws IOException {
        for (RaftLogFile file : RaftLogFile.list(group)) {
            try {
                if (!file.isOpen()) {
                    file.verify();
                }
            } catch (NoSuchFileException purgedMeanwhile) {
                continue;
            }
        }
    }
}
