package raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.Subject;
import bench.check.Target;
import bench.plan.SeedChoice;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.EditedSolution;
import testing.FullRun;

/** Catching a classic bug depends neither on a lucky seed nor on how the node is written. */
@Tag("long")
@FullRun
class ClassicBugsTest {
    private static final int FIRST_RETURNING_LEADER = 20;
    private static final int FIRST_CROWDED_CHASE = 23;
    private static final int CYCLE = 24;
    private static final String FOLLOWER_COMMITS = "commitUpTo(Math.min(request.leaderCommit(), index));";

    @TempDir
    private Path workspace;

    /** A check makes eight runs of each style. */
    private void assertOftenCaught(EditedSolution node, long firstSeed) throws IOException, SourceProblem {
        Path file = node.writeTo(workspace);
        var target = new Target(file.toString(), file, Target.named("8b").stage());
        CheckRequest request = CheckRequest.of(Subject.simulated(target, NodeSource.read(file)), List.of())
                .strict()
                .inspectingNode(false);

        long caught = LongStream.range(0, 8)
                .mapToObj(run -> request.with(new SeedChoice.Listed(List.of(firstSeed + run * CYCLE))))
                .filter(run -> Checks.run(run).verdict() == Verdict.FAIL)
                .count();

        assertTrue(caught >= 3, "caught in " + caught + " of 8 runs");
    }

    private static EditedSolution withOwnMessage(EditedSolution node) {
        return node.replacing("record Status()", "record Hello() implements Notice {} record Status()")
                .replacing("on(Status.class,", "on(Hello.class, _ -> {}); on(Status.class,")
                .replacing("votes.clear();", "votes.clear(); peers().forEach(peer -> send(peer, new Hello()));");
    }

    private static EditedSolution withCut(String code) {
        return EditedSolution.of("8b")
                .replacing("final List<Entry> entries", "List<Entry> entries")
                .replacing("void put(", "void cutAfter(long index) { " + code + " }\n void put(");
    }

    @Test
    void aStaleAcknowledgementIsCaughtWithoutStepRules() throws IOException, SourceProblem {
        var node = EditedSolution.ofFile("challenges/8b.java").replacing(" || reply.term() != currentTerm", "");

        assertOftenCaught(node.withoutInvariantsAndHints(), FIRST_RETURNING_LEADER);
    }

    @Test
    void aStaleRefusalIsCaught() throws IOException, SourceProblem {
        var node = EditedSolution.ofFile("challenges/8b.java")
                .replacingAll("Math.clamp\\(reply.*", "Math.max(follower.matchIndex + 1, reply.conflictIndex());");

        assertOftenCaught(node, FIRST_RETURNING_LEADER);
    }

    @Test
    void figure8IsCaughtDespiteLargeBatchesAndAnUnknownMessage() throws IOException, SourceProblem {
        var node = EditedSolution.ofFile("challenges/8b.java")
                .replacing(" && log.termAt(index) == currentTerm", "")
                .replacing("hints.vary(\"batch size\", BATCH_SIZE, 2)", "BATCH_SIZE");

        assertOftenCaught(withOwnMessage(node), FIRST_CROWDED_CHASE);
    }

    @Test
    void aStaleVoteIsCaughtDespiteAnUnknownMessage() throws IOException {
        withOwnMessage(EditedSolution.of("8a"))
                .replacing(" && reply.term() == currentTerm", "")
                .check(workspace, "--strict", "--no-story")
                .failsWith("with the votes of");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "entries.subList((int) index, entries.size()).clear();",
                "while (lastIndex() > index) { entries.removeLast(); }",
                "entries = new ArrayList<>(entries.subList(0, (int) index));"
            })
    void aCutWithoutAConflictIsBlamedOnItsLine(String cut) throws IOException {
        withCut(cut)
                .replacing(FOLLOWER_COMMITS, "log.cutAfter(Math.max(index, commitIndex));\n" + FOLLOWER_COMMITS)
                .check(workspace, "--strict", "--seed", "8")
                .failsWith("cut its log", "| log.cutAfter(");
    }

    @Test
    void aFollowerMayCutAConflictBeforeItHasAnythingToStore() throws IOException {
        String refusal = "send(sender, failure(log.conflictIndex(";
        withCut("while (lastIndex() > index) { entries.removeLast(); }")
                .replacing(refusal, "log.cutAfter(request.prevLogIndex() - 1); " + refusal)
                .check(workspace, "--strict", "--seed", "20")
                .passes()
                .omits("rule");
    }
}
