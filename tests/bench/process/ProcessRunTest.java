package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static testing.Texts.assertContains;

import bench.backend.WireListener;
import bench.checker.Anomaly;
import bench.run.Outcome;
import bench.run.ProcessRun;
import bench.run.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import node.Message;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.FullRun;
import testing.RealTime;
import testing.Runs;

/** What nodes do and must not do, each as a real process. */
@Order(1)
class ProcessRunTest {
    @TempDir
    private static Path folder;

    private static Outcome run(List<String> command, String arguments) {
        return Runs.asProcesses(
                command, Runs.trial("-w echo --rate 100 " + arguments).with(new Ping.Load()), 1);
    }

    private static Outcome runOne(List<String> command) {
        return run(command, "--node-count 1 --time-limit 0.3");
    }

    private static String failure(Outcome outcome) {
        assertEquals(Verdict.FAIL, outcome.verdict());
        return Runs.anomalies(outcome, "node failure").stream()
                .map(Anomaly::text)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no node failure among " + outcome.anomalies()));
    }

    private static void assertTells(Outcome outcome, String... parts) {
        assertContains(failure(outcome), parts);
    }

    @Test
    void goodNodesPass() throws IOException {
        var outcome = run(Script.onEcho(folder, Script.ECHO), "--node-count 3 --time-limit 0.5");
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.anomalies().toString());
        assertTrue(outcome.stats().oks() > 0);
        outcome.history().ops().forEach(op -> assertEquals(new Ping(Ping.BEYOND_DOUBLES), op.action()));
        assertEquals(2 * (outcome.stats().invocations() + 3), outcome.stats().allMessages(), "with three inits");
        assertEquals(0, outcome.stats().serverMessages());
        assertEquals(outcome.stats().invocations(), outcome.stats().oks());
    }

    @Test
    @RealTime
    void aNodeThatStopsReplyingIsShownWithItsLastErrorOutput() throws IOException {
        var node = Script.onEcho(
                folder, "if [ -z \"$done\" ]; then done=1; " + Script.ECHO + "; else echo 'KeyError: 7' >&2; fi");

        var outcome = run(node, "--node-count 1 --concurrency 4 --time-limit 3");

        assertEquals(Verdict.PASS, outcome.verdict());
        assertContains(Runs.anomalies(outcome, "silent nodes").toString(), "n0 stopped replying", "KeyError: 7");
        assertContains(outcome.opinion().remarks().toString(), "mostly unavailable: only 1 of ");
    }

    @Test
    void whoDiesInTheMiddleOfALineIsNotBlamedForTheLine() throws IOException {
        var node = Script.onEcho(folder, "printf '{\"src\":\"n0\",\"dest'; printf 'dying' >&2; kill -9 $$");
        assertTells(
                runOne(node),
                "exited unexpectedly with code 137 (signal 9)",
                "dying",
                "(its stdout ends in the middle of a line: {\"src\":\"n0\",\"dest)");
    }

    @Test
    void aNodeThatEndsAtOnceIsToldWithItsLastWords() throws IOException {
        var outcome = runOne(Script.plain(folder, "echo 'cannot find my configuration' >&2; exit 3"));
        assertTells(outcome, "n0 exited unexpectedly with code 3", "cannot find my configuration");
    }

    @Test
    void aNodeThatEndsInTheMiddleEndsTheRun() throws IOException {
        var outcome = run(Script.onEcho(folder, "echo 'out of ideas' >&2; exit 7"), "--node-count 1 --time-limit 100");
        assertTells(outcome, "n0 exited unexpectedly with code 7", "out of ideas");
    }

    @Test
    void aLineThatIsNotJsonIsShown() throws IOException {
        var outcome = runOne(Script.onEcho(folder, "echo 'Exception in thread main'"));
        assertTells(
                outcome,
                "n0 printed a line to stdout that is not a message (invalid JSON at column 1",
                "Exception in thread main",
                "stderr");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        "clock":{"id":1} | n0 sent a message with the field "clock" beside src, dest and body
        "id":null        | n0 sent a message with an "id" that is not an integer
        "id":7           | n0 sent a message to n7, which does not exist
        """)
    void anEnvelopeMayAddOnlyAnIntegerId(String field, String problem) throws IOException {
        String line = "{\"src\":\"n0\",\"dest\":\"n7\",\"body\":{\"type\":\"hello\"}," + field + "}";
        assertTells(runOne(Script.onEcho(folder, "echo '" + line + "'")), problem);
    }

    @Test
    void jsonThatIsNoMessageIsShown() throws IOException {
        assertTells(
                runOne(Script.onEcho(folder, "echo '{\"type\":\"echo_ok\"}'")),
                "\"body\" must be an object",
                "{\"type\":\"echo_ok\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        exec cat /dev/zero        | n0 wrote unreadable output to stdout: a line is longer than 16000000 bytes
        me=chimera; reply echo_ok | n0 sent a message as chimera, which does not exist
        send n7 '"type":"hello"'  | n0 sent a message to n7, which does not exist
        """)
    void outputThatCannotBeDeliveredIsAFailure(String onEcho, String problem) throws IOException {
        assertTells(runOne(Script.onEcho(folder, onEcho)), problem);
    }

    @Test
    void aMessageInTheNameOfAClientThatHasGoneIsAWarning() throws IOException {
        var outcome = runOne(Script.onEcho(folder, "me=c0; send n0 '\"type\":\"hello\"'; me=n0; " + Script.ECHO));
        assertEquals(
                List.of("n0 sent a message on behalf of a client that had already closed; Maelstrom would stop"
                        + " listening to the node for the rest of the run"),
                outcome.anomalies().stream().map(Anomaly::text).toList());
        assertEquals(Verdict.PASS, outcome.verdict());
    }

    @Test
    void anotherNodeMayAnswerForTheOneThatWasAsked() throws IOException {
        var script = """
            if [ $me = n0 ]; then
                me=$src; send n1 '"type":"echo","msg_id":'$msg_id',"echo":'$echo; me=n0
            else
                %s
            fi\
            """.formatted(Script.ECHO);
        var outcome = run(Script.onEcho(folder, script), "--node-count 2 --time-limit 0.3");
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.anomalies().toString());
        assertTrue(outcome.stats().allMessages() > 2 * outcome.stats().invocations() + 4, "nothing was passed on");
        assertEquals(List.of(), outcome.anomalies());
    }

    @Test
    void anAnswerToNoIntegerIsShown() throws IOException {
        var answer = "send $src '\"type\":\"echo_ok\",\"echo\":1,\"in_reply_to\":%s'";
        assertTells(
                runOne(Script.onEcho(folder, answer.formatted("\"'$msg_id'\""))),
                "n0 replied to a client, but in_reply_to is a string instead of an integer: {\"src\":\"n0\"",
                "\"in_reply_to\":\"");
        assertTells(
                runOne(Script.onEcho(folder, answer.formatted("'$msg_id'.0"))),
                "in_reply_to is a float instead of an integer: ");
    }

    @Test
    void anErrorWithoutItsCodeIsAWarning() throws IOException {
        var node = "if [ -z \"$told\" ]; then told=1; reply error ',\"code\":\"abc\"'; else " + Script.ECHO + "; fi";
        var outcome = run(Script.onEcho(folder, node), "--node-count 1 --time-limit 1");
        var warning = Runs.anomalies(outcome, "malformed error").getFirst();
        assertEquals(
                "n0 replied with an error whose code is a string instead of an integer; it is treated as error 13",
                warning.text());
        assertEquals(Anomaly.Severity.WARNS, warning.severity());
    }

    @Test
    void aSecondAnswerIsAWarning() throws IOException {
        var outcome = run(Script.onEcho(folder, Script.ECHO + "; " + Script.ECHO), "--node-count 1 --time-limit 2");
        assertEquals(Verdict.PASS, outcome.verdict());
        var warning = outcome.anomalies().getFirst();
        assertEquals("n0 replied twice to the same request", warning.text());
        assertEquals(Anomaly.Severity.WARNS, warning.severity());
    }

    @Test
    void anAnswerToNoRequestIsAWarning() throws IOException {
        var outcome = runOne(Script.onEcho(
                folder, "asked=$msg_id; msg_id=4711; " + Script.ECHO + "; msg_id=$asked; " + Script.ECHO));
        assertTrue(
                outcome.anomalies().stream()
                        .anyMatch(anomaly ->
                                anomaly.text().matches("n0 sent (c\\d+) a reply to a request that \\1 never sent; .*")),
                () -> "" + outcome);
    }

    @Test
    @RealTime
    void aNodeThatNeverAnswersInitIsNamed() throws IOException {
        var outcome = runOne(Script.node(folder, ":", Script.ECHO));
        assertTells(outcome, "n0 could not be initialised", "10000 ms");
        assertContains(outcome.anomalies().getLast().text(), "If it starts quickly", "flushes stdout");
    }

    @Test
    void aProcessStartsOnlyWhenItsInitIsReady() {
        var sent = new CopyOnWriteArrayList<String>();
        var listener = new WireListener() {
            @Override
            public void sent(long id, Message message) {
                sent.add(message.type());
            }
        };
        List<String> missing = List.of(folder.resolve("missing").toString());

        Outcome outcome = ProcessRun.unlessInterrupted(
                        missing,
                        Runs.trial("-w echo --node-count 2").with(new Ping.Load()),
                        1,
                        listener,
                        Optional.empty())
                .orElseThrow();

        assertTells(outcome, "n0 could not be started");
        assertEquals(List.of("init", "init"), sent);
    }

    /** As one does that does not flush, or waits for its own answer. */
    @Test
    @RealTime
    void whoAnswersNobodyIsAskedTheUsualQuestions() throws IOException {
        assertTrue(runOne(Script.onEcho(folder, ":")).anomalies().stream()
                .anyMatch(anomaly -> anomaly.type().equals("silent nodes")));
    }

    @RealTime
    @ParameterizedTest
    @FullRun
    @CsvSource(delimiter = '|', textBlock = """
        while :; do :; done | n0 seems stuck in a loop
        exec >&-            | n0 closed its stdout but is still running, so it cannot reply
        exec sleep 1000 <&- | n0 closed its stdin but is still running, so it cannot receive messages
        """)
    void aNodeThatRunsButCannotReplyIsNamed(String onEcho, String problem) throws IOException {
        assertTells(run(Script.onEcho(folder, onEcho), "--node-count 1 --time-limit 60"), problem);
    }

    @Test
    void aNodeThatFloodsIsNamedAndStopped() throws IOException {
        var outcome =
                run(Script.onEcho(folder, "exec yes '{\"src\":\"n0\",\"dest\":\"n0\",\"body\":{}}'"), "--node-count 1");
        assertTells(outcome, "n0 ");
        assertTrue(failure(outcome).matches("n0 (floods the network|does not read its stdin).*"), failure(outcome));
    }

    @Test
    void serverBytesAreThoseThatTheProcessesWrite() throws IOException {
        Path copy = folder.resolve("written");
        String chatter = "send n1 ' \"type\" : \"caf\u00e9\" ' | tee -a '" + copy + "'; ";

        var outcome =
                run(Script.onEcho(folder, chatter + Script.ECHO), "--node-count 2 --concurrency 1 --time-limit 0.1");

        assertEquals(Files.size(copy), outcome.stats().serverBytes());
    }

    @Test
    void aNodeThatDoesNotReadHoldsUpNobody() throws IOException {
        var deaf = "reply init_ok; [ $me = n1 ] && exec sleep 1000";
        var talks = "send n1 \"\\\"text\\\":\\\"$(printf %0100000d 0)\\\"\"; ".repeat(4) + Script.ECHO;
        var outcome = run(Script.node(folder, deaf, talks), "--node-count 2 --concurrency 1 --time-limit 0.5");
        assertEquals(outcome.stats().invocations(), outcome.stats().oks());
        assertTrue(outcome.stats().serverMessages() > 3, "too little was sent to fill a pipe");
    }

    @Test
    void aNodeThatChattersOnStderrIsNotHeldUp() throws IOException {
        var outcome = runOne(Script.onEcho(folder, "yes 'thinking hard' | head -c 300000 >&2; " + Script.ECHO));
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.anomalies().toString());
        assertTrue(outcome.log().size() <= 200);
        assertTrue(outcome.log().contains("n0: thinking hard"));
    }

    @Test
    void aProgramThatCannotBeStartedIsOneMessage() {
        assertTells(
                runOne(List.of(folder.resolve("nothing-here").toString())), "n0 could not be started", "nothing-here");
    }

    @Test
    void nothingIsLeftRunning() throws IOException {
        var stubborn = "trap '' TERM; sleep 1000 & echo \"$! $$\" >&2; reply init_ok";
        assertGone(runOne(Script.node(folder, stubborn, Script.ECHO)));
    }

    /** Whose parent has ended by then, so that it is nobody's child. */
    @Test
    void notEvenWhatANodeHasLeftBehindIsLeftRunning() throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/proc")), "elsewhere it is not found");
        assertGone(runOne(Script.node(folder, "sleep 1000 & echo $! >&2; exit 1", Script.ECHO)));
    }

    /** Whose ids it has logged. */
    private static void assertGone(Outcome outcome) {
        for (var pid : outcome.log().getFirst().replace("n0: ", "").split(" "))
            ProcessHandle.of(Long.parseLong(pid))
                    .ifPresent(process ->
                            process.onExit().orTimeout(20, TimeUnit.SECONDS).join());
    }

    /** As Java prints what no thread caught. */
    @Test
    void aStackTraceOnStderrIsWarnedOf() throws IOException {
        var trace = "Exception in thread \"timer\" java.io.IOException: oops\\n"
                + "\\tat a.B.c(B.java:1)\\n"
                + "\\tat N.f(N.java:7)\\n";
        var outcome = runOne(Script.onEcho(folder, "printf '" + trace + "' >&2; " + Script.ECHO));
        assertEquals(Verdict.PASS, outcome.verdict(), () -> outcome.anomalies().toString());
        assertEquals(
                List.of("n0 threw java.io.IOException, at N.java:7"),
                outcome.anomalies().stream().map(Anomaly::text).toList());
    }
}
