package workshop.sandbox;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of a JDK. A distribution keeps some of them in {@code /etc}, behind links and includes. */
final class JdkFiles {
    private static final Pattern SYSTEM_PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    private JdkFiles() {}

    /** Returns the JDK's folder, the targets of its links, and the files that its {@code java.security} includes. */
    static List<Path> of(Path home) throws IOException {
        var files = new LinkedHashSet<>(List.of(home));
        try (Stream<Path> tree = Files.walk(home)) {
            for (Path link : tree.filter(Files::isSymbolicLink).toList()) {
                files.add(link.resolveSibling(Files.readSymbolicLink(link)).normalize());
            }
        }
        var security = new LinkedHashSet<Path>();
        addWithIncludes(home.resolve("conf/security/java.security"), security);
        files.addAll(security);
        return List.copyOf(files);
    }

    private static void addWithIncludes(Path file, Set<Path> found) throws IOException {
        if (!Files.isRegularFile(file)) {
            return;
        }
        Path real = file.toRealPath();
        boolean isNew = !found.contains(real);
        found.addAll(List.of(file.normalize(), real));
        if (isNew) {
            for (String include : includesIn(real)) {
                addWithIncludes(real.resolveSibling(expanded(include)), found);
            }
        }
    }

    /** The key {@code include} can occur many times, and a map would keep only the last. */
    private static List<String> includesIn(Path file) throws IOException {
        var includes = new ArrayList<String>();
        Properties parser = new Properties() {
            private static final long serialVersionUID = 1;

            @Override
            public synchronized Object put(Object key, Object value) {
                if (key.equals("include")) {
                    includes.add(value.toString());
                }
                return null;
            }
        };
        try (InputStream in = Files.newInputStream(file)) {
            parser.load(in);
        }
        return includes;
    }

    private static String expanded(String path) {
        return SYSTEM_PROPERTY
                .matcher(path)
                .replaceAll(name -> Matcher.quoteReplacement(System.getProperty(name.group(1), "")));
    }
}
