package junit.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/** What a test of a node needs besides the kernel: the simulator, the judge and the JUnit extension. */
public final class SimulatorLibrary {
    /** The packages that only the verbs use. */
    private static final List<String> LEFT_OUT = List.of(
            "bench/debug/",
            "bench/gallery/",
            "bench/launch/",
            "bench/maelstrom/",
            "junit/install/",
            "junit/library/",
            "junit/testnode/");

    private SimulatorLibrary() {}

    /** Writes one jar with the classes and their sources, so that an IDE can show both without a Maven repository. */
    public static void write(Path course, Path jar) throws IOException {
        Contents contents = contents(course.resolve("shared").toAbsolutePath());
        var entries = new TreeMap<>(contents.binaries());
        entries.putAll(contents.sources());
        Jars.write(jar, entries);
    }

    public static Contents contents(Path shared) throws IOException {
        Contents contents = Contents.of(shared, List.of("junit", "sim", "bench", "text"));
        for (String folder : LEFT_OUT) {
            contents.binaries().keySet().removeIf(name -> name.startsWith(folder));
            contents.sources().keySet().removeIf(name -> name.startsWith(folder));
        }
        return contents;
    }
}
