package bench.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.EditedSolution;
import testing.FullRun;

/** An explanation states the broken rule and what was observed, in the learner's terms, and quotes no unrelated code. */
@Tag("long")
class BrokenRuleTest {
    private static final String NODES = "tests/bench/explain/nodes/";

    @TempDir
    private Path workspace;

    @Test
    void aRefusedSendThatIsPolledBreaksThePromiseOfItsError() {
        Check.line("check " + NODES + "5b-refuses-after-timeout.java --strict --faults loss --rate 59"
                        + " --time-limit 0.16 --key-count 1 --seed 12")
                .failsWith("sent the definite error 11", "| throw new RpcError(", "Rule: A definite error promises")
                .omits("log.size()");
    }

    @Test
    @FullRun
    void replicasThatBreakATieByArrivalAreToldThatOrderMustNotMatter() {
        Check.line("check " + NODES + "6b-tie-by-arrival.java --strict --rate 5700 --time-limit 0.001"
                        + " --key-count 2 --nemesis= --seed 2")
                .failsWith(
                        "n0 replaced 701",
                        "n1 replaced 702",
                        "because `request.time() >=",
                        "whatever the order in which updates")
                .omits("Either write may win")
                .omits("Fields read");
    }

    @Test
    @FullRun
    void withoutADecidingBranchReplicasShowWhatEachReplaced() {
        Check.line("check tests/gallery/nodes/6c-last-to-arrive.java --strict --nemesis= --rate 5700 --time-limit"
                        + " 0.001 --key-count 2 --seed 2")
                .failsWith("n0 replaced 702 at line 32", "n1 replaced 701 at line 32", "the last write to arrive wins");
    }

    @Test
    void aRemovalIsNotBlamedWhileTheSenderCouldResendTheValue() {
        Check check = Check.line("check " + NODES + "3e-counts-skipped-batch.java --strict --rate 24"
                + " --time-limit 2.4 --nemesis-interval 0.3 --nemesis=partition --seed 37");

        check.failsWith("`batches.subList(", "| processed.put(from, Math.max(last, batch.number()));")
                .omits("fresh.clear()")
                .omits("Advice:");
        assertTrue(check.out().lines().anyMatch(row -> row.matches(">.* done \\d.*")), check::out);
    }

    @Test
    @FullRun
    void aStaleLeaderIsNotSaidToHaveLed() {
        Check.line("check " + NODES + "8a-keeps-old-leader.java --strict --stress --seed 3")
                .failsWith("two leaders", " named n", "may name only the leader of its current term")
                .omits("were both")
                .omits("currentTerm + 1");
    }

    @Test
    @FullRun
    void aMalformedReplyNamesTheRequestThatTheNodeGot() throws IOException {
        EditedSolution.of("5a")
                .replacing("committedOffsets(request.keys())", "java.util.Collections.singletonMap(\"3\", null)")
                .check(workspace, "--time-limit", "0.1", "--seed", "1")
                .failsWith("malformed reply to list_committed_offsets")
                .omits("assign");
    }

    @Test
    @FullRun
    void aComparisonByIdentityIsNotHiddenByTheNullThatItLedTo() {
        Check.line("check " + NODES + "6b-compares-kinds-by-identity.java --strict --seed 1")
                .failsWith("| if (op.get(0) == \"r\")", "Use equals");
    }

    @Test
    @FullRun
    void aRawListInAStoreIsGivenItsTypeReference() {
        Check.line("check " + NODES + "5b-raw-list.java --strict --rate 130 --time-limit 0.034 --key-count 4"
                        + " --seed 1")
                .failsWith("TypeReference<List<Entry>>")
                .omits("| return new SendOk(");
    }
}
