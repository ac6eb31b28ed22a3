package api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What programs may rely on, as entries under headings. In a file, the entries are indented. */
final class ApiList {
    private static final String HEADER = "# API list, format 1. See \"Compatibility\" in docs/carrying-on.adoc.";
    private static final String INDENT = "  ";

    private final Map<String, Set<String>> entriesByHeading = new TreeMap<>();

    static ApiList read(Path file) throws IOException {
        var list = new ApiList();
        String heading = "";
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(INDENT)) {
                list.add(heading, List.of(line.strip()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                heading = line;
                list.add(heading, List.of());
            }
        }
        return list;
    }

    void add(String heading, Collection<String> entries) {
        entriesByHeading.computeIfAbsent(heading, _ -> new TreeSet<>()).addAll(entries);
    }

    /** Returns the entries that {@code other} lacks, each as {@code heading: entry}. */
    List<String> missingFrom(ApiList other) {
        var missing = new ArrayList<String>();
        entriesByHeading.forEach((heading, entries) -> {
            Set<String> others = other.entriesByHeading.getOrDefault(heading, Set.of());
            for (String entry : entries) {
                if (!others.contains(entry)) {
                    missing.add(heading + ": " + entry);
                }
            }
        });
        return missing;
    }

    void write(Path file) throws IOException {
        var lines = new ArrayList<>(List.of(HEADER));
        entriesByHeading.forEach((heading, entries) -> {
            lines.add(heading);
            entries.forEach(entry -> lines.add(INDENT + entry));
        });
        Files.writeString(file, String.join("\n", lines) + "\n");
    }
}
