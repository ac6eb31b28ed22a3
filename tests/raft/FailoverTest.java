package raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.EditedSolution;
import testing.FullRun;

/** From stage 8b on, a connected majority must serve, whichever nodes are missing. */
class FailoverTest {
    private static final String FIXED_LEADER = "tests/raft/nodes/8b-fixed-leader.java";

    @TempDir
    private Path workspace;

    private static void assertFailsWith(String text, Check check) {
        assertTrue(check.exit() == 1 && check.out().contains(text), check::toString);
    }

    @Tag("long")
    @Test
    void aStoreWithoutReplicationFailsAndIsExplainedByItsMissingElection() {
        Check check = Check.run("check", FIXED_LEADER, "--seed", "4");

        assertFailsWith("a connected majority (n1, n2) served nothing while n0 was cut off", check);
        assertFailsWith("n1 and n2 send nothing", check);
        assertFailsWith("| void startElection() {}", check);
    }

    @Test
    void followersThatNeverReplaceTheirLeaderFail() throws IOException {
        var node = EditedSolution.of("8b")
                .replacing(
                        "leader = sender;\n        resetElectionTimer();", "leader = sender; electionTimer.cancel();");

        assertFailsWith("served nothing while", node.check(workspace, "--seed", "4", "--no-story"));
    }

    /** Only n0 and n1 ever stand, like a primary and its backup. */
    @Test
    @FullRun
    void aClusterThatNeedsOneOfTwoNodesFails() throws IOException {
        var node = EditedSolution.of("8b")
                .replacing("void startElection() {", "void startElection() { if (nodes().indexOf(id()) > 1) return;");

        assertFailsWith("no failover", node.check(workspace, "--test-count", "200", "--no-story"));
    }

    /** As in figure 2 of the paper, this leader goes back by one entry per refusal. */
    private static EditedSolution slowRaft() {
        return EditedSolution.of("8d")
                .withElectionTimeout(2000)
                .replacing("Math.clamp(reply.conflictIndex(),", "Math.clamp(follower.nextIndex - 1,");
    }

    @Test
    @FullRun
    void aPlainRaftPassesWithAnElectionTimeoutOfTwoSeconds() throws IOException {
        Check check = slowRaft().check(workspace, "--strict", "--no-story");

        assertEquals(0, check.exit(), check::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "28"})
    @FullRun
    void aFailoverLeavesTimeToGoBackByOneEntryPerHeartbeat(String seed) throws IOException {
        Check check = slowRaft()
                .replacing("follower.nextIndex != previousNextIndex", "follower.nextIndex > previousNextIndex")
                .check(workspace, "--strict", "--seed", seed, "--no-story");

        assertEquals(0, check.exit(), check::toString);
    }
}
