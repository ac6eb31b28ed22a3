package tools.score;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Phase;
import bench.check.Plan;
import bench.check.Subject;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import java.util.ArrayList;
import java.util.List;

/**
 * The runs that give a node its verdict and its figures.
 *
 * @param official the result of each of the stage's runs
 * @param others the result of the further runs that {@code check} makes, if they found anything
 */
record Judged(List<CheckResult> official, List<CheckResult> others) {
    /** Each of the stage's runs gets its own seeds, so that its figures do not depend on the other runs. */
    static Judged of(Entrant entrant, Subject subject, int seeds, Runs runs) {
        List<CheckResult> official = trials(entrant).stream()
                .map(trial -> runs.run(Runs.request(subject, trial, seeds)))
                .toList();
        var judged = new Judged(official, List.of());
        if (judged.verdict() == Verdict.FAIL) {
            return judged;
        }
        CheckResult others = runs.run(otherRuns(entrant, subject));
        return others.anomalies().isEmpty() ? judged : new Judged(official, List.of(others));
    }

    static int runCount(Entrant entrant, Subject subject, int seeds) {
        int others = otherRuns(entrant, subject).batches().stream()
                .mapToInt(batch -> batch.seeds().size())
                .sum();
        return entrant.stage().runs().size() * seeds + others;
    }

    private static List<Trial> trials(Entrant entrant) {
        if (entrant.isUsers()) {
            return entrant.target().trials(List.of());
        }
        return entrant.stage().runs().stream().map(run -> run.with(List.of())).toList();
    }

    /**
     * A user's node also gets the small runs and stress runs of {@code check}, so that a bug cannot pass for a saving.
     * The gallery has made those of the course's nodes, whose headers name what it found.
     */
    private static Plan otherRuns(Entrant entrant, Subject subject) {
        Plan check = Plan.of(CheckRequest.of(subject, List.of()));
        boolean needsThem = entrant.isUsers() && subject.simulator().isPresent();
        return new Plan(
                check.request(),
                check.batches().stream()
                        .filter(batch -> needsThem && batch.phase() != Phase.OFFICIAL_RUNS)
                        .toList());
    }

    Verdict verdict() {
        if (others.stream().anyMatch(result -> result.verdict() == Verdict.FAIL)) {
            return Verdict.FAIL;
        }
        return official.stream().map(CheckResult::verdict).reduce(Verdict.PASS, Verdict::and);
    }

    String problem() {
        var results = new ArrayList<>(official);
        results.addAll(others);
        return Row.problemOf(
                results.stream().flatMap(result -> result.anomalies().stream()).toList());
    }

    /** Returns the seeds of the stage's first run. */
    List<Outcome> measured() {
        return official.getFirst().measured();
    }
}
