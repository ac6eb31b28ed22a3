package workshop;

import java.util.Optional;

/**
 * What the progress file records about one exercise.
 *
 * @param pass the most recent pass, even if the file has changed since
 * @param lastAnomaly the anomaly that the most recent run failed with, such as {@code lost}
 */
public record ExerciseProgress(
        Optional<Pass> pass, int hintsShown, boolean solutionSeen, Optional<String> lastAnomaly) {
    public static final ExerciseProgress NONE = new ExerciseProgress(Optional.empty(), 0, false, Optional.empty());

    public ExerciseProgress {
        if (hintsShown < 0) {
            throw new IllegalArgumentException("hints_shown is negative");
        }
    }

    ExerciseProgress withPass(Pass newPass) {
        return new ExerciseProgress(Optional.of(newPass), hintsShown, solutionSeen, Optional.empty());
    }

    ExerciseProgress withoutPass() {
        return new ExerciseProgress(Optional.empty(), hintsShown, solutionSeen, lastAnomaly);
    }

    ExerciseProgress withAnomaly(Optional<String> anomaly) {
        return new ExerciseProgress(pass, hintsShown, solutionSeen, anomaly);
    }

    ExerciseProgress withHintsShown(int count) {
        return new ExerciseProgress(pass, count, solutionSeen, lastAnomaly);
    }

    ExerciseProgress withSolutionSeen() {
        return new ExerciseProgress(pass, hintsShown, true, lastAnomaly);
    }
}
