package workshop.watch;

import java.util.List;
import java.util.Optional;
import score.Change;
import workshop.Pass;
import workshop.Status;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;

/** One saved version of an exercise, and what the judge has said about it so far. */
final class Attempt {
    private final Exercise exercise;
    private final boolean followsSave;
    private String fingerprint = "";
    private Optional<Judgement> judgement = Optional.empty();
    private boolean hasOwnThreads;
    private boolean hasTakenHint;
    private List<Line> explanation = List.of();
    private Optional<List<String>> explainedLog = Optional.empty();

    /** @param followsSave false if the exercise was merely opened */
    Attempt(Exercise exercise, boolean followsSave) {
        this.exercise = exercise;
        this.followsSave = followsSave;
    }

    boolean followsSave() {
        return followsSave;
    }

    void setFingerprint(String fingerprint) {
        this.fingerprint = fingerprint;
    }

    void markOwnThreads() {
        hasOwnThreads = true;
    }

    boolean hasOwnThreads() {
        return hasOwnThreads;
    }

    void markHintTaken() {
        hasTakenHint = true;
    }

    /** Whether the verdict has offered a new hint, which the learner has not asked for yet. */
    boolean offersHint() {
        return !hasTakenHint && missesGoal();
    }

    boolean missesGoal() {
        return judgement.orElse(null) instanceof Judgement.Passed passed
                && !Pass.of(fingerprint, passed).missedGoals(exercise).isEmpty();
    }

    /** Returns how a pass moved the figures. Call this before {@link #conclude}, which replaces the recorded pass. */
    List<Change> changes(Judgement verdict, Baselines baselines) {
        return verdict instanceof Judgement.Passed passed
                ? baselines.changesIn(exercise, Pass.of(fingerprint, passed), followsSave)
                : List.of();
    }

    /** Keeps the judgement, and records it in the workspace's progress. */
    void conclude(Judgement verdict, Workspace workspace) {
        judgement = Optional.of(verdict);
        hasTakenHint = false;
        switch (verdict) {
            case Judgement.Passed passed -> workspace.recordPass(exercise, Pass.of(fingerprint, passed));
            case Judgement.Failed failed -> workspace.recordFailure(exercise, Optional.of(failed.anomaly()));
            case Judgement.Inconclusive _ when workspace.status(exercise) == Status.PASSED -> {
                // A busy machine must not take back a pass.
            }
            case Judgement.Inconclusive _, Judgement.NotRunnable _ ->
                workspace.recordFailure(exercise, Optional.empty());
            case Judgement.Aborted _ -> {
                // The machine may be to blame, so an earlier pass of the same code stands.
            }
        }
    }

    void explain(JudgeEvent.Explained explained) {
        explanation = VerdictPage.explanation(failure().orElseThrow(), explained);
        explainedLog = explained.log();
    }

    /** Returns the log of the explained run or, while there is none, of the run that decided the verdict. */
    List<Line> logPage() {
        if (judgement.isEmpty()) {
            return List.of(Line.plain("The judge is running your node. Its log will appear here."));
        }
        List<String> fullRun = judgement.get().log();
        return explainedLog.map(log -> Pages.explainedLog(log, fullRun)).orElseGet(() -> Pages.log(fullRun));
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
