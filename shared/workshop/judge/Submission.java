package workshop.judge;

import bench.source.NodeSource;
import java.nio.file.Path;
import java.util.List;
import workshop.exercise.Exercise;

/**
 * A node to judge. It carries the source text, so a later save cannot change what is being judged.
 *
 * @param stage the id of the stage whose runs to make
 * @param options options of {@code check} to add to those runs
 * @param file the path that messages show, and that {@code //SOURCES} lines are relative to
 */
public record Submission(String stage, List<String> options, String file, String text) {
    public static Submission of(Exercise exercise, NodeSource source) {
        return new Submission(
                exercise.stage().id(), exercise.options(), source.file().toString(), source.text());
    }

    NodeSource source() {
        return new NodeSource(Path.of(file), text);
    }
}
