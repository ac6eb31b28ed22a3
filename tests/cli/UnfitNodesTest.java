package cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.support.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** Nodes whose runs prove nothing: they refuse, never go quiet, or do not do the same twice. */
final class UnfitNodesTest {
    private static final String NODE = """
        import java.util.*;
        import node.*;
        final class A extends Node {
            record Topology() implements Request<TopologyOk> {}
            record TopologyOk() {}
            record Broadcast(int message) implements Request<BroadcastOk> {}
            record BroadcastOk() {}
            record Read() implements Request<ReadOk> {}
            record ReadOk(Set<Integer> messages) {}
            record Tell(int message) implements Notice {}
            final Set<Integer> seen = new TreeSet<>();
            A() {
                on(Topology.class, m -> new TopologyOk());
                on(Read.class, m -> { /*read*/ return new ReadOk(seen); });
                on(Broadcast.class, m -> { /*broadcast*/ tell(m.message()); return new BroadcastOk(); });
                on(Tell.class, m -> { seen.add(m.message()); /*tell*/ });
            }
            void tell(int value) { seen.add(value); for (var peer : peers()) send(peer, new Tell(value)); }
            void main() { serve(); }
        }
        """;

    @TempDir
    private Path folder;

    /** Of a right node, one of whose handlers has a statement more. */
    private Check check(String handler, String statement, String options) throws IOException {
        var file = Check.source(folder, "unfit.java", NODE.replace("/*" + handler + "*/", statement));
        return Check.line("check -w broadcast --node-count 2 --time-limit 2 " + options, "--json", json(), file);
    }

    private Path json() {
        return folder.resolve("out.json");
    }

    @Test
    @Tag("long")
    void aSearchPassesNoNodeThatItHasSeenFail() throws IOException {
        check("read", "if (seen.size() > 9) seen.clear();", "--rate 100 --search --time 4 --no-story")
                .failsWith("small runs, but a full run fails", "lost", "--seed 1");
    }

    @Test
    void norWhereItsOwnRunsShowNothing() throws IOException {
        var refusesAtFirst = "if (seen.size() < 5) throw new RpcError(11, id()); if (seen.size() > 9) seen.clear();";
        check("read", refusesAtFirst, "--rate 100 --search --time 0.5 --no-story")
                .failsWith("small runs, but a full run fails", "lost");
    }

    @Test
    void norWhereItWouldNotFailAgain() throws IOException {
        var endsOnce = "if (seen.size() > 9 && " + isFirstTime() + ") System.exit(1);";
        check("read", endsOnce, "--rate 100 --search --time 0.5")
                .failsWith("small runs, but a full run fails", "node failure");
    }

    /** With a probe at each of its steps this handler is taken for endless. */
    @Test
    @FullRun
    void aBusyHandlerIsNotTakenForChance() throws IOException {
        var busy = "var sum = new Object() { long it; }; for (int i = 0; i < 20_000_000; i++) sum.it += i;";
        check("broadcast", busy + " if (true) return new BroadcastOk();", "--rate 5 --seed 1")
                .failsWith("✗ lost", "too large to")
                .omits("not deterministic");
    }

    /** At this rate the whole run has no broadcast, and so does not fail. */
    @Test
    @Tag("long")
    void aKindOfOperationThatNeverSucceedsIsNoPass() throws IOException {
        var check = check("broadcast", "if (true) throw new RpcError(11, id());", "--search --rate 0");
        check.exitsWith(ExitCodes.VACUOUS, "never ok: no broadcast succeeded; the first error: error 11");
        check.exitsWith(ExitCodes.VACUOUS, "of the runs were vacuous");
    }

    @Test
    @FullRun
    void runsThatNeverGoQuietAreNoMatterOfTime() throws IOException {
        check("tell", "tell(m.message());", "--search --rate 0")
                .exitsWith(ExitCodes.VACUOUS, "of the runs never went quiet")
                .omits("not started");
    }

    /** It had ten seconds left to pass its values on. */
    @Test
    void aNodeThatEndsInTheQuietHasLostNothing() throws IOException {
        var keepsNothing =
                "after(java.time.Duration.ofSeconds(5), () -> System.exit(1)); if (true) return new BroadcastOk();";
        check("broadcast", keepsNothing, "--rate 10 --seed 1 --no-story")
                .failsWith("node failure")
                .omits("lost");
    }

    @Test
    void aSearchLooksAtTheSourceToo() throws IOException {
        check("read", "System.getenv();", "--search --time 0.1 --strict")
                .failsWith("    hazard: ", "unfit.java:14 depends on the machine");
    }

    /** At this rate only the search itself has operations. */
    @Test
    void theSameStepsMustLeadToTheSame() throws IOException {
        check("broadcast", "if (System.identityHashCode(m) % 2 == 0) tell(m.message());", "--search --rate 0")
                .failsWith(
                        "not deterministic: the same seed gave two different continuations",
                        "the likely cause is that unfit.java:15");
    }

    /** A file remembers that the node has failed. At rate 0 a search is the first to ask for a broadcast. */
    @Test
    void whatASearchFindsOnlyOnceIsKept() throws IOException {
        assertKept(check("broadcast", losesOnce("true"), "--search --rate 0"));
    }

    /** Only the first seed is run twice, and under that one the node draws another number. */
    @Test
    void whatASeedShowsOnlyOnceIsKept() throws IOException {
        assertKept(check("broadcast", losesOnce("m.message() == 0 && random().nextInt(8) == 0"), "--seeds 30"));
    }

    private String losesOnce(String condition) {
        return "if (" + condition + " && " + isFirstTime() + ") return new BroadcastOk();";
    }

    private String isFirstTime() {
        var mark = Json.MAPPER.writeValueAsString(folder.resolve("failed").toString());
        return "new java.io.File(" + mark + ").mkdir()";
    }

    private void assertKept(Check check) throws IOException {
        check.failsWith("    lost", "not deterministic: the same seed gave two different outcomes", "no explanation: ");
        var written = Files.readString(json());
        assertTrue(written.contains("\"lost\"") && written.contains("\"not deterministic\""), written);
    }
}
