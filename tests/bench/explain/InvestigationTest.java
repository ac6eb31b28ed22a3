package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.finding.Advice;
import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.gallery.Exhibit;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sim.event.Trace;
import testing.Runs;

/** An investigation shrinks to the same failure, tests its claims, and can be stopped at any time. */
class InvestigationTest {
    private static final String NO_RETRY = "tests/gallery/nodes/3c-no-retry.java";
    private static final String PARTITIONS =
            "-w broadcast --node-count 5 --rate 10 --time-limit 20 --nemesis partition";

    /** A compiled node and its first failing run. */
    private record Subject(NodeSource source, Nodes nodes, Failure failure) {
        static Subject of(String file, String options) throws SourceProblem {
            return of(file, Exhibit.trials(options).getFirst());
        }

        static Subject of(String file, Trial trial) throws SourceProblem {
            NodeSource source = NodeSource.read(Path.of(file));
            Nodes nodes = source.load();
            return new Subject(source, nodes, Runs.firstFailure(nodes, trial));
        }

        Explanation explain() throws SourceProblem {
            return explainStoppingAt(Integer.MAX_VALUE).orElseThrow();
        }

        Optional<Explanation> explainStoppingAt(int run) throws SourceProblem {
            var runs = new AtomicInteger();
            var investigation = new AtomicReference<Investigation>();
            investigation.set(new Investigation(source, nodes, () -> {
                if (runs.incrementAndGet() == run) {
                    investigation.get().stop();
                }
            }));
            return investigation.get().investigate("node", failure, "replay").map(Investigation.Found::explanation);
        }
    }

    @Test
    void aFaultIsBlamedAfterTheRunPassedWithoutIt() throws SourceProblem {
        Explanation explanation = Subject.of(NO_RETRY, PARTITIONS).explain();
        assertEquals("not resent", explanation.cause());
        assertEquals(
                "This run passes without the partition.",
                explanation.experiments().getFirst());
    }

    @Tag("long")
    @Test
    void advisesALongerTimeoutIfEveryReplyIsLate() throws SourceProblem {
        String options = "-w broadcast --node-count 2 --rate 30 --latency 100 --time-limit 2";
        var trial = new Trial(Exhibit.trials(options).getFirst().options(), new Limits(1.0, null, null));
        Explanation explanation = Subject.of("tests/bench/explain/nodes/broadcast-short-timeout.java", trial)
                .explain();
        assertEquals(Advice.WAIT_FOR_RESPONSE.text(), explanation.advice());
        assertFalse(
                explanation.events().stream().anyMatch(row -> row.note().contains("times")),
                "an excerpt cannot count repeats");
    }

    @Tag("long")
    @Test
    void aCycleIsToldToItsLastStep() throws SourceProblem {
        String options = "-w txn-rw-register --node-count 1 --rate 500 --time-limit 2 --concurrency 4n"
                + " --max-writes-per-key 100 --key-count 3 --consistency-models read-uncommitted";
        Subject subject = Subject.of("tests/gallery/nodes/6b-in-place.java", options);
        var trace = Trace.withoutStates();
        var outcome = Runs.simulate(
                subject.nodes(), subject.failure().trial(), subject.failure().seed(), trace);
        var run = new FailedRun(outcome.gravest(), EventGraph.of(outcome.history(), trace), Optional.empty());
        var noFacts = new Facts(run.graph()).toFinding(List.of());
        String why = new Diagnosis(run, noFacts, Optional.empty(), QuotedLines.NONE, "")
                .explanation(new Diagnosis.Heading("node", 1, "replay", null, null), FieldTable.EMPTY)
                .why();
        assertTrue(why.length() > 250 && why.startsWith(run.anomaly().text()), why);
    }

    @Test
    void aRaceIsBlamedAfterTheRunPassedWithoutOverlap() throws SourceProblem {
        String options = "-w echo --node-count 1 --concurrency 4 --rate 50 --time-limit 1";
        Explanation explanation =
                Subject.of("tests/gallery/nodes/1-one-field.java", options).explain();
        assertEquals("interleaved", explanation.cause());
        assertTrue(explanation.experiments().contains("This run passes when the operations do not overlap."));
    }

    @Tag("long")
    @Test
    void theTimelineMarksTheDropThatMattersAndNoOther() throws SourceProblem {
        String options = "-w g-counter --node-count 3 --rate 10 --time-limit 20 --nemesis partition";
        Explanation explanation =
                Subject.of("tests/gallery/nodes/4-adds-twice.java", options).explain();
        List<String> dropped = explanation.events().stream()
                .filter(line -> line.isMarked() && line.note().contains("dropped"))
                .map(Explanation.Line::what)
                .toList();
        assertEquals(List.of("apply_ok"), dropped);
    }

