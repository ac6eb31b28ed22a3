package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Anomaly;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Schedule;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import node.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.event.Recorder;
import sim.fault.Fault;
import testing.FullRun;
import testing.Runs;

/** A failure becomes small, stays what it was, and always becomes the same. */
class ShrinkerTest {
    private record Subject(Supplier<Node> nodes, Trial trial) {
        Outcome run(Trial trial, long seed, Recorder recorder) {
            return Runs.simulate(nodes, trial, seed, recorder);
        }

        Failure firstFailure() {
            return Runs.firstFailure(nodes, trial);
        }
    }

    private static Subject subject(String file, String run) throws SourceProblem {
        var nodes = NodeSource.read(Path.of(file)).load();
        var arguments = Stage.find(run).map(stage -> stage.runs().getFirst().arguments());
        return new Subject(nodes, new Trial(Arguments.parse(arguments.orElse(run), List.of()), Limits.NONE));
    }

    private static String type(Failure failure) {
        return failure.outcome().anomalies().getFirst().type();
    }

    @ParameterizedTest
    @FullRun
    @CsvSource({
        // file, run, nodes, operations besides those of the final phase, whether a fault is needed
        "1-short-buffer, 1, 1, 1, false",
        "2-no-node, 2, 2, 2, false",
        "3c-no-retry, 3c, 2, 1, true",
        "4-adds-twice, 4, 3, 1, true",
        "5b-two-owners, 5b, 2, 2, false",
        "6c-abort-leaves-writes, 6c, 2, 2, true",
        "lin-kv-stale-read, -w lin-kv --node-count 3 --concurrency 2n --rate 30 --time-limit 20, 2, 4, false",
    })
    void littleIsLeft(String file, String run, int mostNodes, int mostOperations, boolean needsFault)
            throws SourceProblem {
        var subject = subject("tests/gallery/nodes/" + file + ".java", run);
        var original = subject.firstFailure();
        var shrunk = new Shrinker(subject::run, type(original), original).shrink();
        var options = shrunk.trial().options();
        assertTrue(options.nodeCount() <= mostNodes, options.toString());
        var cues = shrunk.trial().script().orElseThrow().cues();
        assertTrue(cues.size() <= mostOperations, cues.toString());
        assertEquals(needsFault, options.partition());
        var again = subject.run(shrunk.trial(), shrunk.seed(), Recorder.NONE);
        assertEquals(shrunk.outcome().history(), again.history());
        assertTrue(again.anomalies().stream().map(Anomaly::type).anyMatch(type(original)::equals), again.toString());
        if (Stage.find(run).isEmpty()) return;
        // What is shrunk would blame a right node if it asked for less than the whole run does.
        var right = subject("challenges/" + run + ".java", run).run(shrunk.trial(), shrunk.seed(), Recorder.NONE);
        assertFalse(right.verdict() == Verdict.FAIL, right.anomalies().toString());
    }

    /** What a search has found, or somebody has typed. An operation that came amid a cut still does when others are left out. */
    @ParameterizedTest
    @CsvSource({
        "tests/gallery/nodes/1-short-buffer, 1, 2x4/crash-n0, 1, 2x4/none",
        "challenges/variants/3c-deadline, 3c, 2x2/cut-n0/10:1, 3, 2x2/cut-n0/"
    })
    void littleIsLeftOfASchedule(String file, String stage, String schedule, long seed, String needed)
            throws SourceProblem {
        var some = subject(file + ".java", stage);
        var subject = new Subject(some.nodes, some.trial.with(Schedule.parse(schedule)));
        var original = new Failure(subject.trial, subject.run(subject.trial, seed, Recorder.NONE));
        var shrunk = new Shrinker(subject::run, type(original), original).shrink();
        assertEquals(1, shrunk.trial().script().orElseThrow().cues().size());
        var left = shrunk.trial().schedule().orElseThrow().toString();
        assertTrue(left.startsWith(needed), left);
    }

