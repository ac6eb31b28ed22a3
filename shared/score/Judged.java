package score;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Plan;
import bench.check.Subject;
import bench.plan.Phase;
import bench.run.Outcome;
import bench.run.ProcessFaults;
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
    /**
     * @param options those that the user gave
     * @param hasOtherRuns whether the node also gets the small runs and stress runs of {@code check}
     */
    record Request(Subject subject, List<Trial> trials, List<String> options, boolean hasOtherRuns) {
        Request {
            if (subject.runsAsProcesses()) {
                trials = trials.stream()
                        .map(trial -> ProcessFaults.restrict(trial, options))
                        .toList();
            }
        }

        /**
         * A user's node gets the other runs, so that a bug cannot pass for a saving. The gallery has made those of the
         * course's nodes, whose headers name what it found.
         */
        static Request of(Entrant entrant, Subject subject) {
            return new Request(
                    subject,
                    Judged.trials(entrant),
                    entrant.options(),
                    entrant.isUsers() && subject.simulator().isPresent());
        }

        /** Each trial gets its own seeds, so that its figures do not depend on the other trials. */
        Judged run(int seeds, Runs runs) {
            List<CheckResult> official = trials.stream()
                    .map(trial -> runs.run(Runs.request(subject, trial, seeds)))
                    .toList();
            var judged = new Judged(official, List.of());
            if (judged.verdict() == Verdict.FAIL) {
                return judged;
            }
            CheckResult others = runs.run(otherRuns());
            return others.anomalies().isEmpty() ? judged : new Judged(official, List.of(others));
        }

        int runCount(int seeds) {
            return trials.size() * seeds + Runs.count(otherRuns());
        }

        private Plan otherRuns() {
            Plan check = Plan.of(CheckRequest.of(subject, options));
            return new Plan(
                    check.request(),
                    check.batches().stream()
                            .filter(batch -> hasOtherRuns && batch.phase() != Phase.OFFICIAL_RUNS)
                            .toList());
        }
    }

    static List<Trial> trials(Entrant entrant) {
        return entrant.trials(List.of());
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
