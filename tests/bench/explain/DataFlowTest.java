package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.checker.counter.CounterAction;
import bench.checker.set.SetAction;
import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.flow.DataFlow;
import bench.explain.graph.TracedMessage;
import bench.gallery.Exhibit;
import bench.run.Outcome;
import bench.run.Script;
import bench.run.Trial;
import bench.slice.RecordedProgram;
import bench.slice.Recording;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.event.Trace;
import testing.Runs;

/** Each test breaks the path of a value at one point. The statements of its node start at line 2. */
class DataFlowTest {
    private static final String NODE = """
        import java.time.*; import java.util.*; import node.*; final class Wrong extends Node { Wrong() {
        %s}
        %s
        record Read() implements Request<ReadOk> {}
        void main() { serve(); } }
        //MAIN Wrong
        """;

    private static final String SET = """
        record Add(long element) implements Request<AddOk> {}
        record AddOk() {}
        record ReadOk(Set<Long> value) {}
        record Copy(long element, int count) implements Notice {}
        record Above(long cursor) implements Request<ReadOk> {}
        record Beat(int count) implements Notice {}
        Set<Long> seen = new TreeSet<>();
        Set<Long> unread = new TreeSet<>();
        """;

    private static final String COUNTER = """
        record Add(long delta) implements Request<AddOk> {}
        record AddOk() {}
        record ReadOk(long value) {}
        kv.Kv<Long> lin = new kv.Kv<>(this, kv.Kv.LIN, Long.class);
        kv.Kv<Long> seq = new kv.Kv<>(this, kv.Kv.SEQ, Long.class);
        long sum;
        """;

    private static final String READ_SET = "on(Read.class, m -> new ReadOk(seen));\n";
    private static final String READ_KEY = "on(Read.class, m -> new ReadOk(lin.read(\"sum\").orElse(0L)));\n";
    private static final String SEND_ONCE = """
        on(Add.class, m -> { seen.add(m.element());
            peers().forEach(peer -> send(peer, new Copy(m.element(), seen.size()))); return new AddOk(); });
        """;

    /** Empties an outbox into a task, which first runs the given statement. No node has a handler for its request. */
    private static final String DRAIN = """
        record Push(Set<Long> elements) implements Request<AddOk> {}
        on(Add.class, m -> { seen.add(m.element()); unread.add(m.element()); return new AddOk(); });
        every(Duration.ofSeconds(1), () -> { if (unread.isEmpty()) return;
            var push = new Push(Set.copyOf(unread)); unread.clear();
            go(() -> { %s rpc(peers().getFirst(), push); }); });
        """;

    private static final List<Object> ONE_ELEMENT = List.of(new SetAction.Add(0));
    private static final List<Object> TWO_ADDS = List.of(new CounterAction.Add(1), new CounterAction.Add(1));
    private static final List<Object> GENERATED = List.of();

    @TempDir
    private Path directory;

