package bench.check;

import bench.run.Limits;
import bench.run.Outcome;
import bench.run.ShortRuns;
import bench.run.Trial;
import bench.workload.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An official run that is cut short. A program runs in real time, so it gets this one small run instead of many. */
record ShortenedRun(RunSeries.Fixed official) implements RunSeries {
    private static final String TIME_LIMIT = "--time-limit";
    private static final Duration LENGTH = Duration.ofSeconds(2);

    @Override
    public Trial trial(long seed) {
        Options run = official.trial().options();
        return official.trial()
                .with(run.scaledTo(run.nodeCount(), run.concurrency(), run.rate(), LENGTH))
                .with(Limits.NONE);
    }

    @Override
    public List<String> options(long seed) {
        var options = new ArrayList<>(official.options());
        int given = options.indexOf(TIME_LIMIT);
        if (given >= 0) {
            options.subList(given, given + 2).clear();
        }
        options.addAll(List.of(TIME_LIMIT, Long.toString(LENGTH.toSeconds())));
        return options;
    }

    @Override
    public Outcome narrow(Outcome outcome) {
        return outcome.withOnly(
                outcome.anomalies().stream().filter(ShortRuns::canProve).toList());
    }
}
