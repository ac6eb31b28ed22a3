package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.support.MarkedText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import text.Utf8;
import workshop.TextFiles;

/**
 * The text of an AsciiDoc file of the course. {@link Parts} lists what its generated parts can hold.
 *
 * @param source relative to the repository's top folder, {@code root}
 */
public record Page(Path root, Path source, String text) {
    /** Returns the files that can have generated parts: the book's pages and the READMEs. */
    public static List<Path> all(Path root) {
        Stream<Path> book = Course.written(root).stream().map(Course.Entry::source);
        Stream<Path> readmes =
                Stream.of("", "challenges", "challenges/variants").map(folder -> Path.of(folder, "README.adoc"));
        return Stream.concat(book, readmes)
                .filter(page -> Files.exists(root.resolve(page)))
                .toList();
    }

    /**
     * Keeps a byte order mark and the line endings, so that {@link #save} changes only the generated parts.
     *
     * @throws BrokenBook if the file is not UTF-8
     */
    public static Page read(Path root, Path source) throws IOException {
        Path file = root.resolve(source);
        try {
            return new Page(root, source, Files.readString(file));
        } catch (CharacterCodingException e) {
            int line = Press.lineWith(UTF_8.newDecoder().replacement(), file);
            throw new BrokenBook(List.of(source + ":" + line + ": " + Utf8.OTHER_ENCODING));
        }
    }

    /** @throws BrokenBook if a marker is damaged or a part was edited */
    public MarkedText marked() {
        try {
            return new MarkedText(text, "book", UTF_8);
        } catch (MarkedText.Damage damage) {
            throw problem(damage.line(), damage.getMessage() + " Then run ./jbang book --redraw.");
        }
    }

    /** Returns this page with new contents in some of its parts, which are named by their sources. */
    Page with(Map<String, String> contents) {
        return new Page(root, source, marked().filled(part -> contents.getOrDefault(part.source(), part.content())));
    }

    /** Returns this page with a new, empty part below its title. */
    Page withHeaderPart(String partSource) {
        String markers = "\n// book:begin " + partSource + "\n// book:end\n";
        return new Page(root, source, text.replaceFirst("\\R", markers.replace("\n", MarkedText.lineEnding(text))));
    }

    /** Returns the line of this page that became {@code line} when its parts were filled again. */
    int lineBefore(Page filled, int line) {
        List<MarkedText.Part> before = marked().parts();
        List<MarkedText.Part> after = filled.marked().parts();
        int shift = 0;
        for (int i = 0; i < after.size() && after.get(i).endLine() <= line; i++) {
            shift = after.get(i).endLine() - before.get(i).endLine();
        }
        return line - shift;
    }

    /** Replaces the file atomically, if its text differs. */
    void save() throws IOException {
        if (!equals(read(root, source))) {
            TextFiles.replace(root.resolve(source), text.getBytes(UTF_8));
        }
    }

    BrokenBook problem(int line, String message) {
        return new BrokenBook(List.of(source + ":" + line + ": " + message));
    }
}
