package workshop;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Joins a node and the parts that it names in {@code //SOURCES} into one file, because a workspace has a copy of the
 * kernel but not of the course's solutions.
 */
final class SingleFile {
    private static final String SOURCES = "//SOURCES ";

    /**
     * A source in three sections.
     *
     * @param header the directives and comments above the imports
     */
    private record Source(List<String> header, List<String> imports, String types) {
        static Source parse(String text) {
            var header = new ArrayList<String>();
            var imports = new ArrayList<String>();
            List<String> lines = text.lines().toList();
            int next = 0;
            while (next < lines.size() && isAboveTypes(lines.get(next))) {
                String line = lines.get(next);
                if (line.startsWith("import ")) {
                    imports.add(line);
                } else {
                    header.add(line);
                }
                next++;
            }
            return new Source(header, imports, String.join("\n", lines.subList(next, lines.size())) + "\n");
        }

        private static boolean isAboveTypes(String line) {
            return line.isBlank() || line.startsWith("//") || line.startsWith("import ");
        }
    }

    private SingleFile() {}

    /** Returns the node's types followed by those of its parts. A node without parts is returned as it is. */
    static String read(Path file) throws IOException {
        var sources = new LinkedHashMap<Path, Source>();
        collect(file, sources);
        if (sources.size() == 1) {
            return TextFiles.read(file);
        }
        Comparator<String> staticFirst = Comparator.comparing(line -> !line.startsWith("import static "));
        var imports = new TreeSet<>(staticFirst.thenComparing(Comparator.naturalOrder()));
        sources.values().forEach(source -> imports.addAll(source.imports()));
        List<String> header = sources.firstEntry().getValue().header().stream()
                .filter(line -> !namesPart(line))
                .toList();
        List<String> types = sources.values().stream().map(Source::types).toList();
        return String.join("\n", header).strip() + "\n\n" + String.join("\n", imports) + "\n\n"
                + String.join("\n", types);
    }

    private static void collect(Path file, Map<Path, Source> sources) throws IOException {
        Path key = file.toAbsolutePath().normalize();
        if (sources.containsKey(key)) {
            return;
        }
        Source source = Source.parse(TextFiles.read(file));
        sources.put(key, source);
        for (String line : source.header()) {
            if (namesPart(line)) {
                collect(file.resolveSibling(line.substring(SOURCES.length()).strip()), sources);
            }
        }
    }

    private static boolean namesPart(String line) {
        return line.startsWith(SOURCES) && !line.matches(".*shared/(node|kv)/.*");
    }
}