    @Test
    void findsAValueThatArrivedAndWasNotStored() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, SEND_ONCE + """
            on(Copy.class, (Copy m) -> { if (m.count() > 1) seen.add(m.element()); });
            """);
        assertFinding(run.finding(), null, 4, "n1 skipped `add()`", "`m.count() <= 1` (1 <= 1)");
        assertFalse(run.finding().statement().contains("received"), "the rows show the arrival");
        assertWire(run, null, "n1 received 701 in n0's `copy`", "later n1 replied `[]`");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '\'', textBlock = """
        if (m.element() <= 800) return;                     ~ `m.element() <= 800` (701 <= 800)
        if (m.element() / 2.0 < 400) return;                ~ `(double) m.element() / 2.0 < 400.0` (350.5 < 400.0)
        if (!seen.contains(m.element())) return;            ~ `!seen.contains(701)`
        if (id().equals("n1")) return;                      ~ `id().equals("n1")` ("n1".equals("n1"))
        if (id().compareTo("n0") > 0) return;               ~ `id().compareTo("n0") > 0` (1 > 0)
        Long last = null; if (last == null) return;         ~ `last == null`
        boolean busy = m.count() > 0; if (busy) return;     ~ `m.count() > 0` (1 > 0)
        for (var _ : peers()) if (!seen.isEmpty() || m.count() == 2) ~ `seen.isEmpty()` and `m.count() != 2` (1 != 2)
        """)
    void showsTheBranchThatSkippedAStore(String guard, String decision) throws Exception {
        String handler = "on(Copy.class, (Copy m) -> { " + guard + " seen.add(m.element()); });\n";
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, SEND_ONCE + handler);
        assertFinding(run.finding(), null, 4, "n1 skipped `add()` at line 4, because " + decision + " at line 4");
    }

    @Test
    void showsTheBranchThatSkippedASendAndGivesNoAdvice() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, """
            on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });
            every(Duration.ofSeconds(1), () -> { if (seen.size() < 5) return;
                seen.forEach(element -> send(peers().getFirst(), new Copy(element, 0))); });
            """);
        assertFinding(
                run.finding(), null, 3, "n0 skipped `send()` at line 4, because `seen.size() < 5` (1 < 5) at line 3");
    }

    @Tag("long")
    @Test
    void blamesNoTimerThatCannotSend() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, """
            on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });
            every(Duration.ofSeconds(60), () -> log("alive"));
            """);
        assertFinding(run.finding(), Cause.NOT_SENT, 2, "n0 received 701 from", "later n1 replied `[]`");
    }

    @Tag("long")
    @Test
    void blamesNoBranchThatSkipsAStoreWhichNothingReads() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, SEND_ONCE + """
            on(Copy.class, (Copy m) -> { if (m.element() < 0) unread.add(m.element()); });
            """);
        assertFalse(run.finding().statement().contains("skipped"), run.finding()::statement);
        assertSays(run.finding(), null, "n1 received 701 in n0's `copy`", "but later n1 replied `[]`");
        assertFalse(run.finding().showsDecision());
    }

    @Test
    void showsTheTimerThatHadNotFired() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, """
            on(Add.class, m -> { seen.add(m.element());
                after(Duration.ofSeconds(300), () -> send(peers().getFirst(), new Copy(m.element(), 0)));
                return new AddOk(); });
            """);
        assertFinding(
                run.finding(),
                Cause.LATE_TIMER,
                3,
                "n0 had set a timer of 300.0 s, from `Duration.ofSeconds(300)` at line 3");
    }

    @Test
    void showsTheReadTheOtherWriteAndTheStaleUse() throws Exception {
        TracedFailure run = counter("--node-count 1 --concurrency 2", TWO_ADDS, """
            on(Add.class, m -> { long old = sum;
                sleep(Duration.ofMillis(50));
                sum = old + m.delta(); return new AddOk(); });
            on(Read.class, m -> new ReadOk(sum));
            """);
        assertFinding(
                run.finding(),
                Cause.INTERLEAVED,
                4,
                "read `sum` (0) at line 2, and awaited `sleep()` at line 3",
                "`add` set `sum` to 10",
                "Then the first task changed `sum` from 10 to 100 at line 4");
    }

    @Test
    void findsALostUpdateInAStore() throws Exception {
        TracedFailure run = counter("--node-count 2", TWO_ADDS, """
            on(Add.class, m -> { long old = lin.read("sum").orElse(0L); sleep(Duration.ofMillis(50));
                lin.write("sum", old + m.delta()); return new AddOk(); });
            """ + READ_KEY);
        assertFinding(
                run.finding(), Cause.INTERLEAVED_IN_STORE, 3, "read key `sum` of lin-kv (null)", "from 10 to 100");
        assertWire(run, Cause.OVERWRITTEN, "n1 changed key `sum` of lin-kv from 10 to 100");
    }

    @Tag("long")
    @Test
    void findsAValueThatWasNeverSent() throws Exception {
        TracedFailure run = set(
                "--node-count 2", ONE_ELEMENT, "on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });\n");
        assertFinding(run.finding(), Cause.NOT_SENT, 2, "n0 received 701 from", "later n1 replied `[]`");
        assertAdvice(run, Advice.FORWARD);
        assertWire(run, Cause.NOT_SENT, "n0 received 701");
    }

    @Tag("long")
    @Test
    void findsAValueThatWasDroppedAndNotResent() throws Exception {
        TracedFailure run = set("--node-count 2 --rate 20 --faults partition", GENERATED, SEND_ONCE + """
            on(Copy.class, (Copy m) -> { seen.add(m.element()); });
            """);
        assertFinding(run.finding(), Cause.NOT_RESENT, 3, "once, and the partition dropped it");
        assertAdvice(run, Advice.RESEND);
        assertWire(run, Cause.NOT_RESENT, "once, and the partition dropped it");
    }

    @Tag("long")
    @Test
    void doesNotTakeASequenceNumberForAValueNorRuleItOut() throws Exception {
        TracedFailure run = set("--node-count 2 --rate 20", GENERATED, """
            on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });
            int[] beats = {0}; on(Beat.class, (Beat m) -> {});
            every(Duration.ofMillis(900), () -> {
                for (int i = 0; i < 9; i++) send(peers().getFirst(), new Beat(beats[0]++)); });
            """);
        assertWire(run, null, "received value", "but later");
    }

    @Tag("long")
    @Test
    void doesNotTakeACursorForAnUpdate() throws Exception {
        TracedFailure run = set("--node-count 2", List.of(new SetAction.Add(0), new SetAction.Add(1)), """
            on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });
            on(Above.class, m -> new ReadOk(new TreeSet<>(seen).tailSet(m.cursor(), false)));
            every(Duration.ofSeconds(1), () -> seen.addAll(rpc(peers().getFirst(),
                new Above(seen.stream().max(Long::compare).orElse(0L))).value()));
            """);
        assertFinding(run.finding(), null, 3, "at line 3 left out 701");
        assertMarks(run, "above 702");
    }

    @Tag("long")
    @Test
    void findsAValueThatWasRemoved() throws Exception {
        TracedFailure run = set("--node-count 1", ONE_ELEMENT, """
            on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });
            every(Duration.ofSeconds(3), () -> seen = new TreeSet<>());
            """);
        assertAdvice(run, null);
        assertFinding(run.finding(), Cause.OVERWRITTEN, 3, "changed `seen` from [701] to [] in a background task");
    }

    @Tag("long")
    @Test
    void findsAValueThatWasLostInARestart() throws Exception {
        TracedFailure run = set(
                "--node-count 1 --rate 20 --faults crash",
                GENERATED,
                "on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });\n");
        assertFinding(run.finding(), Cause.LOST_IN_RESTART, 2, "in `seen` and lost it when it crashed");
        assertAdvice(run, Advice.SAVE_FIRST);
        assertWire(run, Cause.LOST_IN_RESTART, "and crashed");
    }

    @Tag("long")
    @Test
    void findsAValueUnderAnotherKey() throws Exception {
        TracedFailure run = counter("--node-count 1", TWO_ADDS.subList(0, 1), """
            on(Add.class, m -> { lin.write("total", m.delta()); return new AddOk(); });
            """ + READ_KEY);
        assertFinding(run.finding(), null, 3, "in key `total` of lin-kv", "replied `0`");
        assertMarks(run, "read sum");
    }

    @Tag("long")
    @Test
    void findsAnAddThatWasAppliedTwice() throws Exception {
        TracedFailure run = counter("--node-count 1", TWO_ADDS, """
            on(Add.class, m -> { sum += m.delta();
                if (sum > 10) sum += m.delta(); return new AddOk(); });
            on(Read.class, m -> new ReadOk(sum));
            """);
        assertFinding(run.finding(), Cause.APPLIED_TWICE, 3, "already included the add of 100", "from 110 to 210");
    }

    @Tag("long")
    @Test
    void balancesAStoreWhenAddsCannotBeToldApart() throws Exception {
        TracedFailure run = counter("--node-count 1 --rate 50 --faults service-timeout", GENERATED, """
            on(Add.class, m -> retry(() -> { while (true) { long old = lin.read("sum").orElse(0L);
                if (lin.casOrCreate("sum", old, old + m.delta())) return new AddOk(); } }));
            """ + READ_KEY);
        assertWire(run, Cause.APPLIED_TWICE, "but acknowledged adds sum to", "but never got the reply");
    }

    @Tag("long")
    @Test
    void blamesALostUpdateRatherThanAStaleRead() throws Exception {
        TracedFailure run = counter("--node-count 3 --rate 100", GENERATED, """
            on(Add.class, m -> { seq.write("sum", seq.read("sum").orElse(0L) + m.delta()); return new AddOk(); });
            on(Read.class, m -> new ReadOk(seq.read("sum").orElse(0L)));
            """);
        assertWire(run, Cause.OVERWRITTEN, "but acknowledged adds sum to", "does not check the old value");
    }

    @Tag("long")
    @Test
    void doesNotAdviseSavingWhatTheNodeHasSaved() throws Exception {
        TracedFailure run = set("--node-count 1 --rate 20 --faults crash", GENERATED, """
            var store = new kv.Kv<>(this, kv.Kv.LIN, String.class);
            on(Add.class, m -> { seen.add(m.element()); store.write("last", "x" + m.element()); return new AddOk(); });
            """);
        assertFinding(run.finding(), Cause.LOST_IN_RESTART, 3, "lost it when it crashed");
        assertAdvice(run, null);
    }

    @Tag("long")
    @Test
    void showsTheDigestThatHidADroppedValue() throws Exception {
        TracedFailure run = set("--node-count 2 --rate 20 --faults partition", GENERATED, SEND_ONCE + """
            on(Beat.class, (Beat m, String peer) -> { if (m.count() != seen.size() / 100)
                seen.forEach(element -> send(peer, new Copy(element, 0))); });
            on(Copy.class, (Copy m) -> { seen.add(m.element()); });
            every(Duration.ofSeconds(1), () -> send(peers().getFirst(), new Beat(seen.size() / 100)));
            """);
        assertFinding(run.finding(), null, 4, "skipped `send()` at line 5", "(0 == 0)");
        assertMarks(run, "beat 0");
        assertAdvice(run, null);
    }

    @Test
    void showsTheDigestThatKeptAValueOutOfAReply() throws Exception {
        TracedFailure run = set("--node-count 2", List.of(new SetAction.Add(0), new SetAction.Add(1)), """
            on(Add.class, m -> { seen.add(m.element()); return new AddOk(); });
            on(Above.class, m -> new ReadOk(m.cursor() == seen.size() ? Set.of() : seen));
            every(Duration.ofSeconds(1), () -> seen.addAll(rpc(peers().getFirst(), new Above(seen.size())).value()));
            """);
        assertFinding(run.finding(), null, 3, "(1 == 1) at line 3");
        assertMarks(run, "above 1");
    }

    @Tag("long")
    @Test
    void blamesAWriteThatLeftTheViewStale() throws Exception {
        TracedFailure run = counter("--node-count 3", TWO_ADDS.subList(0, 1), """
            on(Add.class, m -> { seq.write("sync", 1L); seq.write("sum", m.delta()); return new AddOk(); });
            on(Read.class, m -> { seq.write("sync", 1L);
                return new ReadOk(seq.read("sum").orElse(0L)); });
            """);
        assertFinding(run.finding(), Cause.STALE_READ, 3, "`write sync := 1` at line 3", "unchanged value does not");
        assertAdvice(run, Advice.WRITE_UNIQUE_VALUE);
        assertContains(run.traceWithoutDiagnosis(), "add 10", "seq-kv write sync := 1", "seq-kv read sum");
        assertWire(run, Cause.STALE_READ, "unchanged value does not");
    }

    @Test
    void findsAStaleReadInTheBackground() throws Exception {
        TracedFailure run = counter("--node-count 3", TWO_ADDS.subList(0, 1), """
            on(Add.class, m -> { seq.write("sum", m.delta()); return new AddOk(); });
            every(Duration.ofSeconds(6), () -> sum = seq.read("sum").orElse(0L));
            on(Read.class, m -> new ReadOk(sum));
            """);
        assertFinding(run.finding(), Cause.STALE_READ, 3, "read of seq-kv returned nothing when key `sum` held 10");
        assertAdvice(run, Advice.WRITE_BEFORE_READ);
        assertContains(run.traceWithoutDiagnosis(), "n1 -> seq-kv read sum 2 times", "seq-kv returns error 20");
        assertWire(run, Cause.STALE_READ, "returned nothing");
    }

    @Tag("long")
    @Test
    void findsAStaleReadBeforeAWrite() throws Exception {
        TracedFailure run = counter("--node-count 2", TWO_ADDS, """
            on(Add.class, m -> { sleep(Duration.ofMillis(m.delta()));
                seq.write("sum", seq.read("sum").orElse(0L) + m.delta()); return new AddOk(); });
            on(Read.class, m -> { seq.write(id(), ++sum); return new ReadOk(seq.read("sum").orElse(0L)); });
            """);
        assertFinding(run.finding(), Cause.OVERWRITTEN, 3, "from 10 to 100", "read of seq-kv returned nothing");
        assertAdvice(run, Advice.USE_CAS);
    }

    @Test
    void theTraceFoldsRepeatsUntilTheirContentChanges() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, """
            on(Add.class, m -> { sleep(Duration.ofMillis(3500)); seen.add(m.element()); return new AddOk(); });
            on(Copy.class, (Copy m) -> {});
            on(Beat.class, (Beat m) -> {});
            every(Duration.ofSeconds(1), () -> send(peers().getFirst(), new Beat(seen.size())));
            every(Duration.ofSeconds(1), () -> send(peers().getFirst(), new Copy(now().toEpochMilli(), seen.size())));
            """);
        assertContains(
                run.traceWithoutDiagnosis(),
                "n0 -> n1 beat 0 3 times, until",
                "n0 -> n1 beat 1 10 times, until",
                "count 0 3 times, values vary",
                "count 1 10 times, values vary");
    }

    @Test
    void aLongTraceCountsWhatItLeavesOut() throws Exception {
        List<Object> adds =
                IntStream.range(0, 30).<Object>mapToObj(SetAction.Add::new).toList();
        String trace = set("--node-count 1", adds, "on(Add.class, m -> new AddOk());\n")
                .traceWithoutDiagnosis();
        int shown = trace.split(" add ").length - 1;
        assertContains(trace, "n0 replies []", "Left out: " + (30 - shown) + " operations", "--trace");
    }

    @Tag("long")
    @Test
    void showsTheBranchThatKeptARelayFromForwarding() throws Exception {
        TracedFailure run = set("--node-count 3", ONE_ELEMENT, """
            on(Add.class, m -> { seen.add(m.element()); send("n1", new Copy(m.element(), 0)); return new AddOk(); });
            on(Copy.class, (Copy m) -> { seen.add(m.element()); if (!seen.contains(m.element())) send("n2", m); });
            """);
        assertFinding(run.finding(), null, 3, "n1 skipped `send()` at line 3, because `seen.contains(701)`");
    }

    @Tag("long")
    @Test
    void doesNotBlameARemovalWhileItsTaskIsStillSending() throws Exception {
        TracedFailure run = set("--node-count 25 --latency 400", ONE_ELEMENT, """
            record Push(Set<Long> elements) implements Request<AddOk> {}
            on(Add.class, m -> { seen.add(m.element()); unread.add(m.element()); return new AddOk(); });
            on(Push.class, m -> { seen.addAll(m.elements()); return new AddOk(); });
            every(Duration.ofSeconds(1), () -> { var push = new Push(Set.copyOf(unread)); unread.clear();
                if (!push.elements().isEmpty()) peers().forEach(peer -> retry(() -> rpc(peer, push))); });
            """);
        assertSays(run.finding(), null, "It was sent on to");
        assertAdvice(run, null);
    }

    @Test
    void doesNotBlameARemovalWhileATaskThatItStartedHoldsTheValue() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, DRAIN.formatted("sleep(Duration.ofSeconds(60));"));
        assertSays(run.finding(), null, "may still have had 701: it was waiting at line 6");
        assertAdvice(run, null);
    }

    @Test
    void doesNotBlameARemovalAfterWhichATaskSentTheValue() throws Exception {
        TracedFailure run = set("--node-count 2", ONE_ELEMENT, DRAIN.formatted("sleep(Duration.ofMillis(300));"));
        assertSays(run.finding(), null, "n1 rejected it");
        assertFalse(run.finding().statement().contains("removed"), run.finding()::statement);
        assertAdvice(run, null);
    }

    /** The run shifts each element by 701, so the client adds 0. */
    @Tag("long")
    @Test
    void doesNotTakeANumberThatWasComputedFromTheValueForACopy() throws Exception {
        String options = "--node-count 2 --latency 100 --nemesis partition --nemesis-interval 0.05";
        TracedFailure run = set(options, List.of(new SetAction.Add(-701)), SEND_ONCE + """
            on(Copy.class, (Copy m) -> { seen.add(m.element()); });
            on(Beat.class, (Beat m) -> {});
            every(Duration.ofSeconds(1), () -> { int sum = 0; for (long element : seen) sum += (int) element;
                send(peers().getFirst(), new Beat(sum)); });
            """);
        assertSays(run.finding(), Cause.NOT_RESENT, "sent value 0 to n1 once");
        assertWire(run, Cause.NOT_RESENT, "sent value 0 to n1 once");
    }

    private static void assertMarks(TracedFailure run, String message) {
        List<String> marked = run.finding().events().stream()
                .flatMap(id -> run.graph().messageOf(id).stream())
                .map(TracedMessage::text)
                .toList();
        assertTrue(marked.contains(message), marked::toString);
    }

    private static void assertAdvice(TracedFailure run, Advice advice) {
        assertEquals(Optional.ofNullable(advice), run.finding().advice());
    }

    private static void assertFinding(Finding finding, Cause cause, int line, String... facts) {
        assertSays(finding, cause, facts);
        assertFalse(finding.culprits().isEmpty());
        finding.suspect().ifPresent(place -> assertEquals(line, place.line(), finding::toString));
    }

    private static void assertWire(TracedFailure run, Cause cause, String... facts) {
        Finding finding = run.fromWire();
        assertSays(finding, cause, facts);
        assertEquals(Optional.empty(), finding.suspect());
    }

    private static void assertSays(Finding finding, Cause cause, String... facts) {
        for (String fact : facts) {
            assertTrue(finding.statement().contains(fact), finding::statement);
        }
        assertEquals(Optional.ofNullable(cause), finding.cause(), finding::statement);
    }

    private TracedFailure set(String options, List<Object> actions, String statements)
            throws IOException, SourceProblem {
        return run("g-set", options, actions, NODE.formatted(statements + READ_SET, SET), "lost");
    }

    private TracedFailure counter(String options, List<Object> actions, String statements)
            throws IOException, SourceProblem {
        return run("g-counter", options, actions, NODE.formatted(statements, COUNTER), "wrong final read");
    }

    private static <A> Script distinct(Workload<A> workload, Script script) {
        return script.withActions(workload.withDistinctValues(script.actions(workload)));
    }

    /** Plays the actions 10 ms apart on alternating threads, or a generated workload if there are none. */
    private TracedFailure run(String workload, String options, List<Object> actions, String source, String anomalyType)
            throws IOException, SourceProblem {
        Trial generated =
                Exhibit.trials("-w " + workload + " --time-limit 2 " + options).getFirst();
        List<Script.Cue> cues = IntStream.range(0, actions.size())
                .mapToObj(i ->
                        new Script.Cue(i * 10_000_000L, i % generated.options().concurrency(), actions.get(i)))
                .toList();
        Trial trial = cues.isEmpty() ? generated : generated.with(distinct(generated.workload(), new Script(cues)));
        Path file = Files.writeString(directory.resolve("wrong.java"), source);
        var program = new RecordedProgram(NodeSource.read(file));
        for (long seed = 1; seed <= 20; seed++) {
            Trace trace = new Trace();
            try (Recording recording = program.record(trace)) {
                Outcome outcome = Runs.simulate(program.nodes(), trial, seed, trace);
                if (outcome.failsFor(anomalyType) && outcome.gravest().type().equals(anomalyType)) {
                    return new TracedFailure(
                            outcome.gravest(), outcome, trace, Optional.of(recording), DataFlow::analyse);
                }
            }
        }
        throw new AssertionError("no seed has the anomaly " + anomalyType);
    }
}
