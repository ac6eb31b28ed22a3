package bench.workshop.watch;

import bench.workshop.Pass;
import bench.workshop.Workspace;
import bench.workshop.exercise.Exercise;
import bench.workshop.judge.Judgement;
import java.util.List;
import java.util.Optional;

/** One saved version of an exercise, and what the judge has said about it so far. */
final class Attempt {
    private final Exercise exercise;
    private String fingerprint = "";
    private Optional<Judgement> judgement = Optional.empty();
    private List<Line> explanation = List.of();

    Attempt(Exercise exercise) {
        this.exercise = exercise;
    }

    void setFingerprint(String fingerprint) {
        this.fingerprint = fingerprint;
    }

    /** Keeps the judgement, and records it in the workspace's progress. */
    void conclude(Judgement verdict, Workspace workspace) {
        judgement = Optional.of(verdict);
        switch (verdict) {
            case Judgement.Passed passed ->
                workspace.recordPass(exercise, new Pass(fingerprint, passed.figuresByKey()));
            case Judgement.Failed failed -> workspace.recordFailure(exercise, Optional.of(failed.anomaly()));
            case Judgement.Inconclusive _, Judgement.NotRunnable _ ->
                workspace.recordFailure(exercise, Optional.empty());
            case Judgement.Aborted _ -> {
                // The machine may be to blame, so an earlier pass of the same code stands.
            }
        }
    }

    void explain(List<String> lines) {
        explanation = VerdictPage.explanation(failure().orElseThrow(), lines);
    }

    Optional<Judgement> judgement() {
        return judgement;
    }

    Optional<Judgement.Failed> failure() {
        return judgement.filter(Judgement.Failed.class::isInstance).map(Judgement.Failed.class::cast);
    }

    /** Empty until the explanation has arrived. */
    List<Line> explanation() {
        return explanation;
    }
}
