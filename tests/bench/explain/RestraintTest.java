package bench.explain;

import cli.Check;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.EditedSolution;
import testing.FullRun;

/** An explanation does not blame a step merely because the missing value was near it. */
@Tag("long")
class RestraintTest {
    @TempDir
    private Path workspace;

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
                .failsWith("cannot be linearized", "Fields read before the reply")
                .omits("came from n");
    }

    @Test
    void aReplyThatCouldNotCarryTheValueIsNotBlamed() throws IOException {
        EditedSolution.of("5b")
                .replacing("pages.putAll(rpc(owner, poll, OWNER_TIMEOUT).msgs());", "")
                .check(workspace, "--strict --time-limit 0.1 --seed 1".split(" "))
                .failsWith("Why: ")
                .omits("left it out of its reply");
    }
}
