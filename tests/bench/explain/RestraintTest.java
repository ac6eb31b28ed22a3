package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.source.SourceProblem;
import cli.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.EditedSolution;
import testing.FullRun;

/** An explanation does not blame a step merely because the missing value was near it. */
@Tag("long")
class RestraintTest {
    private static final String NODES = "tests/bench/explain/nodes/";

    @TempDir
    private Path workspace;

    @Test
    void theNamesOfOtherKeysDoNotExplainAKeyThatWasNotRead() {
        Check.line("check " + NODES
                        + "5c-flush-leaves-cache-stale.java --rate 570 --time-limit 0.79 --key-count 4 --seed 41")
                .failsWith("committed-offset-backwards", "askedAt[3]")
                .omits("\"committed \" + key");
    }

    @Test
    void aDigestThatEqualsAValueIsNotTakenForIt() {
        Check.line("check " + NODES + "3c-xor-digests.java --rate 57 --time-limit 0.081 --nemesis-interval 0.0086"
                        + " --seed 2")
                .failsWith("broadcast 0 ", "left out value 0", "!ours.get(bucketOf(value))")
                .omits("received value 0");
    }

    @Test
    void replicasThatTieShowBothSkipsAndTheUsualCauses() {
        Check.line("check " + NODES + "6b-no-tie-breaker.java --strict --rate 5700 --time-limit 0.001 --key-count 2"
                        + " --nemesis= --seed 2")
                .failsWith("701 is not applied, line 78", "702 is not applied, line 78", "two timestamps tie")
                .omits("clock = ")
                .omits("-->");
    }

    /** The peer is right to skip the older write. The mistake is the local write that replaced a newer one. */
    @Test
    @FullRun
    void aLongRunKeepsEveryWriteToTheKeyThatDiffers() throws IOException, SourceProblem {
        String options =
                "--strict --rate 5000 --time-limit 0.3 --key-count 2 --max-writes-per-key 4 --nemesis= --seed 218";
        EditedSolution.ofFile("challenges/exercises/6b-bug-timestamps.java")
                .replacing(
                        "long time = now().getEpochSecond();",
                        "long time = clock = Math.max(clock + 1, now().toEpochMilli());")
                .replacing("Stage6bBug() {", "private long clock; Stage6bBug() {")
                .check(workspace, options.split(" "))
                .failsWith(
                        "Left out: ",
                        "n1         store[158] becomes",
                        "723 is not applied",
                        "n1 replaced 722",
                        "| store.put(key, write);")
                .omits("-->");
    }

    @Test
    void anIdThatHasItsNodesIndexShowsThatIndexOnBothNodes() {
        Check.line("check " + NODES + "2-bits-overlap.java --rate 5700 --time-limit 0.001 --nemesis-interval 0.001"
                        + " --seed 2")
                .failsWith("(node << 12)", "(0 << 12)", "(2 << 12)", "Advice: Usually ")
                .omits("Put something");
    }

    @Test
    void aCollectionThatIsTooLongToQuoteIsNamed() {
        Check.line("check " + NODES + "5a-one-segment.java --rate 150 --time-limit 0.27 --key-count 3 --seed 20")
                .failsWith("left out 710, which was in `segments`.");
    }

    @Test
    void aReceiverIsNotBlamedForAValueThatWasSentTooLate() {
        Check.line("check " + NODES + "4-gossip-needs-traffic.java --rate 570 --time-limit 0.0081"
                        + " --nemesis-interval 0.001 --seed 2")
                .failsWith("Seen: the final read", ">  10.0 s  n0 -> n1   totals {n0: 10}")
                .omits("had already")
                .omits("totals.merge(");
    }

    @Test
    void aBranchThatSkippedAValueBeforeItWasStoredIsStillFound() {
        Check.line("check " + NODES
                        + "mistakes/5b-poll-skips-reserved.java --strict --faults contention --concurrency 4n"
                        + " --rate 300 --time-limit 2 --max-writes-per-key 60 --seed 201")
                .failsWith("Why: ", "n1 skipped `add()`", "| if (msg.isEmpty()) {")
                .omits("had already");
    }

    @Test
    void noRemovalIsChosenIfSeveralNodesRemovedTheValue() {
        Check check = Check.line("check " + NODES + "3d-clears-after-reply.java --rate 370 --time-limit 0.043"
                        + " --nemesis-interval 0.036 --nemesis partition --seed 19")
                .failsWith("Seen: ", "each removed 703 from a field")
                .omits("pending.clear()")
                .omits("Advice: ");

        List<String> markedRemovers = check.lines().stream()
                .filter(row -> row.matches(">.* loses .*703.*"))
                .map(row -> row.replaceAll(".* ms +(n\\d) .*", "$1"))
                .toList();
        assertEquals(List.of("n0", "n2"), markedRemovers);
    }

    @Test
    void aReplyThatRepeatsEntriesIsNotSaidToSkipOne() {
        Check.line("check " + NODES + "5b-cache-filled-twice.java --rate 130 --time-limit 0.034 --key-count 4 --seed 1")
                .failsWith("✗ int-nonmonotonic-poll", "Why: ", "Meanwhile", "must increase")
                .omits("skipped");
    }

    @Test
    void anOutboxThatEmptiesIsNotBlamed() throws IOException {
        EditedSolution.of("6b")
                .replacing("current == null || write.isNewerThan(current)", "current == null")
                .replacing("clock++;", "clock++; outbox.add(new Write(NullNode.instance, NullNode.instance, 0, id()));")
                .check(workspace, "--strict --node-count 1 --nemesis= --time-limit 0.1 --seed 1".split(" "))
                .failsWith("forgotten-write", "n0 skipped `put()`")
                .omits("changed `outbox`");
    }

    @Test
    void aSenderIsNotBlamedForMessagesThatOvertookEachOther() {
        Check.line("check 5c tests/bench/explain/nodes/log-appends-on-arrival.java --rate 5200 --time-limit"
                        + " 0.0014 --key-count 1 --seed 5")
                .failsWith("overtook it", "| logOf(copy.key()).add(copy.entry());")
                .omits("came from");
    }

    @Test
    @FullRun
    void aReadIsNotBlamedForARefusedAppendThatTookEffect() throws IOException {
        EditedSolution.of("9a")
                .replacing("RpcError.TIMEOUT, \"shard \"", "RpcError.TEMPORARILY_UNAVAILABLE, \"shard \"")
                .check(workspace)
                .failsWith("sent the definite error 11", "Rule: A definite error promises", "| throw new RpcError(")
                .omits("came from");
    }

    /** Given code builds the reply, so the recording has no source for its value. */
    @Test
    @FullRun
    void aValueDoesNotComeFromItself() throws IOException {
        EditedSolution.of("9b")
                .replacing("shards.put(next.shard(), new Shard(request.contents()));", "")
                .withoutInvariantsAndHints()
                .check(workspace, "--seed", "1")
                .failsWith("cannot be linearized")
                .omits("came from n");
    }

    @Test
    void aReplyThatCouldNotCarryTheValueIsNotBlamed() throws IOException, SourceProblem {
        EditedSolution.ofFile("challenges/variants/5c-owners.java")
                .replacing("pages.putAll(rpc(owner, poll, OWNER_TIMEOUT).msgs());", "")
                .check(workspace, "--strict --time-limit 0.1 --seed 1".split(" "))
                .failsWith("Seen: ")
                .omits("left it out of its reply");
    }
}
