package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.Children;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import score.Samples;
import testing.CommandResult;
import testing.FullRun;
import testing.RealTime;
import tools.jackson.databind.json.JsonMapper;

/** All tests share one judge, so each also shows that it works after whatever the previous node did. */
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WarmJudgeTest {
    /** Spins inside the JDK, where the judge's guard cannot stop it. */
    private static final String UNSTOPPABLE =
            EchoNodes.doing("java.util.stream.LongStream.range(0, Long.MAX_VALUE).sum();");

    private final WarmJudge judge = new WarmJudge();

    @AfterAll
    void closingEndsTheWorker() {
        ProcessHandle worker = worker();
        judge.close();
        assertFalse(worker.isAlive());
    }

    private ProcessHandle worker() {
        return ProcessHandle.of(judge.workerPid().orElseThrow()).orElseThrow();
    }

    private BlockingQueue<JudgeEvent> submit(Submission submission) {
        var events = new LinkedBlockingQueue<JudgeEvent>();
        judge.submit(submission, true, events::add);
        return events;
    }

    private static JudgeEvent await(BlockingQueue<JudgeEvent> events, Predicate<JudgeEvent> isWanted)
            throws InterruptedException {
        JudgeEvent event = events.take();
        while (!isWanted.test(event)) {
            event = events.take();
        }
        return event;
    }

    private static void awaitFirstRun(BlockingQueue<JudgeEvent> events) throws InterruptedException {
        await(events, event -> event instanceof JudgeEvent.Progressed step && step.step() == Step.SMALL_RUN);
    }

    private Judgement judgeToTheEnd(String text) throws InterruptedException {
        BlockingQueue<JudgeEvent> events = submit(EchoNodes.submission(text));
        var judged = (JudgeEvent.Judged) await(events, JudgeEvent.Judged.class::isInstance);
        await(events, JudgeEvent.Finished.class::isInstance);
        return judged.judgement();
    }

    /** The blocked thread cannot be ended, so this needs a JVM that can be thrown away. */
    @Test
    @FullRun
    void awaitUnderALockInsideTheJdkIsNotCalledALoop() throws InterruptedException {
        String node = EchoNodes.doing("""
            var map = new java.util.concurrent.ConcurrentHashMap<Integer, Integer>();
            go(() -> map.put(1, 2));
            map.compute(1, (key, old) -> { sleep(java.time.Duration.ofSeconds(1)); return 1; });
            """);

        String summary = judgeToTheEnd(node).summary();

        assertTrue(summary.contains("held across an await") && summary.endsWith("Stage1.java:13"), summary);
    }

    @Test
    @FullRun
    void theClassesOfAnOldSubmissionAreUnloaded() throws InterruptedException, IOException {
        judgeToTheEnd(EchoNodes.doing("record OnlyInTheFirst() {} node.Json.MAPPER.readerFor(OnlyInTheFirst.class);"));
        ProcessHandle worker = worker();
        assertTrue(liveClasses(worker).contains("OnlyInTheFirst"));

        int moreThanAreCached = 70; // NodeSource keeps the 64 most recently used nodes loaded.
        for (int version = 0; version < moreThanAreCached; version++) {
            judgeToTheEnd(EchoNodes.doing("int version = " + version + ";"));
        }

        assertFalse(liveClasses(worker).contains("OnlyInTheFirst"));
    }

    private static String liveClasses(ProcessHandle jvm) throws IOException {
        String jcmd = Children.java().resolveSibling("jcmd").toString();
        String pid = String.valueOf(jvm.pid());
        CommandResult.of(List.of(jcmd, pid, "GC.run")).assertSucceedsWith();
        return CommandResult.of(List.of(jcmd, pid, "VM.class_hierarchy")).assertSucceedsWith("JudgeWorker");
    }

    @Test
    @FullRun
    @Tag(RealTime.ALONE)
    void threadedNodePassesAsProcessesWithOneNote() throws InterruptedException {
        var submission = new Submission("1", List.of("--time-limit", "2"), "Stage1.java", EchoNodes.THREADED);
        BlockingQueue<JudgeEvent> events = submit(submission);

        var note = (JudgeEvent.RunsAsProcesses) await(events, JudgeEvent.RunsAsProcesses.class::isInstance);
        JudgeEvent verdict = await(events, event -> !(event instanceof JudgeEvent.Progressed));

        assertTrue(note.note().startsWith("Stage1.java:14 starts its own threads"), note::toString);
        Judgement judgement = assertInstanceOf(JudgeEvent.Judged.class, verdict).judgement();
        assertInstanceOf(Judgement.Passed.class, judgement, judgement::summary);
    }

    @Test
    @FullRun
    void wrongThreadedNodeFailsAndCannotBeSavedAsATest(@TempDir Path folder) throws InterruptedException {
        String wrong = EchoNodes.THREADED.replace("request.echo()", "\"wrong\"");
        assertInstanceOf(Judgement.Failed.class, judgeToTheEnd(wrong));

        var events = new LinkedBlockingQueue<JudgeEvent>();
        judge.saveTest(EchoNodes.submission(wrong), folder.resolve("EchoTest.java"), events::add);

        var refusal = (JudgeEvent.NotWritten) await(events, JudgeEvent.NotWritten.class::isInstance);
        assertTrue(refusal.reason().startsWith("A saved test works only in the simulator"), refusal::toString);
    }

    @Test
    @FullRun
    void newSubmissionEndsTheProcessesOfAThreadedNode() throws InterruptedException {
        var endless = new Submission("1", List.of("--time-limit", "3600"), "Stage1.java", EchoNodes.THREADED);
        BlockingQueue<JudgeEvent> cancelled = submit(endless);
        await(cancelled, event -> event instanceof JudgeEvent.Progressed step && step.step() == Step.OFFICIAL_RUN);
        ProcessHandle worker = worker();
        while (nodesOf(worker).isEmpty()) {
            Thread.yield();
        }

        assertInstanceOf(Judgement.Passed.class, judgeToTheEnd(EchoNodes.CORRECT));

        assertEquals(worker, worker());
        assertEquals(List.of(), nodesOf(worker));
    }

    private static List<ProcessHandle> nodesOf(ProcessHandle worker) {
        return worker.children()
                .filter(child -> child.info().command().orElse("").endsWith("java"))
                .toList();
    }

    @Test
    void ordinaryMistakesKeepTheWorkerWarm() throws InterruptedException {
        assertInstanceOf(Judgement.NotRunnable.class, judgeToTheEnd(EchoNodes.BROKEN));
        ProcessHandle worker = worker();

        BlockingQueue<JudgeEvent> events = submit(EchoNodes.submission(EchoNodes.WRONG));
        await(events, JudgeEvent.Judged.class::isInstance);
        var explained = assertInstanceOf(JudgeEvent.Explained.class, events.take());

        assertTrue(explained.lines().stream().anyMatch(line -> line.startsWith("Seen: ")), explained::toString);
        assertInstanceOf(Judgement.Passed.class, judgeToTheEnd(EchoNodes.CORRECT));
        assertEquals(worker, worker());
    }

    @Test
    void theLastFailureRunsFirstInTheSameWorker() throws InterruptedException {
        String late = EchoNodes.doing("assert random().nextInt(300) > 0;");
        var first = assertInstanceOf(Judgement.Failed.class, judgeToTheEnd(late));
        ProcessHandle worker = worker();

        BlockingQueue<JudgeEvent> events = submit(EchoNodes.submission(late + "// edited"));
        var seen = new ArrayList<JudgeEvent>();
        await(events, event -> seen.add(event) && event instanceof JudgeEvent.Judged);

        assertTrue(first.seed().seed() > 1, first::toString);
        assertEquals(
                List.of(
                        new JudgeEvent.Progressed(Step.COMPILE, 0, 1),
                        new JudgeEvent.Progressed(Step.LAST_FAILURE, 0, 1),
                        new JudgeEvent.Judged(first)),
                seen);
        await(events, JudgeEvent.Finished.class::isInstance);

        BlockingQueue<JudgeEvent> fixed = submit(EchoNodes.submission(EchoNodes.CORRECT));

        assertEquals(
                new JudgeEvent.Rechecked("The run that failed last time passes now."),
                await(fixed, event -> !(event instanceof JudgeEvent.Progressed)));
        assertEquals(worker, worker());
    }

    @Test
    void newSubmissionCancelsARunWithoutLosingTheWorker() throws InterruptedException {
        judgeToTheEnd(EchoNodes.CORRECT);
        // An hour of simulated time would take minutes.
        List<String> endless = List.of("--rate", "10000", "--time-limit", "3600");
        BlockingQueue<JudgeEvent> cancelled = submit(new Submission("1", endless, "Stage1.java", EchoNodes.CORRECT));
        await(cancelled, event -> event instanceof JudgeEvent.Progressed step && step.step() == Step.OFFICIAL_RUN);
        ProcessHandle worker = worker();

        assertInstanceOf(Judgement.Failed.class, judgeToTheEnd(EchoNodes.WRONG));

        assertEquals(List.of(), List.copyOf(cancelled));
        assertEquals(worker, worker());
    }

    @Test
    @FullRun
    void newSubmissionEndsAWorkerThatCannotBeCancelled() throws InterruptedException {
        judgeToTheEnd(EchoNodes.CORRECT);
        BlockingQueue<JudgeEvent> stuck = submit(EchoNodes.submission(UNSTOPPABLE));
        awaitFirstRun(stuck);
        ProcessHandle worker = worker();
        awaitMoreCpuTime(worker);

        assertInstanceOf(Judgement.Passed.class, judgeToTheEnd(EchoNodes.CORRECT));

        assertFalse(worker.isAlive());
    }

    /** Starting a run takes far less, so by then the node is spinning. */
    private static void awaitMoreCpuTime(ProcessHandle process) {
        var enough = process.info().totalCpuDuration().orElseThrow().plusSeconds(1);
        while (process.info().totalCpuDuration().orElseThrow().compareTo(enough) < 0) {
            Thread.yield();
        }
    }

    @Test
    void endlessLoopFailsAndLeavesNoCoreSpinning() throws InterruptedException {
        BlockingQueue<JudgeEvent> events = submit(EchoNodes.submission(EchoNodes.doing("while (request != null) {}")));
        awaitFirstRun(events);
        ProcessHandle worker = worker();

        var judged = (JudgeEvent.Judged) await(events, JudgeEvent.Judged.class::isInstance);
        await(events, JudgeEvent.Finished.class::isInstance);

        assertTrue(judged.judgement().summary().contains("infinite loop"), judged::toString);
        assertFalse(worker.isAlive());
    }

    @Test
    void nodeThatEndsTheJvmGetsAVerdict() throws InterruptedException {
        String exit = "System.class.getMethod(\"exit\", int.class).invoke(null, 0);";

        Judgement judgement = judgeToTheEnd(EchoNodes.doing(exit));

        assertInstanceOf(Judgement.Aborted.class, judgement);
        assertTrue(judgement.summary().contains("exited"), judgement::toString);
    }

    @Test
    void aVerdictThatTheNodePrintsIsIgnored() throws InterruptedException {
        var passed = new Judgement.Passed(List.of(), Samples.of(List.of()), true, List.of());
        var json = new JsonMapper();
        String message = json.writeValueAsString(new WorkerProtocol.Report(new JudgeEvent.Judged(passed)));
        String literal = json.writeValueAsString(message + "\n@judge " + message + "\n");
        String print = "new java.io.FileOutputStream(java.io.FileDescriptor.out).write(" + literal + ".getBytes());";

        Judgement judgement = judgeToTheEnd(EchoNodes.doing(print).replace("request.echo()", "\"wrong\""));

        assertEquals(
                "mismatch", assertInstanceOf(Judgement.Failed.class, judgement).anomaly());
    }

    @Test
    void aSimulatedNodeMayNotSendInAnotherName() throws InterruptedException {
        assertFailsForItsName(EchoNodes.CORRECT);
    }

    @Test
    @FullRun
    void norMayANodeThatRunsAsProcesses() throws InterruptedException {
        assertFailsForItsName(EchoNodes.THREADED);
    }

    /** In a client's name, a message would cross every partition. */
    private void assertFailsForItsName(String node) throws InterruptedException {
        String disguised = node.replace("on(Echo.class, request -> {", """
            record Gossip() implements node.Notice {}
            on(Gossip.class, _ -> {});
            on(Echo.class, (request, client) -> {
                String self = id();
                initialise(client, nodes());
                send(self, new Gossip());
                initialise(self, nodes());
            """);

        Judgement judgement = judgeToTheEnd(disguised);

        assertInstanceOf(Judgement.Failed.class, judgement, judgement::summary);
        assertTrue(judgement.summary().contains("but may use only its own id"), judgement::summary);
    }

    @Test
    void nodeThatFillsTheMemoryFails() throws InterruptedException {
        String leak = "var all = new java.util.ArrayList<long[]>(); while (all.add(new long[1 << 30])) {}";

        Judgement judgement = judgeToTheEnd(EchoNodes.doing(leak));

        assertTrue(judgement.summary().matches("node failure.*(OutOfMemory|memory is full).*"), judgement::toString);
    }

    @Test
    @FullRun
    void floodedLogIsCut() throws InterruptedException {
        String flood = "for (int i = 0; i < 10; i++) { System.err.println(\"x\".repeat(1_000)); }";

        List<String> log = judgeToTheEnd(EchoNodes.doing(flood)).log();

        assertEquals(200, log.size());
        assertTrue(log.getFirst().contains("(shortened)"));
    }
}
