package tools.gallery;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Run;
import bench.check.StopRule;
import bench.check.Subject;
import bench.checker.Anomaly;
import bench.gallery.Exhibit;
import bench.gallery.Exhibit.Claim;
import bench.gallery.NodeFolder;
import bench.plan.SeedChoice;
import bench.run.Outcome;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests the judge: compares its results on known nodes with what their headers expect. */
public final class Gallery {
    private Gallery() {}

    /**
     * Whether the judge found an expected anomaly.
     *
     * @param seed the first seed that showed it, or null if none did
     * @param checker the part of the judge that found it, or null
     * @param text the anomaly's message, or what the judge found instead
     */
    public record Catch(Exhibit exhibit, Claim claim, Long seed, String checker, String text) {
        public boolean isCaught() {
            return seed != null;
        }
    }

    /** A correct node, and the run in which it resembles a wrong one. */
    public record LookAlike(Path file, String run) {}

    /** @param alarm what the judge wrongly reported, or null */
    public record Clearance(LookAlike lookAlike, int seeds, String alarm) {
        public boolean isClean() {
            return alarm == null;
        }
    }

    /** Returns the folder of the nodes in the clone at {@code root}. */
    public static Path nodes(Path root) {
        return root.resolve("tests", "gallery", "nodes");
    }

    /** Returns all exhibits, ordered by file name. */
    public static List<Exhibit> exhibits(Path root) throws SourceProblem {
        var exhibits = new ArrayList<Exhibit>();
        for (Path file : NodeFolder.files(nodes(root))) {
            exhibits.addAll(Exhibit.in(NodeSource.read(file), root));
        }
        return exhibits;
    }

    public static SequencedSet<LookAlike> lookAlikes(List<Exhibit> exhibits) {
        return exhibits.stream()
                .map(exhibit -> new LookAlike(exhibit.lookAlike(), exhibit.run()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Checks a wrong node until each claim of its header has been met, or its seeds are used up. */
    public static List<Catch> show(Exhibit exhibit) {
        List<Predicate<Outcome>> expected = exhibit.claims().stream()
                .<Predicate<Outcome>>map(claim -> outcome -> findings(outcome).anyMatch(claim::isMetBy))
                .toList();
        try {
            SeedChoice seeds = SeedChoice.range(1, exhibit.mostSeeds());
            CheckResult result =
                    Checks.run(CheckRequest.exactly(Subject.simulated(exhibit.file()), exhibit.trials(), seeds)
                            .until(new StopRule.AllSeen(expected))
                            .inspectingNode(exhibit.isOfDeterminism()));
            return exhibit.claims().stream()
                    .map(claim -> compare(exhibit, claim, result))
                    .toList();
        } catch (SourceProblem e) {
            return exhibit.claims().stream()
                    .map(claim -> new Catch(exhibit, claim, null, null, e.getMessage()))
                    .toList();
        }
    }

    private static Catch compare(Exhibit exhibit, Claim claim, CheckResult result) {
        var others = new LinkedHashMap<String, String>();
        for (Run run : result.runs().sorted(Comparator.comparing(Run::seed)).toList()) {
            for (Anomaly anomaly : findings(run.outcome()).toList()) {
                if (claim.isMetBy(anomaly)) {
                    return new Catch(exhibit, claim, run.seed(), finderOf(anomaly, run), anomaly.text());
                }
                others.putIfAbsent(anomaly.type(), anomaly.type() + ": " + anomaly.text());
            }
        }
        String instead = others.isEmpty() ? "nothing was found" : String.join("\n    ", others.values());
        return new Catch(exhibit, claim, null, null, instead);
    }

    /** A header may expect a vacuous run too. The consequences of a crash or a hang meet no claim. */
    private static Stream<Anomaly> findings(Outcome outcome) {
        if (outcome.hasNodeFailure()) {
            return outcome.anomalies().stream().filter(anomaly -> anomaly.type().equals(Outcome.NODE_FAILURE));
        }
        Stream<Anomaly> vacuous =
                Stream.ofNullable(outcome.opinion().vacuous()).map(why -> Anomaly.fails("vacuous", 1, why));
        return Stream.concat(outcome.anomalies().stream(), vacuous);
    }

    private static String finderOf(Anomaly anomaly, Run run) {
        if (!run.outcome().opinion().findings().anomalies().contains(anomaly)) {
            return "Judge";
        }
        return run.trial().workload().checker(run.trial().options()).getClass().getSimpleName();
    }

    /** Checks a correct node. A note is a false alarm too. */
    public static Clearance clear(LookAlike lookAlike, int seeds, Monitor monitor) {
        try {
            var request = CheckRequest.of(Subject.simulated(lookAlike.file), Exhibit.trials(lookAlike.run), List.of());
            CheckResult result = Checks.run(Plan.of(request.with(new SeedChoice.First(seeds))), monitor);
            return new Clearance(lookAlike, seeds, alarm(result).orElse(null));
        } catch (SourceProblem e) {
            return new Clearance(lookAlike, seeds, e.getMessage());
        }
    }

    private static Optional<String> alarm(CheckResult result) {
        for (Outcome outcome : result.outcomes().toList()) {
            if (!outcome.anomalies().isEmpty()) {
                Anomaly first = outcome.anomalies().getFirst();
                return Optional.of("seed " + outcome.seed() + ": " + first.type() + ": " + first.text());
            }
        }
        return result.firstOfVacuousSeries()
                .map(run ->
                        "seed " + run.seed() + ": " + run.outcome().opinion().vacuous());
    }
}
