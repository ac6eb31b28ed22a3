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

/** Finds the files beside a node that declare what the compiler could not find, and says how to include them. */
final class MissingSources {
    private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w+(\\.\\w+)*", Pattern.UNICODE_CHARACTER_CLASS);

    private MissingSources() {}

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
     * Returns a paragraph for each file that should be included.
     *
     * @param compiled the node's file, followed by those that it includes already
     */
    static List<String> advice(List<String> unresolvedNames, List<NodeSource> compiled) {
        List<Path> included = compiled.stream()
                .map(source -> source.file().toAbsolutePath().normalize())
                .toList();
        Path node = included.getFirst();
        return unresolvedNames.stream()
                .distinct()
                .flatMap(name -> fileDeclaring(name, node.getParent()).stream())
                .filter(file -> !included.contains(file))
                .distinct()
                .map(file -> node.getParent().relativize(file).toString().replace('\\', '/'))
                .map(file -> file + " is not compiled with your node. Add this line to the header of "
                        + node.getFileName() + ", above the imports and not indented:\n//SOURCES " + file)
                .toList();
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
