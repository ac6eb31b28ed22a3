package workshop;

import bench.source.NodeSource;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import workshop.Verifier.Failed;
import workshop.Verifier.Passed;
import workshop.exercise.Exercise;

/** The result of judging the file of one exercise. */
sealed interface Verification {
    record Accepted(Pass pass) implements Verification {}

    record Rejected(Failed failure) implements Verification {}

    static Verification of(Exercise exercise, Path file, Verifier verifier) {
        NodeSource source;
        try {
            source = new NodeSource(file, TextFiles.read(file));
        } catch (IOException e) {
            return new Rejected(new Failed(Optional.empty(), UserError.reason(e)));
        }
        var fingerprint = Fingerprint.of(source);
        return switch (verifier.judge(exercise, source)) {
            case Passed(var figures) -> new Accepted(new Pass(fingerprint, figures));
            case Failed failure -> new Rejected(failure);
        };
    }
}
