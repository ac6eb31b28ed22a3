package workshop;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where a command looks for a workspace. The site builder compiles this class alone, so it uses only the JDK. */
public final class WorkspaceSearch {
    static final String DEFAULT_FOLDER = "workshop";

    /** The workspace's own launcher sets this variable to its folder. */
    static final String FOLDER_VARIABLE = "GOSSIP_GLOMERS_WORKSPACE";

    private WorkspaceSearch() {}

    /**
     * Returns the folders to try, in order: the one whose launcher was run, those around the working directory, and
     * {@code workshop/} in the working directory and in the course. A folder in the working directory is relative.
     */
    public static List<Path> candidates(Path course) {
        var here = Path.of("").toAbsolutePath();
        var candidates = new ArrayList<Path>();
        Optional.ofNullable(System.getenv(FOLDER_VARIABLE)).map(Path::of).ifPresent(candidates::add);
        for (var around = here; around != null; around = around.getParent()) {
            candidates.add(around);
        }
        candidates.add(here.resolve(DEFAULT_FOLDER));
        candidates.add(course.resolve(DEFAULT_FOLDER));
        return candidates.stream()
                .map(candidate -> candidate.toAbsolutePath().normalize())
                .map(candidate -> candidate.startsWith(here) ? here.relativize(candidate) : candidate)
                .toList();
    }
}
