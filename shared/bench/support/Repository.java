package bench.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Stream;
import node.Json;

/** Where this clone is. */
public final class Repository {
    private static final String CATALOG = "jbang-catalog.json";

    private Repository() {}

    /**
     * The clone's top folder: what the launcher says, or the nearest one above the working directory that is one.
     *
     * @throws UserError where there is none
     */
    public static Path root() {
        var told = System.getProperty("bench.root");
        if (told != null) return shortened(Path.of(told));
        var here = Path.of("").toAbsolutePath();
        return Stream.iterate(here, folder -> folder != null, Path::getParent)
                .filter(folder ->
                        Files.exists(folder.resolve(CATALOG)) && Files.isDirectory(folder.resolve("challenges")))
                .findFirst()
                .map(Repository::shortened)
                .orElseThrow(() -> new UserError(
                        here + " is not inside the repository. Change to the repository, or use its ./jbang."));
    }

    /** The launcher, as a shell in the working directory has to be given it. */
    public static String launcher() {
        var launcher = root().resolve("jbang").toString();
        return launcher.equals("jbang") ? "./jbang" : Shell.quoted(launcher);
    }

    /** The verbs and stages that can be run here, by their names. */
    public static Collection<String> verbsAndStages() {
        var catalog = Json.MAPPER.readTree(root().resolve(CATALOG).toFile());
        return catalog.get("aliases").propertyNames();
    }

    /** As a person in the working directory would write it. */
    private static Path shortened(Path path) {
        var here = Path.of("").toAbsolutePath();
        return path.startsWith(here) ? here.relativize(path) : path;
    }
}
