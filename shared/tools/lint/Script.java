package tools.lint;

import bench.source.ScriptHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import text.Utf8;

/**
 * A file with the other files that JBang compiles it with. Scripts cannot be compiled all together, because many of
 * them declare classes with the same name.
 *
 * @param sources the file itself, and every file that its {@code //SOURCES} lines name, directly or indirectly
 */
record Script(Set<Path> sources) {
    /** Tells a file that can be run from a part, which may compile only together with a script that uses it. */
    static boolean isRunnable(Path file) throws IOException {
        ScriptHeader header = header(file);
        return !header.values("MAIN").isEmpty() || header.text().startsWith("///usr/bin/env");
    }

    static Script of(Path file) throws IOException {
        var sources = new LinkedHashSet<Path>();
        var pending = new ArrayDeque<>(List.of(file));
        while (!pending.isEmpty()) {
            var next = pending.remove();
            boolean isNew = sources.add(next);
            if (isNew) {
                pending.addAll(namedSources(next));
            }
        }
        return new Script(sources);
    }

    /**
     * Leaves out whole packages: a node may name only those in {@code shared}, which are on the source path.
     * Leaves out missing files too, so that the compiler reports the line that needs them.
     */
    private static List<Path> namedSources(Path file) throws IOException {
        return header(file).sources().stream()
                .filter(name -> !name.contains("*") && !name.endsWith("/package-info.java"))
                .map(name -> file.resolveSibling(name).normalize())
                .filter(Files::isRegularFile)
                .toList();
    }

    /** Tolerates bytes that are not UTF-8, so that the compiler can report them with their line. */
    private static ScriptHeader header(Path file) throws IOException {
        return new ScriptHeader(Utf8.lenient(Files.readAllBytes(file)));
    }
}
