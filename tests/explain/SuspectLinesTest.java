package explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.limits.MissedLimit;
import bench.explain.lines.SuspectLines;
import bench.explain.lines.SuspectLines.Clues;
import bench.explain.lines.SuspectLines.Quote;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.event.Place;
import sim.event.Trace;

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

        /** Returns the lines that are cited without any mutant, if the analysis names the lines with these fragments. */
        List<Place> citedFor(String... fragments) throws SourceProblem {
            return places(SuspectLines.find(source, clues(fragments), () -> true));
        }

        Clues clues(String... fragments) throws SourceProblem {
            Nodes nodes = source.load();
            Failure original = new Failure(trial, run(nodes, trial, SEED, null));
            String anomaly = original.outcome().gravest().type();
            Shrinker shrinker = new Shrinker((small, seed, trace) -> run(nodes, small, seed, trace), anomaly, original);
            Failure shrunk = MissedLimit.isLimit(anomaly) ? original : shrinker.shrink();
            Trace trace = new Trace();
            Outcome traced = run(source.loadProbed(), shrunk.trial(), shrunk.seed(), trace);
            FailedRun run = new FailedRun(traced.gravest(), EventGraph.of(traced.history(), trace), Optional.empty());
            return new Clues(
                    original,
                    shrunk,
                    run,
                    Stream.of(fragments).map(this::lineWith).toList(),
                    false);
        }

        SuspectLines suspects() throws SourceProblem {
            return SuspectLines.find(source, clues(), () -> false);
        }
    }

    private static List<Place> places(SuspectLines suspects) {
        return suspects.quotes().stream().map(Quote::place).toList();
    }

    private static Outcome run(Supplier<Node> nodes, Trial trial, long seed, Trace trace) {
        return Simulation.run(nodes, Workloads.named(trial.options().workload()), trial, seed, trace);
    }

    private static void assertRepaired(Slip slip, String change) throws SourceProblem {
        SuspectLines suspects = slip.suspects();
        String sentence = suspects.repair().orElse("no repair");
        assertTrue(
                sentence.startsWith(
                        "With " + change + " on line " + slip.place().line() + ", "),
                sentence);
        assertEquals(slip.place(), places(suspects).getFirst());
    }

    @Test
    void namesTheChangeThatRepairsASlip() throws SourceProblem {
        Slip slip = Slip.in("2", "counter++", "counter += 0");
        SuspectLines suspects = slip.suspects();
        String sentence = "With -1 in place of 0 on line %d, the failing run passes, and 4 more runs show no anomaly.";
        assertEquals(Optional.of(sentence.formatted(slip.place().line())), suspects.repair());
        assertEquals(slip.place(), places(suspects).getFirst());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3d | !neighbour.equals(source)       | neighbour.equals(source)         | equals() negated
        3e | id().equals(hub())              | id() == hub()                    | references compared by equals()
        4  | sum() + delta                   | sum() + 1                        | delta in place of 1
        5a | Math.clamp(offset, 0            | Math.clamp(offset + 1, 0         | 0 in place of 1
        5c | clock * nodes().size()          | clock * peers().size()           | nodes() in place of peers()
        """)
    void repairsOrdinarySlips(String stage, String right, String wrong, String change) throws SourceProblem {
        assertRepaired(Slip.in(stage, right, wrong), change);
    }

    @Tag("long")
    @Test
    void changesADurationToMeetALimit() throws SourceProblem {
        Slip slip = Slip.in("3d", "ofMillis(330)", "ofMillis(3300)");
        Trial limited = new Trial(slip.trial().options(), new Limits(null, null, 600d));
        assertRepaired(new Slip(slip.source(), slip.place(), limited), "330 in place of 3300");
    }

    /** Mutants of this loop never end, and double the list or the string in each round. */
    @Test
    void endsMutantsThatLoopOrGrow() throws SourceProblem {
        String loop = "var list = new java.util.ArrayList<>(nodes()); String text = id();"
                + " for (int i = 0; i < 2; i += 1) { list.addAll(list); text = text + text; }";
        assertRepaired(Slip.in("2", "counter++;", loop + " counter += 0;"), "-1 in place of 0");
    }

    @Test
    void citesTheLinesThatRanWhenNoSmallChangeHelps() throws SourceProblem {
        Slip slip = Slip.in("6a", "put(op.key(), op.value())", "put(op.key(), NullNode.instance)");
        SuspectLines suspects = slip.suspects();
        assertEquals(Optional.empty(), suspects.repair());
        assertTrue(places(suspects).contains(slip.place()), suspects::toString);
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

    /** The first passes once the reset never runs, and the second once the statement no longer removes anything. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2  | counter++;           | counter++; if (counter > 0) {~ counter = Math.abs(5);~}
        5a | return offset;       | log.remove(log.getLast()); return offset;
        """)
    void statesNoChangeThatOnlySwitchesAFeatureOff(String stage, String right, String wrong) throws SourceProblem {
        SuspectLines suspects = Slip.in(stage, right, wrong.replace('~', '\n')).suspects();
        assertTrue(suspects.isSlip());
        assertEquals(Optional.empty(), suspects.repair());
    }

    @Tag("long")
    @Test
    void givesTheSameResultEachTime() throws SourceProblem {
        Slip slip = Slip.in("5c", "Math.min(stableTime", "Math.max(stableTime");
        assertEquals(slip.suspects(), slip.suspects());
    }

    @Test
    void claimsNoRepairOnceStopped() throws SourceProblem {
        Slip slip = Slip.in("2", "counter++", "counter += 0");
        AtomicInteger checks = new AtomicInteger();
        SuspectLines suspects = SuspectLines.find(slip.source(), slip.clues(), () -> checks.incrementAndGet() > 50);
        assertEquals(Optional.empty(), suspects.repair());
        assertTrue(places(suspects).contains(slip.place()));
    }

    @Test
    void doesNotMutateANodeThatUsesFiles() throws SourceProblem {
        Slip slip = Slip.in("2", "counter++", "counter += 0; new java.io.File(id()).getName()");
        SuspectLines suspects = slip.suspects();
        assertEquals(Optional.empty(), suspects.repair());
        assertFalse(places(suspects).isEmpty());
    }
}
