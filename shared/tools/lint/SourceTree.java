package tools.lint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layout of the repository: where the project's Java files are, and what kind each one is.
 *
 * @param root the absolute path of the repository
 */
record SourceTree(Path root) {
    /** Any other top-level folder belongs to a learner, and is not checked. */
    private static final List<String> PROJECT_FOLDERS = List.of(".jbang", "challenges", "docs", "shared", "tests");

    enum Kind {
        /** A class in a package, which the compiler can find on the {@link SourceTree#sourcePath}. */
        LIBRARY,
        /** A node that JBang runs, or a file that such a node names in {@code //SOURCES}. */
        SCRIPT,
        /** A test, a fixture of one, or a script whose libraries are too large for lint to download. */
        TEST
    }

    List<Path> javaFiles() throws IOException {
        var found = new ArrayList<Path>();
        for (var name : PROJECT_FOLDERS) {
            var folder = root.resolve(name);
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.filter(SourceTree::isJavaFile).sorted().forEach(found::add);
                }
            }
        }
        return found;
    }

    Kind kindOf(Path file) {
        var relative = root.relativize(file);
        if (relative.startsWith("tests")) {
            return Kind.TEST;
        }
        if (relative.startsWith("shared")
                || relative.startsWith(".jbang")
                || relative.startsWith("docs/site")
                || (relative.startsWith("docs/puzzles") && !relative.startsWith("docs/puzzles/nodes"))
                || relative.startsWith("docs/scenarios")) {
            return Kind.LIBRARY;
        }
        return Kind.SCRIPT;
    }

    /** The folders that contain the top-level packages, such as {@code node} and {@code site}. */
    List<Path> sourcePath() {
        return List.of(root.resolve("shared"), root.resolve("shared/broker/patch"), root.resolve("docs"));
    }

    private static boolean isJavaFile(Path file) {
        return file.toString().endsWith(".java") && Files.isRegularFile(file);
    }
}