    /** The race shows once in thousands of operations, and never in a short run without delays. */
    @Test
    @FullRun
    void aRareRaceShrinksWithDelayedMessages() throws SourceProblem {
        var subject = subject("tests/bench/explain/nodes/log-skips-hole.java", "5b");
        var original = subject.firstFailure();
        var shrunk = new Shrinker(subject::run, type(original), original).shrink();
        assertEquals(Set.of(Fault.REORDERING), shrunk.trial().options().faults());
        assertTrue(shrunk.trial().script().orElseThrow().cues().size() <= 10);
    }

    @Test
    void aNodeThatExchangesMessagesWithItsPeersKeepsOne() throws SourceProblem {
        Subject lenient = subject(
                "tests/bench/explain/nodes/log-no-lamport-step.java",
                "-w kafka --node-count 2 --concurrency 2n --rate 20 --time-limit 1");
        var subject = new Subject(lenient.nodes, lenient.trial.strict());
        Failure original = subject.firstFailure();

        Failure shrunk = new Shrinker(subject::run, type(original), original).shrink();

        Options options = shrunk.trial().options();
        assertEquals(2, options.nodeCount());
        assertEquals(1, shrunk.trial().script().orElseThrow().cues().size());
        Trial alone =
                shrunk.trial().with(options.scaledTo(1, options.concurrency(), options.rate(), options.timeLimit()));
        assertTrue(
                subject.run(alone, shrunk.seed(), Recorder.NONE).failsFor(type(original)),
                "one node has the anomaly too");
    }

    @Test
    void aNodeThatOnlyUsesAStoreNeedsNoPeer() throws SourceProblem {
        Subject subject = subject(
                "tests/gallery/nodes/4-tries-again.java",
                "-w g-counter --node-count 3 --rate 100 --time-limit 10 --faults service-timeout");
        Failure original = subject.firstFailure();

        Failure shrunk = new Shrinker(subject::run, type(original), original).shrink();

        assertEquals(1, shrunk.trial().options().nodeCount());
    }

    @Test
    void theSameFailureShrinksToTheSame() throws SourceProblem {
        var subject = subject("tests/gallery/nodes/4-adds-twice.java", "4");
        var original = subject.firstFailure();
        var one = new Shrinker(subject::run, type(original), original);
        var other = new Shrinker(subject::run, type(original), original);
        assertEquals(one.shrink(), other.shrink());
        assertEquals(one.runs(), other.runs());
    }

    @Test
    void whatDoesNotFailIsNotTriedAgain() throws SourceProblem {
        var subject = subject("tests/gallery/nodes/3c-no-retry.java", "3c");
        var original = subject.firstFailure();
        var passed = new HashSet<List<Object>>();
        Shrinker.Runner noting = (trial, seed, recorder) -> {
            var outcome = subject.run(trial, seed, recorder);
            if (outcome.anomalies().stream().map(Anomaly::type).noneMatch(type(original)::equals))
                assertTrue(passed.add(List.of(trial, seed)), () -> "seed " + seed + " again of " + trial);
            return outcome;
        };
        new Shrinker(noting, type(original), original).shrink();
        assertFalse(passed.isEmpty());
    }

    @Test
    void whenItIsStoppedItGivesWhatItHas() throws SourceProblem {
        var subject = subject("tests/gallery/nodes/3c-no-retry.java", "3c");
        var original = subject.firstFailure();
        var found = new ArrayList<Failure>();
        Shrinker.Runner stopping = (trial, seed, recorder) -> {
            if (!found.isEmpty()) {
                throw new Shrinker.Abandoned();
            }
            var outcome = subject.run(trial, seed, recorder);
            if (outcome.anomalies().stream().map(Anomaly::type).anyMatch(type(original)::equals)) {
                found.add(new Failure(trial, outcome));
            }
            return outcome;
        };
        var shrinker = new Shrinker(stopping, type(original), original);
        assertEquals(List.of(shrinker.shrink()), found);
        assertTrue(shrinker.isCutShort());
        assertEquals(type(original), type(found.getFirst()));
    }
}
