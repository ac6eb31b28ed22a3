package score;

import bench.run.Outcome;
import bench.run.Verdict;
import java.util.List;

/** How many seeds a node failed under one fault, of those that were not vacuous. */
public record Tally(int failed, int seeds, int vacuous) {
    static final Tally NONE = new Tally(0, 0, 0);

    /** A tally may come from a damaged file. */
    public Tally {
        if (failed < 0 || failed > seeds || vacuous < 0) {
            throw new IllegalArgumentException(failed + " of " + seeds + " seeds cannot have failed");
        }
    }

    int tried() {
        return seeds + vacuous;
    }

    Tally plus(List<Outcome> outcomes) {
        int failures = count(outcomes, Verdict.FAIL);
        return new Tally(
                failed + failures,
                seeds + failures + count(outcomes, Verdict.PASS),
                vacuous + count(outcomes, Verdict.VACUOUS));
    }

    private static int count(List<Outcome> outcomes, Verdict verdict) {
        return (int) outcomes.stream()
                .filter(outcome -> outcome.verdict() == verdict)
                .count();
    }
}
