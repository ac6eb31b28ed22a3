package workshop.play;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.Explanations;
import bench.check.Monitor;
import bench.check.Subject;
import bench.check.Target;
import bench.checker.set.SetAction.Broadcast;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import junit.Scenario;
import junit.WorkloadCheck;
import junit.WorkloadFailure;
import node.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sim.fault.FaultSchedule;

/** A played run gets the verdict that its task gives, and keeps it when the node changes but is not repaired. */
class WholeTaskTest {
    private static final Path STARTER = Path.of("challenges/exercises/3c-broadcast.java");
    private static final Path WATERMARK = Path.of("challenges/variants/5c-watermark.java");
    private static final Command BROADCAST = new Command.Request("n0", "broadcast", "7");
    private static final Command ASSIGN = new Command.Request("n0", "assign", "[\"0\"]");
    private static final Command POLL = new Command.Request("n0", "poll", "[[\"poll\"]]");
    private static final String TOPOLOGY_HANDLER = "request -> new TopologyOk()";
    private static final String SLOW_TOPOLOGY_HANDLER =
            "request -> { sleep(java.time.Duration.ofMillis(50)); return new TopologyOk(); }";

    @TempDir
    Path folder;

    private Session session;

    private void open(String stage, Path file) {
        List<String> options = List.of("--latency", "10", "--concurrency", "2n");
        session = Session.of(file, Target.named(stage).trials(options).getFirst(), 1);
    }

    private Path starterWith(String text, String replacement) throws IOException {
        assertContains(Files.readString(STARTER), text);
        return Files.writeString(
                folder.resolve("3c-mine.java"), Files.readString(STARTER).replace(text, replacement));
    }

    private Path copyOfStarter() throws IOException {
        return Files.copy(STARTER, folder.resolve("3c-mine.java"));
    }

    private PageState at(long millis, Command command) {
        return session.perform(new Command.Timed(millis * 1_000, command));
    }

    private static Command send(String node, int message) {
        return new Command.Request(node, "send", "[[\"send\",\"0\"," + message + "]]");
    }

    private static void assertFails(PageState state, String... words) {
        assertEquals("fail", state.verdict());
        assertContains(Json.MAPPER.readTree(state.run()).at("/anomalies/0").toString(), words);
    }

    private static List<String> idleActions(PageState state) {
        return state.actions().stream()
                .filter(PageState.Row::isIdle)
                .map(PageState.Row::text)
                .toList();
    }

    /** Returns the number of n0's message to n1. */
    private static int gossipIn(PageState state) {
        var run = Json.MAPPER.readTree(state.run());
        List<String> types = run.get("messages")
                .valueStream()
                .map(message -> run.get("texts").get(message.get(2).asInt()).asString())
                .toList();
        return types.indexOf("gossip");
    }

    @Test
    void aRecordThatWasPolledCanStillBeLost() {
        open("5c", WATERMARK);
        at(1_000, send("n0", 7));
        at(2_000, ASSIGN);
        at(3_000, POLL);
        assertEquals("pass", at(4_000, new Command.Judge()).verdict());

        at(3_500, new Command.Crash("n0"));
        at(3_501, new Command.Crash("n1"));

        assertFails(at(4_000, new Command.Judge()), "unseen", "message 7 of key 0 is lost");
    }

    @Test
    void aConsumerMayNotSkipTheFirstMessage() {
        open("5c", Path.of("challenges/exercises/5c-prefix-log.java"));
        at(1_000, send("n1", 20));
        at(2_000, ASSIGN);
        at(3_000, POLL);
        at(4_000, send("n0", 10));

        assertFails(at(5_000, new Command.Judge()), "poll-skip", "message 10 was skipped");
    }

    @Test
    void aPlayedRunEndsWithTheAudit() {
        open("5c", WATERMARK);
        at(0, new Command.Judge());

        assertContains(session.test(), "Stage.auditedWorkloadOf(\"5c\")");
    }

    @Test
    void aShrunkFailureStillFailsIfTheNodeSendsFromATask() throws IOException, SourceProblem {
        Path file = copyOfStarter();
        Subject subject = Subject.simulated(Target.named(file.toString()), NodeSource.read(file));
        var result = Checks.run(CheckRequest.of(subject, List.of()));
        session = Session.of(Explanations.of(result, Monitor.silent()));
        assertFails(at(0, new Command.Reload()), "\"lost\"");

        starterWith("send(peer, gossip);", "go(() -> send(peer, gossip));");

        assertFails(at(0, new Command.Reload()), "\"lost\"");
    }

    @Test
    void actionsCountFromTheEndOfSetUp() throws IOException {
        open("3c", copyOfStarter());
        at(10, new Command.Cut("n0", List.of("n1")));
        at(11, BROADCAST);
        at(30, new Command.HealAll());
        PageState before = at(30, new Command.Judge());
        String test = session.test();
        assertFails(before, "\"lost\"");

        starterWith(TOPOLOGY_HANDLER, SLOW_TOPOLOGY_HANDLER);
        PageState after = at(0, new Command.Reload());

        assertFails(after, "\"lost\"");
        assertTrue(after.from() > 250_000, "five nodes have slept");
        assertEquals(
                before.actions().getFirst().time() - before.from(),
                after.actions().getFirst().time() - after.from());
        assertEquals(
                test.substring(test.indexOf(".scenario(")),
                session.test().substring(session.test().indexOf(".scenario(")));
        assertContains(test, ".invoke(");
    }

