package bench.support;

import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the top folder of the repository that the running script came from.
 *
 * <p>Our launcher passes that folder as a system property. A stock JBang tells a script nothing about its sources, and
 * runs it from a cache. However, it puts a local jar on the class path without copying it. So the part Core names
 * a jar that holds only a marker, and the marker's URL leads back to the repository.
 */
public final class Location {
    /** The file name of the jar that holds the marker. */
    public static final String JAR = "location.jar";

    /** What to tell the user if {@link #find} finds nothing. */
    public static final String NOT_FOUND = "cannot find the course's files. Run this through the ./jbang of a clone or"
            + " of the offline archive, or give JBang the path of a clone's jbang-catalog.json.";

    private static final String MARKER = "/gossip-glomers.location";

    private Location() {}

    /** Tries the launcher's property, then the marker, then the working directory and the folders above it. */
    public static Optional<Path> find() {
        return Optional.ofNullable(System.getProperty("bench.root"))
                .map(root -> Path.of(root).normalize())
                .or(Location::aboveMarker)
                .or(Location::aboveWorkingDirectory);
    }

    private static Optional<Path> aboveMarker() {
        URL marker = Location.class.getResource(MARKER);
        if (marker == null || !marker.getProtocol().equals("jar")) {
            return Optional.empty();
        }
        String entry = marker.getPath();
        Path jar = Path.of(URI.create(entry.substring(0, entry.lastIndexOf("!/"))));
        return nearestRoot(jar.normalize());
    }

    private static Optional<Path> aboveWorkingDirectory() {
        return nearestRoot(Path.of("").toAbsolutePath());
    }

    private static Optional<Path> nearestRoot(Path start) {
        return Stream.iterate(start, folder -> folder != null, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("jbang-catalog.json")))
                .filter(folder -> Files.isDirectory(folder.resolve("challenges")))
                .findFirst();
    }
}
