package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies a node's sources with one duration changed, so that a {@link Knob} measures the chapter's own code. */
public final class TunedNode {
    private static final Pattern SOURCES = Pattern.compile("(?<=^//SOURCES )\\S+", Pattern.MULTILINE);
    private static final Pattern SHEBANG = Pattern.compile("\\A///usr/bin/env.*");
    private static final Path KERNEL = Path.of("shared");

    /** The digits of the duration, and the file that has them. */
    private record Literal(Path file, MatchResult match) {}

    private final Path root;
    private final Knob.Design design;

    /** The node's own file comes first, so that a method is found before the one that it overrides. */
    private final Map<Path, String> sources = new LinkedHashMap<>();

    private final Literal literal;

    /** @throws BrokenBook if the sources do not define the design's duration */
    public TunedNode(Path root, Knob.Design design) throws IOException {
        this.root = root;
        this.design = design;
        read(design.file());
        this.literal = findLiteral();
    }

    private void read(Path file) throws IOException {
        if (sources.containsKey(file)) {
            return;
        }
        String text = Files.readString(root.resolve(file));
        sources.put(file, text);
        for (MatchResult directive : SOURCES.matcher(text).results().toList()) {
            if (!folderOf(file, directive.group()).startsWith(KERNEL)) {
                read(file.resolveSibling(directive.group()).normalize());
            }
        }
    }

    /** The last part of a reference may be a wildcard, which is not a valid path on Windows. */
    private static Path folderOf(Path file, String reference) {
        return file.resolveSibling(reference.substring(0, reference.lastIndexOf('/') + 1))
                .normalize();
    }

    private Literal findLiteral() {
        Pattern definition = Pattern.compile(
                "Duration " + design.member() + "(?: =|\\(\\) \\{\\s*return) Duration\\.ofMillis\\((\\d+)\\);");
        for (Map.Entry<Path, String> source : sources.entrySet()) {
            Matcher match = definition.matcher(source.getValue());
            if (match.find()) {
                return new Literal(source.getKey(), match.toMatchResult());
            }
        }
        throw new BrokenBook(List.of(design.file() + ":1: a knob needs " + design.member()
                + " to be Duration.ofMillis(N): restore it, or change :knob-design-" + design.name() + ":"));
    }

    /** Returns the duration in the unchanged code. */
    public int originalMillis() {
        return Integer.parseInt(literal.match().group(1));
    }

    /** Writes the node to {@code copy}, which is relative to the repository, and its other sources beside it. */
    public void write(Path copy, int millis) throws IOException {
        Path folder = copy.getParent();
        Files.createDirectories(root.resolve(folder));
        for (Path file : sources.keySet()) {
            var text = new StringBuilder(sources.get(file));
            if (file.equals(literal.file())) {
                text.replace(literal.match().start(1), literal.match().end(1), String.valueOf(millis));
            }
            String moved = SOURCES.matcher(text).replaceAll(directive -> relocate(file, directive.group(), folder));
            Path target = file.equals(design.file()) ? copy : folder.resolve(file.getFileName());
            Files.writeString(
                    root.resolve(target),
                    SHEBANG.matcher(moved).replaceFirst("// A copy that ./jbang book --knob overwrites."));
        }
    }

    private static String relocate(Path file, String reference, Path newFolder) {
        String name = reference.substring(reference.lastIndexOf('/') + 1);
        Path folder = folderOf(file, reference);
        if (!folder.startsWith(KERNEL)) {
            return name;
        }
        return newFolder.relativize(folder).toString().replace('\\', '/') + "/" + name;
    }
}
