package workshop.play;

import bench.regression.TestFile;
import bench.support.Repository;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The name of a downloaded test, and what the user does with it.
 *
 * @param folder where the file belongs
 * @param command runs it there
 */
record SavedTest(String className, String folder, String command) {
    /**
     * A workspace has its tests in {@code test}, because Maven compiles {@code src} without JUnit.
     *
     * @param run tells this run from others, so that their tests can share a folder
     */
    static SavedTest of(Path nodeFile, String run) {
        String className = "Played%08XTest".formatted(run.hashCode());
        Path own = nodeFile.toAbsolutePath().normalize().getParent();
        Path tests = own.resolveSibling("test");
        Path folder = own.endsWith("src") && Files.exists(own.resolveSibling("pom.xml")) ? tests : own;
        Path here = Path.of("").toAbsolutePath();
        Path shown = folder.startsWith(here) && !folder.equals(here) ? here.relativize(folder) : folder;
        String command = TestFile.command(Repository.launcher(), shown.resolve(className + ".java"));
        return new SavedTest(className, shown.toString(), command);
    }
}
