package cli;

import bench.support.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The store of the checks that tests run without {@code --store}. It is deleted when the tests end. */
final class TemporaryStore {
    static final Path PATH = create();

    private TemporaryStore() {}

    private static Path create() {
        try {
            Path folder = Files.createTempDirectory("store-");
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> delete(folder)));
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
