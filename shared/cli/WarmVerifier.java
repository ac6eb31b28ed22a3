package cli;

import bench.source.NodeSource;
import workshop.Verifier;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;
import workshop.judge.Submission;
import workshop.judge.WarmJudge;

/** Verifies files with the judge that {@code watch} uses. Its worker process starts with the first file. */
final class WarmVerifier implements Verifier, AutoCloseable {
    private final long firstSeed;
    private WarmJudge judge; // null until the first file

    WarmVerifier() {
        this(1);
    }

    WarmVerifier(long firstSeed) {
        this.firstSeed = firstSeed;
    }

    @Override
    public Judgement judge(Exercise exercise, NodeSource source) {
        if (judge == null) {
            judge = new WarmJudge();
        }
        return judge.judge(Submission.of(exercise, source).graded().fromSeed(firstSeed));
    }

    @Override
    public void close() {
        if (judge != null) {
            judge.close();
        }
    }
}
