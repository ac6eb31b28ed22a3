package broker.check;

import bench.support.ExitCodes;
import bench.support.Folders;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The folder for the data and logs of one run, which is deleted unless the run fails. It is in {@code build}, because
 * the system's temporary folder may be in memory, where a flush costs nothing.
 */
final class RunFolder implements AutoCloseable {
    private final Path path;
    private boolean isKept;

    RunFolder(String name) {
        var parent = Repository.root().resolve("build").resolve("brokers");
        try {
            path = Files.createTempDirectory(Files.createDirectories(parent), name + "-");
        } catch (IOException e) {
            throw new UserError("cannot create a folder in " + parent + ": " + UserError.reason(e), ExitCodes.IO_ERROR);
        }
    }

    Path path() {
        return path;
    }

    void keep() {
        isKept = true;
    }

    @Override
    public void close() {
        if (isKept) {
            return;
        }
        try {
            Folders.delete(path);
        } catch (IOException e) {
            System.err.println("could not delete " + path + ": " + UserError.reason(e));
        }
    }
}
