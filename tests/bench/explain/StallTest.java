package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Explanations;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Subject;
import bench.check.Target;
import bench.plan.SeedChoice;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sim.event.Event;
import sim.event.Trace;
import testing.EditedSolution;
import testing.FullRun;
import workshop.Setup;

/** The first lines about a stuck cluster show its loop or its silence. */
@Tag("long")
class StallTest {
    private static final String ECHO_NODE = """
        import java.time.Duration;
        import node.*;
        final class EchoNode extends Node {
            record Echo(String echo) implements Request<EchoOk> {}
            record EchoOk(String echo) {}
            record Gossip(java.util.List<Integer> values) implements Notice {}
            final kv.Kv<Long> store = new kv.Kv<>(this, kv.Kv.LIN, Long.class);
            final Condition flushed = new Condition(this); boolean isBusy = true; int flushes;
            EchoNode() {
                on(Echo.class, m -> { %s return new EchoOk(m.echo()); });
                every(Duration.ofMillis(500), () -> { %s });
                on(Gossip.class, m -> {});
            }
            void main() { serve(); }
        }
        """;

    @TempDir
    private Path workspace;

    @Test
    void aTimerThatIsNeverStartedAgain() throws IOException {
        Check check = EditedSolution.of("8a")
                .replacing("resetElectionTimer(); // If the vote is split, the next term begins.", "")
                .check(workspace);
        assertBegins(check, "nothing unless a client asks", "`electionTimer` last fired", "never started again");
    }

    @Test
    void oneRequestThatLoopsDoesNotMakeTheClusterStuck() throws IOException {
        String handler = "if (flushes++ == 0) while (!store.cas(\"k\", 7L, 8L)) sleep(Duration.ofMillis(100));";
        echo(handler, "", "--node-count 1 --concurrency 2")
                .failsWith("seed 1 (the same steps repeat)", "n0 and lin-kv repeat this")
                .omits("stuck");
    }

    @Test
    void aFloodOfRetries() throws IOException {
        Check check = echo("while (!store.cas(\"k\", 7L, 8L)) {}", "", "--node-count 1 --concurrency 30 --rate 300");
        check.failsWith("floods the network");
        assertBegins(check, "n0 and lin-kv repeat this", "`cas k: 7 → 8` at line 10", "error 20");
    }

    @Test
    void messagesThatMultiplyAreNotBlamedOnAPartition() {
        Check check = Check.line("check 3c tests/bench/explain/nodes/3c-forwards-again.java --rate 1.3 --time-limit 3.2"
                + " --nemesis-interval 1 --seed 1");

        check.failsWith("floods the network", "also occurs without faults").omits("dropped");
        assertBegins(check, "in a loop, and multiply", "although it had already received it", "send to 3 nodes");
    }

    @Test
    void aHandlerThatAwaitsAnIdleTimer() throws IOException {
        Check check = echo("flushed.await(() -> flushes > 0);", "if (!isBusy) flushes++;", "--node-count 1");
        assertBegins(check, "at line 10, and nothing ended that wait", "because `isBusy` at line 11");
    }

    @Test
    void gossipIsNotBlamedForAnException() throws IOException {
        Check check = echo(
                "flushes /= flushes;",
                "send(peers().getFirst(), new Gossip(nodes().stream().map(String::length).toList()));",
                "--node-count 2");
        check.failsWith("threw ArithmeticException").omits("repeat this");
    }

    @Test
    @FullRun
    void aLeaderThatNeverGoesBack() throws IOException {
        Check check = EditedSolution.of("8b")
                .replacing("Math.clamp(reply.conflictIndex(),", "Math.clamp(follower.nextIndex,")
                .check(workspace, "--seed", "2");
        assertBegins(check, "repeat this", "because `!log.matches(", "conflict_index ", "nextIndex` to ");
        check.failsWith("].nextIndex  ", "| if (!log.matches(").omits("Advice:");
    }

    @Test
    @FullRun
    void aCommitIndexThatNeverMoves() throws IOException {
        Check check = EditedSolution.of("8b")
                .replacing("matchIndexes.get(majority() - 1)", "matchIndexes.getLast()")
                .check(workspace, "--seed", "4");
        assertBegins(check, "Fields read in the turn");
        check.failsWith("  commitIndex  ", "].matchIndex  ");
    }

    /** Given code sends the refusal, and the run has too many steps to record them all. */
    @Test
    @FullRun
    void candidatesThatRefuseEachOther() throws IOException {
        Check check = EditedSolution.of("8b")
                .replacing("request.lastLogTerm() != log.lastTerm()", "request.lastLogTerm() < log.lastTerm()")
                .withoutStepDown()
                .check(workspace, "--seed", "124");
        assertBegins(check, "vote_granted false", "because `request.lastLog");
    }

    /** The other follower hides this one, until a failover run takes it out and keeps the leader. */
    @Test
    void aFollowerThatIgnoresARepeatedSnapshot() throws IOException {
        Check check = EditedSolution.of("8d")
                .replacing(
                        "if (lastIncludedIndex > commitIndex) {",
                        "if (lastIncludedIndex <= commitIndex) { return; } else {")
                .withoutStepDown()
                .check(workspace, "--seed", "100");
        check.failsWith("no failover");
        assertBegins(check, "`install_snapshot", "skips `acknowledge()`", "because `lastIncludedIndex <= commitIndex`");
    }

