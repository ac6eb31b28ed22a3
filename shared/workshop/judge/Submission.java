package workshop.judge;

import bench.source.NodeSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import score.Limit;
import workshop.exercise.Exercise;

/**
 * A node to judge. It carries the source text, so a later save cannot change what is being judged.
 *
 * @param stage the id of the stage whose runs to make
 * @param options options of {@code check} to add to those runs
 * @param file the path that messages show, and that {@code //SOURCES} lines are relative to
 * @param isGraded whether the judge gives it more time. Its runs are the same.
 * @param isHandedIn whether the node must keep to the sandbox's allow-list
 * @param assignedIn the workspace, if it has an assignment. The judge then warns of what grading would refuse.
 * @param firstSeed where the seeds of the official and stress runs begin
 */
public record Submission(
        String stage,
        List<String> options,
        List<Limit> limits,
        String file,
        String text,
        boolean isGraded,
        boolean isHandedIn,
        Optional<String> assignedIn,
        long firstSeed) {
    public Submission(String stage, List<String> options, String file, String text) {
        this(stage, options, List.of(), file, text, false, false, Optional.empty(), 1);
    }

    public static Submission of(Exercise exercise, NodeSource source) {
        return new Submission(
                exercise.stage().id(),
                exercise.options(),
                exercise.limits(),
                source.file().toString(),
                source.text(),
                false,
                false,
                Optional.empty(),
                1);
    }

    public Submission graded() {
        return new Submission(stage, options, limits, file, text, true, isHandedIn, assignedIn, firstSeed);
    }

    public Submission handedIn() {
        return new Submission(stage, options, limits, file, text, isGraded, true, assignedIn, firstSeed);
    }

    public Submission assignedIn(Path workspace) {
        Optional<String> folder = Optional.of(workspace.toString());
        return new Submission(stage, options, limits, file, text, isGraded, isHandedIn, folder, firstSeed);
    }

    public Submission fromSeed(long seed) {
        return new Submission(stage, options, limits, file, text, isGraded, isHandedIn, assignedIn, seed);
    }

    public Submission withoutLimits() {
        return new Submission(stage, options, List.of(), file, text, isGraded, isHandedIn, assignedIn, firstSeed);
    }

    NodeSource source() {
        return new NodeSource(Path.of(file), text);
    }
}
