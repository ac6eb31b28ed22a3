package bench.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;

/** Finds the files, beside a node or given to it, that declare what the compiler could not find. */
final class MissingSources {
    private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w+(\\.\\w+)*", Pattern.UNICODE_CHARACTER_CLASS);

    private static final Pattern REFORMATTED_DIRECTIVE =
            Pattern.compile("(?m)^(\\h*//\\h+|\\h+//)SOURCES\\h+(\\S+\\.java)");

    private MissingSources() {}

    /** Explains the errors of a file in which a formatter has turned a needed directive into a plain comment. */
    private static Optional<String> reformattedHeader(NodeSource source) {
        return REFORMATTED_DIRECTIVE
                .matcher(source.text())
                .results()
                .filter(directive -> !directive.group(2).matches(".*shared/(node|kv)/.*"))
                .findFirst()
                .map(directive -> source.file() + ": \"" + directive.group() + "\" is a plain comment, so that file is"
                        + " not compiled.\nWrite every //SOURCES line without a space before or after the slashes. If"
                        + " your editor adds one, turn off its formatting of comments.");
    }

    /** Returns the name that an error in {@code source} could not resolve, if it is an error of that kind. */
    static Optional<String> unresolvedName(Diagnostic<?> error, NodeSource source) {
        boolean isUnresolved = error.getCode().startsWith("compiler.err.cant.resolve")
                || error.getCode().equals("compiler.err.doesnt.exist");
        if (!isUnresolved || error.getStartPosition() < 0 || error.getEndPosition() < error.getStartPosition()) {
            return Optional.empty();
        }
        String name = source.text().substring((int) error.getStartPosition(), (int) error.getEndPosition());
        return Optional.of(name).filter(QUALIFIED_NAME.asMatchPredicate());
    }

    /**
     * Returns a paragraph on the files that should be included, or the empty string.
     *
     * @param compiled the node's file, followed by those that it includes already
     */
    static String advice(List<String> unresolvedNames, List<NodeSource> compiled) {
        Optional<String> reformatted = compiled.stream()
                .flatMap(source -> reformattedHeader(source).stream())
                .findFirst();
        if (reformatted.isPresent() && !unresolvedNames.isEmpty()) {
            return reformatted.get() + "\n\n";
        }
        List<Path> included = compiled.stream()
                .map(source -> source.file().toAbsolutePath().normalize())
                .toList();
        Path node = included.getFirst();
        Path given = node.getParent().resolveSibling("given");
        List<String> files = unresolvedNames.stream()
                .distinct()
                .flatMap(name -> fileDeclaring(name, node.getParent()).or(() -> fileDeclaring(name, given)).stream())
                .filter(file -> !included.contains(file))
                .distinct()
                .map(file -> node.getParent().relativize(file).toString().replace('\\', '/'))
                .toList();
        if (files.isEmpty()) {
            return "";
        }
        String request = files.size() == 1
                ? " is not compiled with your node. Add this line"
                : " are not compiled with your node. Add these lines";
        return String.join(", ", files) + request + " to the header of " + node.getFileName()
                + ", above the imports and not indented:\n//SOURCES " + String.join("\n//SOURCES ", files) + "\n\n";
    }

    /** The name may be {@code Outbox}, {@code Outbox.Entry} or {@code util.Outbox}. */
    private static Optional<Path> fileDeclaring(String name, Path folder) {
        String[] parts = name.split("\\.");
        Path parent = folder;
        try {
            for (String part : parts) {
                Path file = parent.resolve(part + ".java");
                if (Files.isRegularFile(file)) {
                    return Optional.of(file);
                }
                parent = parent.resolve(part);
            }
            return searchFor(parts[0], folder);
        } catch (IOException | InvalidPathException e) {
            return Optional.empty(); // The compiler's own message still stands.
        }
    }

    /** A file may declare top-level types that it is not named after. */
    private static Optional<Path> searchFor(String type, Path folder) throws IOException {
        var declaration = Pattern.compile("(?m)^([a-z-]+ )*(class|record|interface|enum) " + type + "\\b");
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".java") && Files.isRegularFile(file))
                    .sorted()
                    .filter(file -> contains(file, declaration))
                    .findFirst();
        }
    }

    private static boolean contains(Path file, Pattern declaration) {
        try {
            return declaration.matcher(NodeSource.read(file).text()).find();
        } catch (SourceProblem e) {
            return false;
        }
    }
}