    private static Scenario partitionAt(long millis, Path file) {
        return WorkloadCheck.of(file, Stage.workloadOf("3c"))
                .options("--node-count 2 --time-limit 0.2")
                .scenario(1)
                .faults(FaultSchedule.EMPTY.partition(
                        ofMillis(millis), ofMillis(millis + 10), List.of("n0"), List.of("n1")));
    }

    @Test
    void aSavedTestCountsFromTheEndOfSetUp() throws IOException {
        Path slow = starterWith(TOPOLOGY_HANDLER, SLOW_TOPOLOGY_HANDLER);

        Scenario scenario = partitionAt(50, slow).invoke(ofMillis(55), "n0", new Broadcast(7));

        assertThrows(WorkloadFailure.class, () -> scenario.lastReader("n1").assertFixed("lost"));
    }

    /** Set-up takes 100 ms. Released versions have saved their tests in this form. */
    @Test
    void anOperationKeepsItsTimeInTheHistory() throws IOException {
        Path slow = starterWith(TOPOLOGY_HANDLER, SLOW_TOPOLOGY_HANDLER);

        Scenario scenario = partitionAt(50, slow).operation(ofMillis(155), "n0", new Broadcast(7));

        assertThrows(WorkloadFailure.class, () -> scenario.lastReader("n1").assertFixed("lost"));
        assertThrows(IllegalArgumentException.class, () -> scenario.invoke(ofMillis(0), "n0", new Broadcast(8)));
    }

    @Test
    void anActionWithoutEffectIsMarked() throws IOException {
        open("3c", copyOfStarter());
        at(100, new Command.Cut("n0", List.of("n2")));
        assertEquals(List.of(), idleActions(at(100, new Command.Advance())), "it may still drop a message");
        at(150, new Command.HealAll());
        at(205, new Command.Drop(gossipIn(at(200, BROADCAST))));
        at(199, new Command.Cut("n0", List.of("n3")));
        assertEquals(List.of("partition: n0 | n2"), idleActions(at(300, new Command.Judge())));

        starterWith("send(peer, gossip);", "");

        assertEquals(3, idleActions(at(0, new Command.Reload())).size());
    }

    @Test
    void aTimerThatNoLongerRunsIsMarked() throws IOException {
        open("3c", starterWith("Stage3c() {", "Stage3c() { every(java.time.Duration.ofSeconds(1), () -> {});"));
        assertEquals(List.of(), idleActions(at(100, new Command.FireTimer("n0", "every 1000 ms"))));

        starterWith("Stage3c() {", "Stage3c() { ");

        assertEquals(1, idleActions(at(0, new Command.Reload())).size());
    }

    @Test
    void judgingWaitsForADelayedMessage() {
        open("3c", STARTER);
        int gossip = gossipIn(at(100, BROADCAST));
        for (int delays = 0; delays < 12; delays++) {
            at(105, new Command.Delay(gossip));
        }

        assertEquals("pass", at(105, new Command.Judge()).verdict());
    }

    @Test
    void aRequestWaitsForItsOwnClient() {
        open("5c", WATERMARK);
        at(100, send("n0", 7));
        at(100, ASSIGN);
        at(200, new Command.Request("n0", 1, "assign", "[\"1\"]"));

        PageState state = at(1_000, POLL);

        assertContains(state.run(), "[[2,7]]");
        assertEquals("assign [\"1\"] at n0, by client 2", state.actions().get(2).text());
        assertThrows(UserError.class, () -> at(200, new Command.Request("n0", 2, "assign", "[\"1\"]")));
    }

    @Test
    void healingOneLinkLeavesTheOthersCut() {
        open("3c", STARTER);
        at(100, new Command.Cut("n0", List.of("n1", "n2", "n3", "n4")));
        at(400, new Command.HealAll());
        at(200, new Command.Heal("n1", List.of("n2")));

        PageState state = at(200, new Command.Heal("n1", List.of("n0")));

        assertEquals(
                List.of(
                        "partition: n0 | n1 n2 n3 n4",
                        "the partition heals",
                        "partition: n0 | n2 n3 n4",
                        "the partition heals"),
                state.actions().stream().map(PageState.Row::text).toList());
        assertEquals(400_000, state.actions().getLast().time());
    }

    @Test
    void eachRunsTestHasItsOwnNameAndACommandWithItsFolder() throws IOException {
        open("3c", STARTER);
        SavedTest first = at(100, new Command.Judge()).test();
        assertContains(session.test(), "class " + first.className() + " {");
        assertContains(first.command(), " test-node challenges/exercises/" + first.className() + ".java");

        at(200, BROADCAST);
        assertNotEquals(first.className(), at(300, new Command.Judge()).test().className());

        Files.createFile(folder.resolve("pom.xml"));
        assertEquals(
                folder.resolve("test").toString(),
                SavedTest.of(folder.resolve("src/Stage3c.java"), "").folder());
    }
}
