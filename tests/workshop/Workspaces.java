package workshop;

import bench.source.Fingerprint;
import bench.source.NodeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/** Does to a workspace what a learner would. */
final class Workspaces {
    static final Path COURSE = Path.of("").toAbsolutePath();
    static final Catalog CATALOG = Catalog.read(COURSE);

    private Workspaces() {}

    static Exercise exercise(String id) {
        return CATALOG.find(id).orElseThrow();
    }

    /** Returns a workspace with only the named starters, which is much faster to create than a complete one. */
    static Workspace withStarters(Path folder, String... ids) throws IOException {
        var workspace = new Workspace(folder, CATALOG);
        workspace.repairProgress();
        for (var id : ids) {
            write(workspace, id, ExerciseSource.starter(exercise(id)));
        }
        return workspace;
    }

    static String read(Workspace workspace, String id) throws IOException {
        return Files.readString(workspace.file(exercise(id)));
    }

    static void write(Workspace workspace, String id, String text) throws IOException {
        var file = workspace.file(exercise(id));
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    static void solve(Workspace workspace, String id) throws IOException {
        write(workspace, id, ExerciseSource.solution(exercise(id)));
    }

    /** Records a pass of the file as it is, without judging it. */
    static void recordPass(Workspace workspace, String id) throws IOException {
        var source = new NodeSource(workspace.file(exercise(id)), read(workspace, id));
        workspace.recordPass(exercise(id), new Pass(Fingerprint.of(source), Map.of("wait_ms", 1.5)));
    }

    /** Returns every path below {@code folder} with its content, to show that a command changed nothing. */
    static Map<Path, String> snapshot(Path folder) throws IOException {
        var contents = new TreeMap<Path, String>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (var path : paths.toList()) {
                contents.put(
                        path, Files.isRegularFile(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "");
            }
        }
        return contents;
    }
}
