package workshop;

import bench.source.NodeSource;
import java.util.Map;
import java.util.Optional;
import workshop.exercise.Exercise;

/** Judges a learner's code as {@code watch} would. It returns a verdict even if the node loops for ever or exits. */
@FunctionalInterface
public interface Verifier {
    sealed interface Verdict {}

    /** @param figures as in {@link Pass} */
    record Passed(Map<String, Double> figures) implements Verdict {}

    /** @param anomaly empty if the code did not get as far as a run, for example because it does not compile */
    record Failed(Optional<String> anomaly, String reason) implements Verdict {}

    Verdict judge(Exercise exercise, NodeSource source);
}
