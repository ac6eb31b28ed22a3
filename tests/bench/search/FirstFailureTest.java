package bench.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.gallery.Exhibit;
import bench.report.SearchResult;
import bench.report.Table;
import bench.run.Schedule;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sim.fault.Fault;
import testing.FullRun;

/** Which failure a search finds, and that it finds none where a node only looks like a wrong one. */
@Tag("long")
final class FirstFailureTest {
    private static final String REGISTERS = "-w lin-kv --node-count 2 --concurrency 4n";
    private static final String TRANSACTIONS =
            "-w txn-rw-register --node-count 2 --concurrency 4n --consistency-models read-committed";
    private static final Limit ENOUGH = Limit.ofRuns(50_000);
    private static final int ENOUGH_RUNS = 200;
    private static final int SOON = 1_500;
    private static final long WRITES_AND_READS = 230; // two of each, one after the other

    private static NodeSource source(String name) throws SourceProblem {
        return NodeSource.read(Path.of("tests", "bench", "search", "nodes", name + ".java"));
    }

    private static Nodes nodes(String name) throws SourceProblem {
        return source(name).load();
    }

    private static Nodes fixed(String name, String bug, String fix) throws SourceProblem {
        NodeSource wrong = source(name);
        assertTrue(wrong.text().contains(bug), () -> name + " no longer contains " + bug);
        return new NodeSource(wrong.file(), wrong.text().replace(bug, fix)).load();
    }

    static List<Arguments> wrongAndRightNodes() throws SourceProblem {
        String stepDown = "send(from, new StepDown());";
        Nodes oneOwner = fixed("two-owners", stepDown, "{" + stepDown + " throw unavailable(\"deposed\"); }");
        String cas = "states.casOrCreate(\"state\", before, after)";
        Nodes casTriedOnce = fixed("cas-tried-twice", "retry(() -> " + cas + ")", cas);
        return List.of(
                Arguments.of("two-owners", oneOwner, "2x3/cut-n0", 611, REGISTERS),
                Arguments.of("late-answer", nodes("numbered-answer"), "2x2/late-n1-n0-0", 3, TRANSACTIONS),
                Arguments.of("cas-tried-twice", casTriedOnce, "2x2/late-n0-lin-kv-2", 1, TRANSACTIONS));
    }

    private static Trial trial(String options) {
        return Exhibit.trials(options).getFirst();
    }

    /** What those after it meet meanwhile ends no case before it, and is not told of. */
    @Test
    @FullRun
    void isTheSameHoweverManyCasesAreGoneThroughAtOnce() throws SourceProblem {
        var subject = new Search.Subject(nodes("late-answer"), trial(TRANSACTIONS), Set.of(Fault.PARTITION), 1);
        assertEquals(told(subject, 1), told(subject, 8));
    }

    /** Nor does it where the limit is in the middle of it all, which is how most searches end. */
    @Test
    @FullRun
    void seesTheSameHoweverManyCasesAreGoneThroughAtOnce() throws SourceProblem {
        var subject = new Search.Subject(nodes("told-once"), trial("-w broadcast --node-count 3"), Set.of(), 1);
        var one = new Search(subject, Limit.ofRuns(1_500), runs -> {}, 1).run();
        assertEquals(one, new Search(subject, Limit.ofRuns(1_500), runs -> {}, 8).run());
        assertEquals(1_500, one.runs());
        assertTrue(one.failure().isEmpty(), "nothing is lost unless that is asked");
        assertTrue(one.coverage().stream().anyMatch(row -> row.gambles() > 0 && !row.isWhole()), one::toString);
    }

    private static List<Object> told(Search.Subject subject, int atOnce) {
        var result = new Search(subject, ENOUGH, runs -> {}, atOnce).run();
        var failure = result.failure().orElseThrow();
        var schedule = failure.trial().schedule().orElseThrow();
        return List.of(failure.seed(), schedule, result.runs(), result.oks(), result.coverage());
    }

    /** In the case in which a search finds the wrong one out. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongAndRightNodes")
    void isNoneWhereTheRightNodeHasAsManyRuns(String wrong, Nodes right, String schedule, long seed, String options)
            throws SourceProblem {
        var trial = trial(options).with(Schedule.parse(schedule));
        var caught = explored(new Case(nodes(wrong), trial, seed));
        assertTrue(caught.failure().isPresent(), "the wrong one fails here");
        var clean = explored(new Case(right, trial, seed));
        assertTrue(clean.failure().isEmpty(), () -> clean.failure().toString());
        assertTrue(clean.seen().runs() >= caught.seen().runs(), () -> clean.seen() + " after " + caught.seen());
    }

    /** However slow the machine is: the runs are the same on each. */
    @Test
    @FullRun
    void comesSoonWhereThreeOperationsAreNeeded() throws SourceProblem {
        var trial = trial("-w broadcast --node-count 3");
        var subject = new Search.Subject(nodes("adds-while-it-tells"), trial, Set.of(Fault.PARTITION), 1);
        var result = new Search(subject, ENOUGH, runs -> {}).run();
        assertTrue(result.failure().isPresent(), result::toString);
        assertTrue(result.runs() < SOON, result::toString);
    }

    /** A write that has reached one node waits until two reads have ended: the new value is read, and then the old one. */
    @Test
    void needsAnOperationThatIsInterrupted() throws SourceProblem {
        var trial = trial("-w lin-kv --node-count 3 --concurrency 2n").with(Schedule.parse("3x4/none"));
        var interrupted = new Case(nodes("reads-a-majority"), trial, WRITES_AND_READS);
        interrupted.interrupt(2_000, () -> false);
        assertTrue(interrupted.failure().isPresent());
    }

    /** That is no pass of what was not begun. */
    @Test
    void isUnknownWhereTheSearchWasOver() throws SourceProblem {
        var subject = new Search.Subject(nodes("told-once"), trial("-w broadcast --node-count 3"), Set.of(), 1);
        var search = new Search(subject, ENOUGH, runs -> {});
        search.stop();
        var seen = SearchResult.of("told-once", "told-once.java", search.run(), 20);
        var out = new StringWriter();
        new Table(new PrintWriter(out), List.of("told-once")).print(seen, "");
        assertTrue(out.toString().contains("0 runs in 20.0 s; 6 of 6 rows not started"), out::toString);
        assertTrue(
                out.toString().contains("not started: the search ended before these rows; use --time"), out::toString);
    }

    private static Case explored(Case one) {
        one.explore(ENOUGH_RUNS, () -> false);
        one.tell();
        return one;
    }
}
