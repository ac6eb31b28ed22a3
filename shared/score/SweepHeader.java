package score;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names that a node's {@code // sweep:} lines add to its constants. {@link gallery.Variant} describes those lines.
 *
 * @param aliases the constant that each other name stands for
 * @param choices the files that each name selects from, by position
 */
record SweepHeader(Map<String, String> aliases, Map<String, List<Path>> choices) {
    private static final Pattern LINE = Pattern.compile("^// sweep: (\\w+) (is|selects) (.+)$", Pattern.MULTILINE);

    static SweepHeader of(Path file, String text) {
        var header = new SweepHeader(new LinkedHashMap<>(), new LinkedHashMap<>());
        LINE.matcher(text).results().forEach(line -> {
            String rest = line.group(3).strip();
            if (line.group(2).equals("is")) {
                header.aliases.put(line.group(1), rest);
            } else {
                Stream<Path> files = Stream.of(rest.split(" +")).map(name -> file.resolveSibling(name + ".java"));
                header.choices.put(line.group(1), files.map(Path::normalize).toList());
            }
        });
        header.choices.values().removeIf(files -> !files.contains(file)); // A renamed copy is none of the choices.
        return header;
    }

    /** Returns a constant for each choice. Its value is the position of {@code file}. */
    List<Constant> selectors(Path file) {
        return choices.keySet().stream()
                .map(name -> {
                    BigDecimal position = BigDecimal.valueOf(choices.get(name).indexOf(file));
                    return new Constant(name, Constant.Type.INT, position, file, 0, 0);
                })
                .toList();
    }
}
