package workshop;

import bench.source.NodeSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The Java package {@code raft}, on which a service runs: {@code ServiceNode}, the solutions of stage 8 below it,
 * and {@code ServiceClient}.
 *
 * <p>The chapters' classes are in the unnamed package, from which a Maven project cannot import. A workspace gets this
 * package too, because its given code may be older, or edited.
 */
public final class RaftPackage {
    public static final String NAME = "raft";

    private static final List<String> PUBLIC_FILES = List.of("ServiceNode.java", "ServiceClient.java");

    /** A script's lines that mean nothing in a library. The kernel is there already. */
    private static final Pattern SCRIPT_LINE =
            Pattern.compile("(?m)^//(/usr/bin/env|JAVA|DEPS|MAIN|SOURCES \\S*shared/node/).*\\n");

    private RaftPackage() {}

    /** Returns the text of each source file by its name. The files name each other in {@code //SOURCES} lines. */
    public static Map<String, String> sources(Path course) {
        var originals = new TreeMap<Path, Path>();
        for (String name : PUBLIC_FILES) {
            Path file = course.resolve("challenges", "raft", name);
            originals.put(file.getFileName(), file);
            ExerciseSource.addParts(file, originals);
        }

        var sources = new TreeMap<String, String>();
        originals.forEach((path, original) -> sources.put(path.getFileName().toString(), inPackage(original)));
        return sources;
    }

    private static String inPackage(Path original) {
        String script = ExerciseSource.forWorkspace(original).replace("../" + NodeSource.GIVEN_FOLDER + "/", "");
        return "package " + NAME + ";\n\n"
                + SCRIPT_LINE.matcher(script).replaceAll("").stripLeading();
    }
}
