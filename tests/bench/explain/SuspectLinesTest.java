package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.limits.MissedLimit;
import bench.explain.lines.SuspectLines;
import bench.explain.lines.SuspectLines.Quote;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Trial;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sim.event.Place;
import sim.event.Trace;
import testing.Runs;

/** Each test puts one slip into a solution, and checks what the judge says about that line. */
class SuspectLinesTest {
    private static final long SEED = 1;

    /** A solution with one fragment replaced, on the line {@code place}. */
    private record Slip(NodeSource source, Place place, Trial trial) {
        static Slip in(String stage, String right, String wrong) throws SourceProblem {
            NodeSource solution = NodeSource.read(Path.of("challenges", stage + ".java"));
            int start = solution.text().indexOf(right);
            assertTrue(start >= 0, () -> stage + ".java no longer contains " + right);
            String before = solution.text().substring(0, start);
            String text = before + wrong + solution.text().substring(start + right.length());
            Place place = new Place(stage + ".java", before.split("\n", -1).length);
            Trial trial = new Trial(Arguments.parse(arguments(stage), List.of()), Limits.NONE).strict();
            return new Slip(new NodeSource(solution.file(), text), place, trial);
        }

        private static String arguments(String stage) {
            return switch (stage.charAt(0)) {
                case '2' -> "-w unique-ids --node-count 3 --time-limit 1 --rate 50";
                case '3' -> "-w broadcast --node-count 3 --time-limit 2 --rate 20";
                case '4' -> "-w g-counter --node-count 3 --time-limit 2 --rate 20";
                case '5' -> "-w kafka --node-count " + (stage.equals("5a") ? 1 : 2) + " --time-limit 1 --rate 200";
                default -> "-w txn-rw-register --node-count 1 --time-limit 1 --rate 100";
            };
        }

        Place lineWith(String fragment) {
            String before = source.text().substring(0, source.text().indexOf(fragment));
            return new Place(place.file(), before.split("\n", -1).length);
        }

        /** Returns the lines that are cited if the analysis names the lines with these fragments. */
        List<Place> citedFor(String... fragments) throws SourceProblem {
            Nodes nodes = source.load();
            Failure original = new Failure(trial, Runs.simulate(nodes, trial, SEED, null));
            String anomaly = original.outcome().gravest().type();
            Shrinker shrinker =
                    new Shrinker((small, seed, trace) -> Runs.simulate(nodes, small, seed, trace), anomaly, original);
            Failure shrunk = MissedLimit.isLimit(anomaly) ? original : shrinker.shrink();
            Trace trace = new Trace();
            Outcome traced = Runs.simulate(source.loadProbed(), shrunk.trial(), shrunk.seed(), trace);
            FailedRun run = new FailedRun(traced.gravest(), EventGraph.of(traced.history(), trace), Optional.empty());
            List<Place> named = Stream.of(fragments).map(this::lineWith).toList();
            Finding finding = new Finding(Optional.empty(), "", List.of(), List.of(), named);
            return SuspectLines.find(source, run, finding).stream()
                    .map(Quote::place)
                    .toList();
        }
    }

    @Test
    void citesALineThatRanWhenTheAnalysisNamesNone() throws SourceProblem {
        Slip slip = Slip.in("6a", "put(op.key(), op.value())", "put(op.key(), NullNode.instance)");
        assertTrue(slip.citedFor().contains(slip.place()));
    }

    @Test
    void citesTheLineThatAssignsAFieldWhichASuspectReads() throws SourceProblem {
        Slip slip = Slip.in("2", "counter++", "counter = 7");
        assertEquals(List.of(), slip.citedFor());
        assertTrue(slip.citedFor("return new GenerateOk").contains(slip.place()));
    }

    @Tag("long")
    @Test
    void citesTheMethodThatASuspectCalls() throws SourceProblem {
        Slip slip = Slip.in("6a", "store.putAll(buffer)", "store.clear()");
        assertFalse(slip.citedFor().contains(slip.place()));
        assertTrue(slip.citedFor("commit(buffer);").contains(slip.place()));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (op.key() != null) {\n continue; // here\n}",
                "try {\n"
                        + " buffer.put(op.key(), List.<JsonNode>of().getFirst());\n"
                        + "} catch (RuntimeException e) { // here\n"
                        + "}"
            })
    void ranksALineThatLeavesTheNormalFlowFirst(String skipWrite) throws SourceProblem {
        Slip slip = Slip.in("6a", "buffer.put(op.key(), op.value());", skipWrite);
        assertEquals(slip.lineWith("// here"), slip.citedFor().getFirst());
    }

    @Tag("long")
    @Test
    void skipsLinesWithoutLogicUnlessTheAnalysisNamesThemFirst() throws SourceProblem {
        Slip slip = Slip.in("6a", "store.putAll(buffer)", "store.clear()");
        List<Place> cited = slip.citedFor("return new TxnOk", "record TxnOk", "var results", "on(Txn.class");
        assertEquals(slip.lineWith("return new TxnOk"), cited.getFirst());
        for (String filler : List.of("record TxnOk", "var results", "on(Txn.class")) {
            assertFalse(cited.contains(slip.lineWith(filler)), filler);
        }
    }

    @Tag("long")
    @Test
    void citesAConstantAfterAMissedLimit() throws SourceProblem {
        Slip slip = Slip.in("3d", "ofMillis(330)", "ofMillis(3300)");
        Trial limited = new Trial(slip.trial().options(), new Limits(null, null, 600d));
        assertTrue(new Slip(slip.source(), slip.place(), limited).citedFor().contains(slip.place()));
    }
}
