package score;

import bench.source.ScriptHeader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import text.Utf8;

/**
 * Copies a node's sources with one {@link Constant} changed. {@code score --sweep} and the chapters' knobs measure such
 * copies, so neither edits the original.
 */
public final class TunedNode {
    private static final Pattern KERNEL = Pattern.compile("(?:.*/)?(shared/(?:node|kv)/.*)");
    private static final Pattern SHEBANG = Pattern.compile("\\A///usr/bin/env.*");

    /** The judge supplies the kernel anywhere. For JBang, this leads there from a copy in {@code build/knobs/NAME}. */
    private static final String PATH_TO_COURSE = "../../../../";

    private final Map<Path, String> sources = new LinkedHashMap<>();
    private final Map<String, Constant> constants = new LinkedHashMap<>();

    /** Reads a node's file, and those that it names in {@code //SOURCES}. */
    public TunedNode(Path file) throws IOException {
        read(file.toAbsolutePath().normalize());
    }

    private void read(Path file) throws IOException {
        if (sources.containsKey(file)) {
            return;
        }
        String text = Utf8.read(file);
        sources.put(file, text);
        ConstantFinder.in(file, text).forEach(constant -> constants.putIfAbsent(constant.name(), constant));
        for (String reference : new ScriptHeader(text).sources()) {
            if (!KERNEL.matcher(reference).matches()) {
                read(file.resolveSibling(reference).normalize());
            }
        }
    }

    /** Of two constants with one name, the first counts. The node's own file comes first, as its methods override. */
    public List<Constant> constants() {
        return List.copyOf(constants.values());
    }

    public Optional<Constant> constant(String name) {
        return Optional.ofNullable(constants.get(name));
    }

    /** Returns all of the node's code except this constant's value and the paths of its files. */
    String codeAround(Constant constant) {
        return sources.keySet().stream()
                .map(file -> text(file, constant, ""))
                .flatMap(String::lines)
                .filter(line -> !line.startsWith("//"))
                .collect(Collectors.joining("\n"));
    }

    /**
     * Writes a copy of the node. Each source gets a numbered folder, because two may have the same name.
     *
     * @param fileName the name for the copy of the node's own file
     * @return that copy
     */
    public Path write(Path folder, String fileName, Constant constant, BigDecimal value) throws IOException {
        var copies = new LinkedHashMap<Path, String>();
        for (Path file : sources.keySet()) {
            copies.put(file, copies.size() + "/" + (copies.isEmpty() ? fileName : file.getFileName()));
        }
        var written = new ArrayList<Path>();
        for (Path file : sources.keySet()) {
            String text = new ScriptHeader(text(file, constant, constant.expression(value)))
                    .replaceWords("SOURCES", reference -> relocated(file, reference, copies));
            Path copy = folder.resolve(copies.get(file));
            Files.createDirectories(copy.getParent());
            Files.writeString(copy, SHEBANG.matcher(text).replaceFirst("// A copy with one constant changed."));
            written.add(copy);
        }
        return written.getFirst();
    }

    private String text(Path file, Constant constant, String expression) {
        String text = sources.get(file);
        if (!file.equals(constant.file())) {
            return text;
        }
        return text.substring(0, constant.start()) + expression + text.substring(constant.end());
    }

    private static String relocated(Path file, String reference, Map<Path, String> copies) {
        Matcher kernel = KERNEL.matcher(reference);
        if (kernel.matches()) {
            return PATH_TO_COURSE + kernel.group(1);
        }
        return "../" + copies.get(file.resolveSibling(reference).normalize());
    }
}
