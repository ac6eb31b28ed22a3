package variants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.ExplanationText;
import bench.explain.Investigation;
import bench.explain.story.PrintedTrace;
import bench.gallery.Exhibit;
import bench.gallery.Variant;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;
import testing.Runs;
import tools.gallery.Gallery;
import tools.gallery.Gallery.LookAlike;

/** Each variant is what its header says: right, or wrong in the way that stands there. */
@Execution(ExecutionMode.CONCURRENT)
final class VariantsTest {
    private static final Path ROOT = Path.of("");
    private static final List<String> SHORT = List.of("--time-limit", "10", "--nemesis-interval", "2");
    private static final int SEEDS_TO_SHOW_SOMETHING = 8; // in some no partition cuts anybody

    /** Shrinking is slow, so only these are explained: they reach branches that no case of BlameTest does. */
    private static final Pattern EXPLAINED =
            Pattern.compile("3d-digest|5b-offsets-replicated|5c-cached-offsets.* reordering|6c-first-hand|^8[b-e]|^9");

    static List<Variant> variants() throws SourceProblem {
        return Variant.all(ROOT);
    }

    static List<LookAlike> cleanRuns() throws SourceProblem {
        return Matrix.named(variants(), "2-uuid", "3d-hardened", "4-hardened", "5c-hardened", "6c-hardened").stream()
                .flatMap(variant -> variant.passes().stream().map(run -> new LookAlike(variant.file(), run)))
                .toList();
    }

    static List<Exhibit> exhibits() throws SourceProblem {
        return Matrix.named(
                variants().stream()
                        .flatMap(variant -> variant.exhibits().stream())
                        .toList(),
                "3c-deadline",
                "4-one-key-plain",
                "8b-any-candidate");
    }

    /** Ten seconds with a cut every two or so, and one seed that shows something, are enough here. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("cleanRuns")
    void passes(LookAlike variant) throws SourceProblem {
        var nodes = NodeSource.read(variant.file()).load();
        var words = List.of(variant.run().split(" "));
        var more = Stream.concat(words.stream().skip(1), SHORT.stream()).toList();
        for (var run : Stage.find(words.getFirst()).orElseThrow().runs()) {
            var limits = words.size() == 1 ? run.limits() : Limits.NONE;
            assertEquals("", firstAlarm(nodes, new Trial(Arguments.parse(run.arguments(), more), limits)));
        }
    }

    private static String firstAlarm(Supplier<Node> nodes, Trial trial) {
        for (long seed = 1; seed <= SEEDS_TO_SHOW_SOMETHING; seed++) {
            var outcome = Runs.simulate(nodes, trial, seed);
            if (!outcome.anomalies().isEmpty()) return "seed " + seed + ": " + outcome.anomalies();
            if (outcome.verdict() == Verdict.PASS) return "";
        }
        return SEEDS_TO_SHOW_SOMETHING + " seeds show nothing";
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("exhibits")
    void isCaughtAndExplained(Exhibit exhibit) throws SourceProblem {
        var catches = Gallery.show(exhibit);
        for (var each : catches) assertTrue(each.isCaught(), () -> "not " + each.claim() + ", but " + each.text());
        if (!EXPLAINED.matcher(exhibit.toString()).find()) {
            return;
        }
        var source = NodeSource.read(exhibit.file());
        var nodes = source.load();
        var failure = Exhibit.trials(exhibit.run()).stream()
                .map(trial -> new Failure(
                        trial.strict(),
                        Runs.simulate(nodes, trial.strict(), catches.getFirst().seed())))
                .filter(each -> each.outcome().verdict() == Verdict.FAIL)
                .findFirst()
                .orElseThrow();
        var found = new Investigation(source, nodes, () -> {}).investigate("", failure, "");
        var story = found.orElseThrow().explanation();
        var text = String.join("\n", ExplanationText.of(story));
        assertFalse(story.events().isEmpty() && story.lines().isEmpty(), text);
        PrintedTrace.in(text.lines().toList()).assertWholeOrSaysSo();
        assertFalse(story.why().contains("could not trace"), text);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("variants")
    void saysWhatJBangNeeds(Variant variant) throws SourceProblem {
        var source = NodeSource.read(variant.file());
        var lines = source.text().lines().toList();
        assertEquals("//JAVA 25+", lines.get(1));
        assertTrue(lines.contains("//SOURCES ../../shared/node/*.java"), "the kernel is not among its sources");
        var all = new StringBuilder(source.text());
        for (var companion : source.companions()) all.append(companion.text());
        assertEquals(
                all.toString().lines().anyMatch(line -> line.startsWith("import kv.")),
                lines.contains("//SOURCES ../../shared/kv/*.java"));
    }
}
