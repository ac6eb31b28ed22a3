package api;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry under "What is public" in {@code docs/testing.adoc}.
 *
 * @param name without its package, such as {@code Effect.Fate}
 * @param member the name of the only method or constructor that this entry makes public, unless it lists the whole type
 */
record ListedType(Path file, String name, Optional<String> member) {
    private static final Pattern ROW = Pattern.compile("^\\|`(.+?)` \\|(.*)$", Pattern.MULTILINE);

    static List<ListedType> all() throws IOException {
        String page = Files.readString(Path.of("docs/testing.adoc"));
        Matcher row = ROW.matcher(page).region(page.indexOf("[[public]]"), page.indexOf("[[labels]]"));
        var types = new ArrayList<ListedType>();
        while (row.find()) {
            String place = row.group(1);
            String folder = place.contains("/") ? place : "shared/" + place.replace('.', '/');
            for (String entry : row.group(2).replace("`", "").split(", ")) {
                types.add(parse(folder, entry));
            }
        }
        return types;
    }

    /** @param entry such as {@code Effect.Fate}, {@code Stage.workloadOf()} or {@code new Script()} */
    static ListedType parse(String folder, String entry) {
        String path = entry.replace("new ", "").replace("()", "");
        String last = path.substring(path.lastIndexOf('.') + 1);
        String name = path.replaceFirst("\\.[a-z]\\w*$", "");
        Path file = Path.of(folder, name.split("\\.")[0] + ".java");
        return new ListedType(file, name, entry.endsWith("()") ? Optional.of(last) : Optional.empty());
    }

    /** Returns the name by which a program imports the type, if that is in {@code shared}. */
    String qualifiedName() {
        return Path.of("shared")
                .relativize(file.resolveSibling(name))
                .toString()
                .replace(File.separatorChar, '.');
    }

    /** The path is promised as well as the name, because {@code //SOURCES} lines depend on it. */
    String heading() {
        return file.toString().replace('\\', '/') + " " + name;
    }
}
