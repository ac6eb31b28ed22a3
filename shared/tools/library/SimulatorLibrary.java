package tools.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a test of a node needs besides the kernel: the simulator, the judge and the JUnit extension. */
public final class SimulatorLibrary {
    /** The packages of the judge that only the verbs use. */
    private static final Set<String> LEFT_OUT = Set.of("bench/debug", "bench/launch", "bench/maelstrom");

    private SimulatorLibrary() {}

    /** Writes one jar with the classes and their sources, so that an IDE can show both without a Maven repository. */
    public static void write(Path course, Path jar) throws IOException {
        Contents contents = contents(course.resolve("shared").toAbsolutePath());
        var entries = new TreeMap<>(contents.binaries());
        entries.putAll(contents.sources());
        Jars.write(jar, entries);
    }

    public static Contents contents(Path shared) throws IOException {
        return Contents.of(shared, folders(shared));
    }

    private static List<String> folders(Path shared) throws IOException {
        try (Stream<Path> entries = Files.list(shared.resolve("bench"))) {
            Stream<String> judge = entries.filter(entry -> Files.exists(entry.resolve("package-info.java")))
                    .map(entry -> "bench/" + entry.getFileName())
                    .filter(name -> !LEFT_OUT.contains(name));
            return Stream.concat(Stream.of("junit", "sim"), judge).toList();
        }
    }
}
