package bench.check;

import bench.report.StageResult;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The run that stands for a whole check. */
public record DecisiveRun(Trial trial, Outcome outcome) {
    /** Returns the failing run with the lowest seed, or else the first run, or nothing if no run finished. */
    public static Optional<DecisiveRun> of(List<Trial> trials, StageResult result) {
        var runs = new ArrayList<DecisiveRun>();
        for (int i = 0; i < result.runs().size(); i++) {
            Trial trial = trials.get(i);
            result.runs().get(i).forEach(outcome -> runs.add(new DecisiveRun(trial, outcome)));
        }
        return runs.stream()
                .filter(run -> run.outcome().verdict() == Verdict.FAIL)
                .min(Comparator.comparingLong(run -> run.outcome().seed()))
                .or(() -> runs.stream().findFirst());
    }
}
