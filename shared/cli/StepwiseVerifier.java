package cli;

import bench.source.NodeSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import workshop.Verifier;
import workshop.exercise.Exercise;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;
import workshop.judge.Submission;
import workshop.judge.WarmJudge;

/** Verifies files with the judge that {@code watch} uses. Its worker process starts with the first file. */
final class StepwiseVerifier implements Verifier, AutoCloseable {
    private WarmJudge judge; // null until the first file

    @Override
    public Verdict judge(Exercise exercise, NodeSource source) {
        if (judge == null) {
            judge = new WarmJudge();
        }
        var result = new CompletableFuture<Judgement>();
        judge.submit(Submission.of(exercise, source), false, event -> {
            if (event instanceof JudgeEvent.Judged(var judgement)) {
                result.complete(judgement);
            }
        });
        return switch (result.join()) {
            case Judgement.Passed passed -> new Passed(passed.figuresByKey());
            case Judgement.Failed failed -> new Failed(Optional.of(failed.anomaly()), failed.summary());
            case Judgement other -> new Failed(Optional.empty(), other.summary());
        };
    }

    @Override
    public void close() {
        if (judge != null) {
            judge.close();
        }
    }
}
