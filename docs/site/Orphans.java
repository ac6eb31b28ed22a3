package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files in {@code docs/measured} that no page includes or is built from. */
public final class Orphans {
    private static final Pattern REFERENCE = Pattern.compile("(?:include::|image::?)([^\\[\\s]+)\\[");
    private static final Path README = Path.of("README.adoc");

    private Orphans() {}

    /** Returns the orphans, relative to the repository. */
    public static List<Path> in(Path root) throws IOException {
        var used = new HashSet<>(new ScenarioRecordings(root).storedFiles());
        for (Course.Entry page : Course.written(root)) {
            used.add(page.source());
            used.addAll(referencedBy(root, page.source()));
            used.addAll(FailureReports.dataFiles(root, page.source()));
            used.addAll(Numbers.sources(root, page.source()));
        }
        if (Files.exists(root.resolve(README))) {
            used.addAll(referencedBy(root, README));
        }
        try (Stream<Path> files = Files.walk(root.resolve(Measurement.FOLDER))) {
            return files.filter(Files::isRegularFile)
                    .map(root::relativize)
                    .filter(file -> !used.contains(file))
                    .sorted()
                    .toList();
        }
    }

    /** Deletes the orphans, except AsciiDoc files directly in the folder: those may be pages that someone wrote. */
    public static void delete(Path root) throws IOException {
        for (Path orphan : in(root)) {
            boolean mayBePage = orphan.getParent().equals(Measurement.FOLDER)
                    && orphan.toString().endsWith(".adoc");
            if (!mayBePage) {
                Files.delete(root.resolve(orphan));
            }
        }
    }

    /** Returns the files that a page includes or shows as images, relative to the repository. */
    static Set<Path> referencedBy(Path root, Path page) throws IOException {
        return Set.copyOf(REFERENCE
                .matcher(Files.readString(root.resolve(page)))
                .results()
                .map(reference -> page.resolveSibling(reference.group(1)).normalize())
                .toList());
    }
}
