package bench.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import node.Json;

/** Where this clone is. */
public final class Repository {
    /** A workspace's own launcher sets this variable to its folder. */
    public static final String WORKSPACE_VARIABLE = "GOSSIP_GLOMERS_WORKSPACE";

    private static final String CATALOG = "jbang-catalog.json";

    private Repository() {}

    /**
     * The top folder of the clone or of the unpacked archive: see {@link Location}.
     *
     * @throws UserError where there is none
     */
    public static Path root() {
        return Location.find().map(Repository::shortened).orElseThrow(() -> new UserError(Location.NOT_FOUND));
    }

    /**
     * The launcher, as a shell in the working directory has to be given it. Inside the workspace whose launcher the user
     * ran, it is that one.
     */
    public static String launcher() {
        Path here = Path.of("").toAbsolutePath();
        Path folder = Optional.ofNullable(System.getenv(WORKSPACE_VARIABLE))
                .map(workspace -> Path.of(workspace).normalize())
                .filter(here::startsWith)
                .map(here::relativize)
                .orElseGet(Repository::root);
        return Shell.jbangIn(folder);
    }

    /** The verbs and stages that can be run here, by their names. */
    public static Collection<String> verbsAndStages() {
        var catalog = Json.MAPPER.readTree(root().resolve(CATALOG).toFile());
        return catalog.get("aliases").propertyNames();
    }

    /** Whether this is the offline archive, which lists the verbs that it leaves out. */
    public static boolean isArchive() {
        return Files.exists(root().resolve("lib/omitted"));
    }

    /** As a person in the working directory would write it. */
    private static Path shortened(Path path) {
        var here = Path.of("").toAbsolutePath();
        return path.startsWith(here) ? here.relativize(path) : path;
    }
}
