package bench.gallery;

import bench.source.SourceProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A folder with one node per file. */
public final class NodeFolder {
    private NodeFolder() {}

    /** Returns the nodes' files, ordered by name. */
    public static List<Path> files(Path folder) throws SourceProblem {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new SourceProblem("the folder " + folder + " cannot be read: " + e.getMessage());
        }
    }
}
