package bench.regression;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder that the paths in a saved test start from. */
public final class TestProject {
    /** Maven sets this property to the project's folder while it runs tests, and so does {@code test-node}. */
    public static final String PROPERTY = "basedir";

    private TestProject() {}

    /** Returns the nearest folder above a file that has a {@code pom.xml}, or else the file's own folder. */
    public static Path of(Path file) throws IOException {
        Path own = file.toAbsolutePath().getParent().toRealPath();
        for (Path folder = own; folder != null; folder = folder.getParent()) {
            if (Files.isRegularFile(folder.resolve("pom.xml"))) {
                return folder;
            }
        }
        return own;
    }

    /**
     * Returns a file in the project of the test that is running. An IDE makes that the working directory. If only the
     * working directory has the file, returns that one, so that a test can run from a browser's download folder.
     */
    public static Path file(String relativePath) {
        Path inProject = Path.of(System.getProperty(PROPERTY, "")).resolve(relativePath);
        Path here = Path.of(relativePath);
        return Files.notExists(inProject) && Files.exists(here) ? here : inProject;
    }
}
