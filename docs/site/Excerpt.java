package site;

import static java.util.stream.Collectors.joining;

import bench.support.MarkedText.Part;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import text.Utf8;
import workshop.TextFiles;

/**
 * A part of a page that shows a file. With {@code #NAME} after the path, it shows only the lines between the comments
 * {@code tag::NAME[]} and {@code end::NAME[]}. With {@code #NAME()}, it shows that method of a formatted, top-level Java
 * class, with its comment. AsciiDoc is copied as it is, and any other file becomes a listing.
 */
record Excerpt(Page page, Part part) {
    /** Begins a line with a listing's path, first line, last line and caption. No source has this character. */
    static final String ORIGIN = "\u241e";

    static boolean isNamedBy(Part part) {
        return part.source().matches("[\\w./ -]+\\.\\w+(#[\\w-]+|#\\w+\\(\\))?");
    }

    /** Returns the file, relative to the repository. */
    Path file() {
        return page.source().resolveSibling(path()).normalize();
    }

    private String path() {
        return part.source().split("#")[0];
    }

    /** @throws BrokenBook if the file, its tag or its method is missing */
    String adoc(boolean withOrigin) throws IOException {
        if (!Files.isRegularFile(page.root().resolve(file()))) {
            throw page.problem(part.beginLine(), "file not found: " + file());
        }
        String text = read();
        List<String> lines = text.lines().toList();
        int begin = 0;
        int end = lines.size();
        if (part.source().endsWith("()")) {
            MatchResult method = methodIn(text);
            begin = (int) text.substring(0, method.start()).lines().count();
            end = begin + (int) method.group().lines().count();
        } else if (part.source().contains("#")) {
            String tag = part.source().split("#")[1];
            List<String> stripped = lines.stream().map(String::strip).toList();
            begin = stripped.indexOf("// tag::" + tag + "[]") + 1;
            end = stripped.indexOf("// end::" + tag + "[]");
            if (begin == 0 || end < begin) {
                throw page.problem(part.beginLine(), "tag \"" + tag + "\" is missing or not closed in " + file());
            }
        }
        String shown = atLeftMargin(lines.subList(begin, end));
        if (path().endsWith(".adoc")) {
            return shown;
        }
        if (withOrigin) {
            String origin = ORIGIN + file() + " " + (begin + 1) + " " + end + " " + distinctName();
            return listing(language(), origin + "\n" + shown);
        }
        return caption() + listing(language(), shown);
    }

    private String read() throws IOException {
        try {
            return TextFiles.normalized(Utf8.read(page.root().resolve(file())));
        } catch (Utf8.OtherEncodingException e) {
            throw page.problem(part.beginLine(), e.getMessage());
        }
    }

    /** Relies on the formatter, which indents a member's first and last line by four spaces. */
    private MatchResult methodIn(String text) {
        String name = part.source().split("[#(]")[1];
        String commentAndAnnotations = "(?:^ {4}(?:/\\*| \\*|@).*\n)*";
        String declaration = "^ {4}[\\w<][^=(\n]* " + name + "\\([^;{]*\\{\n";
        String body = "(?s:.*?)^ {4}}$";
        List<MatchResult> methods = Pattern.compile(commentAndAnnotations + declaration + body, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .toList();
        if (methods.size() != 1) {
            throw page.problem(part.beginLine(), "method \"" + name + "\" is missing or overloaded in " + file());
        }
        return methods.getFirst();
    }

    static String listing(String language, String lines) {
        return "[source," + language + "]\n----\n" + lines + "----\n";
    }

    private static String atLeftMargin(List<String> lines) {
        String code = lines.stream()
                .filter(line -> !line.strip().matches("// (tag|end)::[\\w-]+\\[]"))
                .collect(joining("\n"));
        return code.stripTrailing().stripIndent() + "\n";
    }

    private String language() {
        String extension = path().substring(path().lastIndexOf('.') + 1);
        return extension.equals("py") ? "python" : extension;
    }

    /** A chapter links to its own solution at the top. */
    private String caption() {
        boolean isSolution =
                Course.answerOf(page.source()).filter(file()::equals).isPresent();
        return isSolution ? "" : ".link:%s[%s]\n".formatted(path().replace(" ", "%20"), distinctName());
    }

    /** Returns the file's name, with its folder if the page lists another file of that name. */
    private String distinctName() {
        Path file = file();
        boolean hasNamesake = page.marked().parts().stream()
                .filter(Excerpt::isNamedBy)
                .map(other -> new Excerpt(page, other).file())
                .anyMatch(other -> !other.equals(file) && other.endsWith(file.getFileName()));
        int names = file.getNameCount();
        Path shown = file.subpath(Math.max(0, names - (hasNamesake ? 2 : 1)), names);
        return shown.toString().replace(File.separatorChar, '/');
    }
}
