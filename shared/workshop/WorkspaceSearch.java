package workshop;

import bench.support.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where a command looks for a workspace. */
public final class WorkspaceSearch {
    static final String DEFAULT_FOLDER = "workshop";

    private WorkspaceSearch() {}

    /**
     * Returns the folders to try, in order: the one whose launcher was run, those around the working directory, and
     * {@code workshop/} in the working directory and in the course. A folder in the working directory is relative.
     */
    public static List<Path> candidates(Path course) {
        var here = Path.of("").toAbsolutePath();
        var candidates = new ArrayList<Path>();
        Optional.ofNullable(System.getenv(Repository.WORKSPACE_VARIABLE))
                .map(Path::of)
                .ifPresent(candidates::add);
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
