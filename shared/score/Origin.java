package score;

import bench.support.Repository;
import java.io.File;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Where the figures of a {@link Row} come from.
 *
 * @param file the node's source or program, with slashes
 * @param fingerprint tells a notebook whether the row is up to date; empty outside a notebook
 * @param asProcesses whether the node ran in real time, and not in the simulator
 * @param bySeed each figure in each seed
 */
public record Origin(String file, String fingerprint, boolean asProcesses, Samples bySeed) {
    public Origin {
        Objects.requireNonNull(file);
        Objects.requireNonNull(fingerprint);
        Objects.requireNonNull(bySeed);
    }

    /** The course's own files are named as in any clone, because their scores are committed. */
    static Origin of(Entrant entrant, boolean asProcesses, Samples samples) {
        Path file = entrant.isUsers()
                ? entrant.file()
                : Repository.root().toAbsolutePath().relativize(entrant.file().toAbsolutePath());
        return new Origin(withSlashes(file), "", asProcesses, samples);
    }

    Origin with(Samples samples) {
        return new Origin(file, fingerprint, asProcesses, samples);
    }

    public static String withSlashes(Path file) {
        return file.toString().replace(File.separatorChar, '/');
    }
}
