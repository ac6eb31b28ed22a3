package gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.Monitor;
import bench.checker.Checker;
import bench.gallery.Exhibit;
import bench.source.SourceProblem;
import bench.workload.AdministeredWorkload;
import bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;
import tools.gallery.Gallery;
import tools.gallery.Gallery.LookAlike;

/** Each wrong node is caught for what is wrong with it, and a right one beside it is not. */
@Execution(ExecutionMode.CONCURRENT)
final class GalleryTest {
    private static final Path ROOT = Path.of("");
    private static final int SEEDS_OF_LOOK_ALIKES = 10; // as in `./jbang gallery`

    private static final Path CHECKERS = Path.of("shared", "bench", "checker");

    /** Where a checker counts a case of an anomaly: the first argument has its type, or one of two. */
    private static final Pattern COUNTED = Pattern.compile(
            "\\b(?:Tally\\.(?:fails|violates)|(?:Tally|Anomaly)\\.warns|note|noteBeyond|noteCaseOfSingle|warn)"
                    + "\\(\\s*([^,;)]*\"[^,;)]*)");

    private static final Pattern LITERAL = Pattern.compile("\"([^\"]+)\"");

    static List<Exhibit> exhibits() throws SourceProblem {
        return Matrix.covering(Gallery.exhibits(ROOT), GalleryTest::anomalies);
    }

    private static List<String> anomalies(Exhibit exhibit) {
        return exhibit.claims().stream().map(Exhibit.Claim::anomaly).toList();
    }

    /** Leaves out a solution in its own stage's official runs, which ExercisesTest judges strictly. */
    static Collection<LookAlike> lookAlikes() throws SourceProblem {
        return Matrix.covering(
                Gallery.lookAlikes(Gallery.exhibits(ROOT)).stream()
                        .filter(each -> !each.file().equals(Path.of("challenges", each.run() + ".java")))
                        .toList(),
                each -> List.of(checker(each.run()).getClass().getName()));
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("exhibits")
    void isCaught(Exhibit exhibit) {
        for (var each : Gallery.show(exhibit))
            assertTrue(each.isCaught(), () -> "not " + each.claim() + ", but " + each.text());
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("lookAlikes")
    void isClean(LookAlike lookAlike) {
        var clearance = Gallery.clear(lookAlike, SEEDS_OF_LOOK_ALIKES, Monitor.silent());
        assertTrue(clearance.isClean(), clearance.alarm());
    }

    /** What no node can be caught for, and why. */
    private static final Map<String, String> UNCAUGHT = Map.of(
            "cycle-search-timeout", "no run of seconds has a component of so many ways; a test of the search has one");

    @Test
    void everyAnomalyOfACheckerHasANode() throws SourceProblem {
        var caught = new TreeMap<String, Set<String>>(); // the nodes, by checker and anomaly
        for (var workload : Workloads.names()) {
            var checker = checker("-w " + workload);
            for (var anomaly : checker.anomalies())
                if (!UNCAUGHT.containsKey(anomaly)) caught.put(of(checker, anomaly), new TreeSet<>());
        }
        for (var exhibit : Gallery.exhibits(ROOT))
            for (var claim : exhibit.claims())
                caught.computeIfPresent(of(checker(exhibit.run()), claim.anomaly()), (name, nodes) -> {
                    nodes.add(String.valueOf(exhibit.file().getFileName()));
                    return nodes;
                });
        caught.values().removeIf(nodes -> !nodes.isEmpty());
        assertEquals(Map.of(), caught);
    }

    private static Checker<?> checker(String run) {
        var options = Exhibit.trials(run).getFirst().options();
        var workload = Workloads.named(options.workload());
        return workload instanceof AdministeredWorkload<?> administered
                ? administered.base().checker(options)
                : workload.checker(options);
    }

    private static String of(Checker<?> checker, String anomaly) {
        return checker.getClass().getSimpleName() + ": " + anomaly;
    }

    /** What checkers count is what they say that they may find. */
    @Test
    void everyAnomalyIsClaimed() throws IOException {
        var claimed = new TreeSet<String>();
        for (var workload : Workloads.names())
            claimed.addAll(checker("-w " + workload).anomalies());
        claimed.removeIf(type -> type.startsWith("G") && !type.matches("G1[abc]")); // cycles are named by their kind
        claimed.remove("G1c-realtime");
        var counted = new TreeSet<String>();
        try (var files = Files.walk(CHECKERS)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var calls = COUNTED.matcher(Files.readString(file));
                while (calls.find())
                    LITERAL.matcher(calls.group(1)).results().forEach(literal -> counted.add(literal.group(1)));
            }
        }
        counted.removeAll(Set.of("G0", "G1c-realtime"));
        assertEquals(claimed, counted);
    }
}
