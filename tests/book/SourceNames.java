package book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The identifiers in our Java sources, outside comments and strings. It reads the text and not the classes, because the
 * nodes are not on the tests' class path.
 */
final class SourceNames {
    private static final List<String> FOLDERS = List.of("challenges", "docs", "shared", "tests");

    /** Matches a comment, a text block, a string or a character. */
    private static final Pattern NOT_CODE = Pattern.compile(
            "//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)'", Pattern.DOTALL);

    private static final Pattern IDENTIFIER = Pattern.compile("([A-Za-z_]\\w*)");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record) ([A-Z]\\w*)");
    private static final Pattern SUPERTYPE = Pattern.compile("\\b(?:extends|implements) ([A-Z]\\w*)");

    private record SourceFile(Set<String> identifiers, Set<String> supertypes) {}

    private final Set<String> identifiers = new HashSet<>();
    private final Map<String, List<SourceFile>> filesByType = new HashMap<>();

    SourceNames() throws IOException {
        for (String folder : FOLDERS) {
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.filter(SourceNames::isJava).toList()) {
                    add(codeOf(Files.readString(file)));
                }
            }
        }
    }

    static Set<String> identifiersIn(String source) {
        return find(IDENTIFIER, codeOf(source));
    }

    boolean contains(String identifier) {
        return identifiers.contains(identifier);
    }

    boolean declaresType(String name) {
        return filesByType.containsKey(name);
    }

    /** Whether the name occurs in a file that declares this type or one of its supertypes. */
    boolean hasMember(String type, String name) {
        return hasMember(type, name, new HashSet<>());
    }

    private boolean hasMember(String type, String name, Set<String> visited) {
        boolean isNew = visited.add(type);
        if (!isNew) {
            return false;
        }
        return filesByType.getOrDefault(type, List.of()).stream()
                .anyMatch(file -> file.identifiers().contains(name)
                        || file.supertypes().stream().anyMatch(supertype -> hasMember(supertype, name, visited)));
    }

    private static boolean isJava(Path file) {
        return file.toString().endsWith(".java");
    }

    private void add(String code) {
        var file = new SourceFile(find(IDENTIFIER, code), find(SUPERTYPE, code));
        identifiers.addAll(file.identifiers());
        for (String type : find(TYPE, code)) {
            filesByType.computeIfAbsent(type, _ -> new ArrayList<>()).add(file);
        }
    }

    private static String codeOf(String source) {
        return NOT_CODE.matcher(source).replaceAll(" ");
    }

    private static Set<String> find(Pattern pattern, String code) {
        return pattern.matcher(code).results().map(match -> match.group(1)).collect(Collectors.toSet());
    }
}