    /** The starter also reads stale values, which would take fewer operations to show. */
    @Tag("long")
    @Test
    void aLostUpdateDoesNotShrinkToAStaleRead() throws SourceProblem {
        String options = "-w g-counter --node-count 3 --rate 100 --time-limit 2";
        Explanation explanation =
                Subject.of("challenges/exercises/4-counter.java", options).explain();
        assertEquals("interleaved in store", explanation.cause());
    }

    @Tag("long")
    @Test
    void divergedReplicasShowTheTieThatDecided() throws SourceProblem {
        String options =
                "-w txn-rw-register --node-count 2 --rate 500 --time-limit 1 --consistency-models read-committed";
        Trial trial = Exhibit.trials(options).getFirst().strict();
        String why = Subject.of("challenges/exercises/6b-bug-timestamps.java", trial)
                .explain()
                .why();
        assertTrue(why.matches("(?s).*n\\d did not apply .*`time == other.time`.*came from .*getEpochSecond.*"), why);
    }

    @Tag("long")
    @Test
    void equalNumbersThatAreComparedByIdentityAreQuoted() throws SourceProblem {
        String options = "-w broadcast --node-count 2 --rate 200 --time-limit 2";
        Trial trial = new Trial(Exhibit.trials(options).getFirst().options(), new Limits(0.1, null, null));
        Explanation explanation = Subject.of("tests/bench/explain/nodes/broadcast-compares-boxed.java", trial)
                .explain();
        assertEquals("compared by identity", explanation.cause());
        assertTrue(explanation.quotes().stream().anyMatch(quote -> quote.text().contains("==")), explanation::toString);
    }

    /** A single node has no peers, so its stride is 0 and it repeats its own id. That is another failure. */
    @Test
    void aCollisionBetweenNodesKeepsTwoNodes() throws SourceProblem {
        String options = "-w unique-ids --node-count 3 --rate 20 --time-limit 2";
        Explanation explanation = Subject.of("tests/bench/explain/nodes/ids-stride-of-peers.java", options)
                .explain();
        assertEquals(2, explanation.shrunk().nodes());
    }

    @Test
    void aRunWhoseHistoryWasNotKeptGetsTheSameExplanation() throws SourceProblem {
        Subject subject = Subject.of(NO_RETRY, PARTITIONS);
        Failure failure = subject.failure();
        var withoutHistory = new Failure(failure.trial(), failure.outcome().withoutHistory());
        assertEquals(subject.explain(), new Subject(subject.source(), subject.nodes(), withoutHistory).explain());
    }

    @Test
    void stoppedAtOnceItHasNoExplanation() throws SourceProblem {
        assertEquals(Optional.empty(), Subject.of(NO_RETRY, PARTITIONS).explainStoppingAt(1));
    }

    @Test
    void stoppedLaterItShowsTheFactsAndClaimsNoCause() throws SourceProblem {
        Subject subject = Subject.of(NO_RETRY, PARTITIONS);
        int allRuns = subject.explain().shrunk().runs();
        Explanation explanation = subject.explainStoppingAt(allRuns - 5).orElseThrow();
        assertTrue(explanation.shrunk().inPart());
        assertTrue(explanation.shrunk().runs() < allRuns);
        assertFalse(explanation.events().isEmpty());
        assertEquals(List.of(), explanation.experiments());
        assertNull(explanation.cause());
    }

    @Test
    void stoppedInTheMiddleOfARunItAbandonsThatRun() throws SourceProblem {
        Subject subject = Subject.of(NO_RETRY, PARTITIONS);
        int lastRun = subject.explain().shrunk().runs() - 5;
        var runs = new AtomicInteger();
        var initialised = new AtomicInteger();
        var investigation = new AtomicReference<Investigation>();
        investigation.set(new Investigation(
                subject.source(),
                () -> {
                    if (runs.get() < lastRun) {
                        return subject.nodes().get();
                    }
                    investigation.get().stop();
                    return new Node() {
                        {
                            whenInitialised(initialised::incrementAndGet);
                        }
                    };
                },
                runs::incrementAndGet));

        var found = investigation.get().investigate("node", subject.failure(), "replay");

        assertEquals(0, initialised.get(), "the run went on");
        assertTrue(found.orElseThrow().explanation().shrunk().inPart());
    }
}
