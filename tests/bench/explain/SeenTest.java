package bench.explain;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** An explanation that has found no deciding step quotes no code, lists no fields, and claims no omission. */
@Tag("long")
class SeenTest {
    private static final String NODES = "tests/bench/explain/nodes/";

    /** Its read takes too many steps to record, and counts itself in a field that has nothing to do with the value. */
    private static final String BUSY_NODE = """
        import java.util.*;
        import node.*;
        final class Busy extends Node {
            record Add(long element) implements Request<AddOk> {}
            record AddOk() {}
            record Read() implements Request<ReadOk> {}
            record ReadOk(List<Long> value) {}
            final kv.Kv<Long> store = new kv.Kv<>(this, kv.Kv.LIN, Long.class);
            long reads;
            Busy() {
                on(Add.class, m -> { store.write("slot 0", m.element()); return new AddOk(); });
                on(Read.class, m -> {
                    long sum = 0;
                    for (int i = 0; i < 500_000; i++) sum += i;
                    reads += Long.signum(sum);
                    return new ReadOk(store.read("slot " + reads).stream().toList());
                });
            }
            void main() { serve(); }
        }
        """;

    @Test
    void aFieldIsNotSaidToBeUnreadIfAStoreLiesInBetween() {
        String text = seen(Check.line("check " + NODES
                + "4-saved-after-await.java --concurrency 4n --rate 1000 --time-limit 0.12 --seed 54"));

        assertContains(text, "own: 10 → 110 line ", "n0 stored the add of 100 in `own`");
    }

    @Test
    void aValueIsNotMissedInMessagesThatNeedNotCarryIt() {
        String text = seen(Check.line("check " + NODES
                + "5b-commit-returns-early.java --rate 810 --time-limit 0.098 --key-count 4 --seed 26"));

        assertContains(text, "n1 received committed offset 0 from c3, but later n1 replied `{2: 0}`");
    }

    @Test
    void aFailedCasDecidesNothingAndItsOperandsAreNotTheRetrys() {
        String text = seen(Check.line(
                "check " + NODES + "5b-retries-old-payload.java --rate 370 --time-limit 0.015 --key-count 1 --seed 3"));

        assertContains(text, "from {msgs: [701]} to {msgs: [702]}");
        assertFalse(text.contains("came from"), text);
    }

    /** The reply lacks a message, and has an offset with the same digits. */
    @Test
    @FullRun
    void noOtherNumberIsTracedInPlaceOfAMissingOne() {
        String text = seen(Check.line("check 5a " + NODES + "5a-evicts-entries.java"));

        assertFalse(text.contains("came from"), text);
    }

    @Test
    @FullRun
    void aRunThatStaysLargeIsExplainedFromItsMessages() {
        Check check = Check.line("check 6c " + NODES + "6c-full-queue.java");

        check.failsWith("partly shrunk", "Left out: ");
        assertContains(check.out().replaceAll("\\s+", " "), "too large to trace the nodes' state");
    }

    @Test
    @FullRun
    void aClaimKeepsItsSends() {
        String text = seen(Check.line(
                "check " + NODES + "5c-applies-slot-early.java --rate 550 --time-limit 0.046 --key-count 1 --seed 16"));

        assertContains(text, "cas \"slot 0\": {id: n0-0, sends: {key: 0, msg: 701}", "`log.size()` at line ");
    }

    @Test
    @FullRun
    void aRunThatIsTooLongToRecordShowsNoUnrelatedField(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("busy.java"), BUSY_NODE);

        String text = seen(Check.line("check -w g-set --node-count 1 --rate 5 --time-limit 1 --seed 1", file));

        assertContains(text, "in key `slot 0` of lin-kv", "too many steps to record");
    }

    /** Returns the output with each run of white space as one space. */
    private static String seen(Check check) {
        check.failsWith("  Seen: ").omits("Fields read");
        assertContains(check.out().substring(0, check.out().indexOf('✗')), "replay: ./jbang check ");
        assertFalse(check.lines().stream().anyMatch(line -> line.matches(" *\\d+ \\| .*")), check::toString);
        String text = check.out().replaceAll("\\s+", " ");
        assertFalse(text.matches(".*(did not read that|(no|any) (later )?message to).*"), text);
        return text;
    }
}
