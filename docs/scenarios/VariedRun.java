package scenarios;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Subject;
import bench.plan.SeedChoice;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.SourceProblem;
import java.util.List;
import java.util.TreeMap;
import score.Experiments;
import score.Figure;
import score.Samples;
import text.Plural;

/** A stage's first official run with further options of {@code check}. Designs are named as in {@link Costs#file}. */
record VariedRun(String stage, String options, int seeds) {
    CheckResult check(String design) throws SourceProblem {
        System.err.println("Simulating " + design + " " + options + ", with " + Plural.count(seeds, "seed") + " ...");
        Trial trial = Stage.find(stage).orElseThrow().runs().getFirst().with(List.of(options.split(" ")));
        Subject subject = Subject.simulated(Costs.file(design));
        return Checks.run(CheckRequest.exactly(subject, List.of(trial), new SeedChoice.First(seeds)));
    }

    /** @param condition the end of the column's heading */
    Experiments.Measured serverMessages(String condition, List<String> designs) throws SourceProblem {
        return measure(Figure.SERVERS, condition, designs);
    }

    Experiments.Measured measure(Figure figure, String condition, List<String> designs) throws SourceProblem {
        // The share of successes over all seeds is weighted by each seed's operations.
        List<String> keys = figure == Figure.OK ? List.of(figure.key(), Figure.OPS.key()) : List.of(figure.key());
        var byDesign = new TreeMap<String, Samples>();
        for (String design : designs) {
            var byKey = new TreeMap<>(Samples.of(check(design).measured()).byKey());
            byKey.keySet().retainAll(keys);
            byDesign.put(design.replace("variants/", ""), new Samples(byKey));
        }
        return new Experiments.Measured(figure.label() + ", " + condition, figure, byDesign);
    }
}