    @Test
    @FullRun
    void aHandoverThatIsNeverTriedAgain() throws IOException {
        Check check = EditedSolution.of("9b")
                .replacing("handovers.remove(next.shard());", "")
                .check(workspace, "--seed", "2");
        assertBegins(check, "does not own shard", "because `handovers.contains(");
        check.failsWith("and by that timer:", "  handovers  ");
    }

    @Test
    @FullRun
    void candidatesThatAwaitForEver() throws IOException {
        Check check = EditedSolution.of("8b")
                .replacing("void persist() {}", "void persist() { promise().get(); }")
                .check(workspace, "--seed", "1");
        assertBegins(check, "nothing unless a client asks", "and still does, with ");
    }

    @Test
    @FullRun
    void aRecoveryThatNeverTellsTheOtherShards() throws IOException {
        Check check = EditedSolution.of("9c")
                .replacing(
                        "conclude(transaction, Transaction.Decision.ABORT)",
                        "proposeTo(transaction.shards().getFirst(), transaction, Transaction.Decision.ABORT)")
                .check(workspace);
        check.failsWith("is locked", "sends the same `decide`", "called from");
    }

    @Test
    @FullRun
    void aRemovedNodesElectionsAreNotBlamedForARefusedChange() throws IOException {
        Check check = EditedSolution.of("8e")
                .replacing("|| isChanging", "|| isChanging || next.equals(committed)")
                .check(workspace);
        assertBegins(check, "because `next.equals(committed)`");
    }

    @Test
    @FullRun
    void aTimerThatIsNeverStarted() throws IOException {
        Check check = EditedSolution.of("8a")
                .replacing("whenInitialised(this::resetElectionTimer);", "")
                .check(workspace);
        assertBegins(check, "From the start", "has never started a timer other than `every 50 ms`");
    }

    @Test
    @FullRun
    void aStuckRunIsShrunkForAUserWhoStepsThroughIt() throws SourceProblem {
        CheckResult result = explained("8a", Path.of("tests/gallery/nodes/8a-unanimous.java"), 4);

        Outcome whole = result.smallestFailure().orElseThrow().outcome();
        Outcome shrunk = Explanations.shrunkFailure(result).orElseThrow().outcome();
        assertTrue(shrunk.failsFor("no leader"));
        assertTrue(shrunk.stats().invocations() < whole.stats().invocations());
    }

    /** A report joins the replay's events with the original history. Here, several requests time out at once. */
    @Test
    @FullRun
    void theReplayKeepsTheOrderOfSimultaneousOperations() throws IOException, SourceProblem {
        Setup.run(Path.of(""), workspace);
        Path file = EditedSolution.of("8b")
                .replacing("Math.clamp(reply.conflictIndex(),", "Math.clamp(follower.nextIndex,")
                .writeTo(workspace);
        Investigation.Found found = explained("8b", file, 2).explanation().orElseThrow();

        Trace original = Trace.withoutStates();
        Trial trial = found.failure().trial();
        new Simulation(NodeSource.read(file).load(), trial, 2)
                .recordedBy(original)
                .run();
        List<Event> replayed = invocations(found.trace());
        assertFalse(replayed.isEmpty());
        assertEquals(invocations(original).subList(0, replayed.size()), replayed);
    }

    @Test
    @FullRun
    void theManualShowsARealExplanation() throws IOException {
        String out = Check.line("check tests/gallery/nodes/8a-unanimous.java --seed 4")
                .out();
        String explanation = out.substring(out.indexOf('✗'), out.indexOf("Replay:"));
        assertTrue(Files.readString(Path.of("docs/reading-a-run.adoc")).contains(explanation), explanation);
    }

    private static CheckResult explained(String stage, Path file, long seed) throws SourceProblem {
        var request = CheckRequest.of(Subject.simulated(Target.named(stage), NodeSource.read(file)), List.of())
                .with(SeedChoice.range(seed, seed));
        return Explanations.of(Checks.run(Plan.of(request), Monitor.silent()), Monitor.silent());
    }

    private static List<Event> invocations(Trace trace) {
        return trace.events().stream().filter(Event.Invoked.class::isInstance).toList();
    }

    private Check echo(String handler, String timer, String options) throws IOException {
        Path file = Files.writeString(workspace.resolve("echo.java"), ECHO_NODE.formatted(handler, timer));
        return Check.line("check -w echo --strict --time-limit 3 --seed 1 " + options, file);
    }

    private static void assertBegins(Check check, String... texts) {
        String start = check.out()
                .lines()
                .dropWhile(line -> !line.contains("✗"))
                .skip(1)
                .limit(5)
                .map(String::strip)
                .collect(Collectors.joining(" "));
        for (String text : texts) {
            assertTrue(start.contains(text), () -> "missing " + text + " in " + check);
        }
        assertFalse(check.out().contains("too many steps"), check::toString);
    }
}
