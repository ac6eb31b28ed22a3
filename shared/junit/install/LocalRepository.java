package junit.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import junit.library.Jars;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** A folder with the layout of Maven's local repository. */
record LocalRepository(Path folder) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");

    /** Returns the repository that Maven would use: from its options, from the user's settings, or the default. */
    static LocalRepository ofUser(Path usualHome, Map<String, String> environment) throws IOException {
        String jvmOptions = environment.getOrDefault("MAVEN_OPTS", "");
        Optional<Path> named =
                property("maven.repo.local", environment.getOrDefault("MAVEN_ARGS", "") + " " + jvmOptions);
        if (named.isPresent()) {
            return new LocalRepository(named.get());
        }
        Path home = property("user.home", jvmOptions).orElse(usualHome);
        Path settings = home.resolve(".m2/settings.xml");
        return new LocalRepository(folderIn(settings)
                .map(text -> Path.of(interpolate(text, home, environment, settings)))
                .orElse(home.resolve(".m2/repository")));
    }

    private static Optional<Path> property(String name, String options) {
        return Pattern.compile(Pattern.quote("-D" + name + "=") + "(?:\"([^\"]+)\"|(\\S+))")
                .matcher(options)
                .results()
                .findFirst()
                .map(option -> Path.of(option.group(1) != null ? option.group(1) : option.group(2)));
    }

    private static Optional<String> folderIn(Path settings) throws IOException {
        if (!Files.isRegularFile(settings)) {
            return Optional.empty();
        }
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // The default one also prints each error.
            Node element = parser.parse(settings.toFile())
                    .getElementsByTagName("localRepository")
                    .item(0);
            return Optional.ofNullable(element)
                    .map(found -> found.getTextContent().strip())
                    .filter(text -> !text.isEmpty());
        } catch (SAXException | ParserConfigurationException e) {
            throw unusable(settings, "is not valid XML (" + e.getMessage() + ")");
        }
    }

    private static String interpolate(String text, Path home, Map<String, String> environment, Path settings) {
        return PLACEHOLDER.matcher(text).replaceAll(placeholder -> {
            String name = placeholder.group(1);
            String value =
                    name.equals("user.home") ? home.toString() : environment.get(name.replaceFirst("^env\\.", ""));
            if (value == null) {
                throw unusable(settings, "uses " + placeholder.group() + ", which has no value here");
            }
            return Matcher.quoteReplacement(value);
        });
    }

    private static UserError unusable(Path settings, String problem) {
        return UserError.ofInput(settings + " " + problem + ". Name your local repository with --repository DIR.");
    }

    /** Writes the jar, the sources jar and the pom, and returns their folder. */
    Path install(Artifact artifact) throws IOException {
        Coordinates coordinates = artifact.coordinates();
        Path target = Files.createDirectories(folder.resolve(coordinates.group().replace('.', '/'))
                .resolve(coordinates.name())
                .resolve(coordinates.version()));
        String name = coordinates.name() + "-" + coordinates.version();
        Jars.write(target.resolve(name + ".jar"), artifact.contents().binaries());
        Jars.write(target.resolve(name + "-sources.jar"), artifact.contents().sources());
        Jars.replace(target.resolve(name + ".pom"), artifact.pom().getBytes(UTF_8));
        return target;
    }
}
