package workshop.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.Target;
import bench.checker.set.SetAction;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Script;
import bench.run.Simulation;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.UserError;
import bench.workload.MemberAction;
import bench.workload.MembershipWorkload;
import bench.workload.RequestRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import testing.Matrix;
import tools.jackson.databind.JsonNode;

class SessionTest {
    private static final Path STARTER = Path.of("challenges/exercises/3c-broadcast.java");
    private static final Command BROADCAST = new Command.Request("n0", "broadcast", "7");

    @TempDir
    Path folder;

    private Session session;

    private void open(String stage, Path file) {
        Trial trial = Target.named(stage).trials(List.of("--latency", "10")).getFirst();
        session = Session.of(file, trial, 1);
    }

    private Path openChanged(String text, String replacement) throws IOException {
        Path file = Files.writeString(
                folder.resolve("my node.java"), Files.readString(STARTER).replace(text, replacement));
        open("3c", file);
        return file;
    }

    private PageState at(long millis, Command command) {
        return session.perform(new Command.Timed(millis * 1_000, command));
    }

    private static JsonNode run(PageState state) {
        return Json.MAPPER.readTree(state.run());
    }

    private static String firstAnomaly(PageState state, String field) {
        return run(state).path("anomalies").path(0).path(field).asString("");
    }

    /** Returns when the copies of a message arrive, in hundredths of a second. */
    private static List<Long> arrivals(PageState state, int message) {
        JsonNode run = run(state);
        return run.get("events")
                .valueStream()
                .filter(event ->
                        run.get("kinds").get(event.get(0).asInt()).asString().equals("RECEIVE"))
                .filter(event -> event.get(3).asInt() == message)
                .map(event -> event.get(1).asLong() / 10_000)
                .toList();
    }

    private static int firstGossip(PageState state) {
        JsonNode run = run(state);
        JsonNode messages = run.get("messages");
        return IntStream.range(0, messages.size())
                .filter(id -> run.get("texts")
                        .get(messages.get(id).get(2).asInt())
                        .asString()
                        .equals("gossip"))
                .findFirst()
                .orElseThrow();
    }

    private PageState broadcastAcrossCut(String peer) {
        at(100, new Command.Cut("n0", List.of(peer)));
        at(200, BROADCAST);
        return at(300, new Command.Judge());
    }

    @Test
    void aValueIsLostWhicheverLinkWasCut() {
        open("3c", STARTER);
        for (String peer : List.of("n1", "n2", "n3", "n4")) {
            at(0, new Command.StartOver());
            assertEquals("lost", firstAnomaly(broadcastAcrossCut(peer), "type"), peer);
        }
    }

    @Test
    void healingAtAnEarlierTimeChangesTheVerdict() {
        open("3c", STARTER);
        assertEquals("fail", broadcastAcrossCut("n1").verdict());

        assertEquals("", at(150, new Command.HealAll()).verdict());

        assertEquals("pass", at(150, new Command.Judge()).verdict());
        assertTrue(session.test().contains(".assertPasses()"));
    }

    @Test
    void aSavedTestNamesTheNodeFromTheNodesOwnProject() throws IOException {
        open("3c", STARTER.toAbsolutePath());
        at(0, new Command.Judge());
        assertTrue(session.test().contains("file(\"challenges/exercises/3c-broadcast.java\")"), session.test());

        open("3c", Files.copy(STARTER, folder.resolve("my node.java")));
        at(0, new Command.Judge());
        assertTrue(session.test().contains("file(\"my node.java\")"), session.test());
    }

    @Test
    void aSavedTestKeepsChangesOfTheNodes() {
        open("3c", STARTER);
        assertThrows(UserError.class, () -> at(50, new Command.Wipe("n5")));
        at(100, new Command.Add());
        at(200, new Command.Wipe("n5"));
        at(300, new Command.Isolate(List.of("n4", "n5")));
        at(400, new Command.Reconnect(List.of("n4", "n5")));
        at(500, new Command.Retire("n4"));
        at(600, BROADCAST);
        PageState judged = at(900, new Command.Judge());

        assertEquals("pass", judged.verdict(), firstAnomaly(judged, "text"));
        assertEquals(
                List.of("n5 is added", "n5's disk is wiped", "partition: n0 n1 n2 n3 | n4 n5", "n4 is retired"),
                run(judged).get("faults").findValuesAsString("description"));
        assertTrue(
                session.test().matches("(?s).*\\.add\\(.*\\.wipe\\(.*\\.partition\\(.*\\.retire\\(.*"), session.test());
    }

    @Test
    void aNewMemberNeedsAnIdThatStage8eAllows() {
        Trial trial = Arguments.trial("-w lin-kv-members --node-count 2", List.of());
        RequestRules<Object> rules = ((MembershipWorkload) trial.workload()).requestRules(trial.options());
        rules.furtherExamples().forEach(rules::check);
        for (String id : Arrays.asList("n0", "n2", "c1", "lin-kv", "", null)) {
            assertThrows(IllegalArgumentException.class, () -> rules.check(new MemberAction.AddMember(id, "n1")), id);
        }
    }

    @Test
    void removingAFaultRemovesItsEnd() {
        open("3c", STARTER);
        broadcastAcrossCut("n1");

        List<PageState.Row> left = at(0, new Command.Remove(0)).actions();

        assertEquals(
                List.of("broadcast 7 at n0"),
                left.stream().map(PageState.Row::text).toList());
    }

    @Test
    void theExamplesAndTheLoadWriteDifferentValues() {
        open("6c", Target.named("6c").file());
        PageState state = at(100, new Command.Load(true));
        for (int i = 0; i < 10; i++) {
            state = at(
                    200,
                    new Command.Request("n0", "txn", state.examples().getFirst().value()));
        }

        assertEquals("pass", at(5_000, new Command.Judge()).verdict());
    }

    @Test
    void aMessageCanBeDelayedDeliveredDuplicatedAndDropped() {
        open("3c", STARTER);
        PageState sent = at(100, BROADCAST);
        int gossip = firstGossip(sent);

        assertEquals(List.of(11L), arrivals(sent, gossip));
        assertEquals(List.of(111L), arrivals(at(105, new Command.Delay(gossip)), gossip));
        assertEquals(List.of(51L), arrivals(at(500, new Command.Deliver(gossip)), gossip));
        assertEquals(List.of(51L, 56L), arrivals(at(505, new Command.Duplicate(gossip)), gossip));
        assertEquals(List.of(51L), arrivals(at(505, new Command.Drop(gossip)), gossip));
        assertEquals(List.of(), arrivals(at(505, new Command.Drop(gossip)), gossip));
        assertEquals(List.of(11L), arrivals(at(505, new Command.Remove(1)), gossip));
    }

    @Test
    void savingReplaysTheActionsAndACompileErrorKeepsTheLastRun() throws IOException {
        Path file = openChanged("Stage3c() {", "Stage3c() { oops");
        assertNull(at(0, new Command.Reload()).run());
        assertThrows(UserError.class, () -> at(100, BROADCAST));
        Files.writeString(file, Files.readString(STARTER));
        session.refresh();
        PageState failed = broadcastAcrossCut("n1");
        assertEquals(failed.revision(), session.refresh());

        Files.writeString(file, "class {");
        PageState broken = at(0, new Command.Reload());
        assertTrue(broken.problem().contains("my node.java:1"), broken.problem());
        assertEquals(failed.run(), broken.run());

        Files.writeString(
                file, "\uFEFF" + Files.readString(Path.of("challenges/3c.java")).replace("\n", "\r\n"));
        PageState fixed = at(0, new Command.Reload());
        assertEquals("pass", fixed.verdict());
        assertEquals(failed.actions(), fixed.actions());
    }

    @Test
    void aBrokenInvariantShowsWithoutJudging() throws IOException {
        openChanged("seen.add(request.message());", "new node.Invariants(this).agree(\"origin\", id());");
        assertEquals("", at(100, BROADCAST).verdict());

        PageState state = at(200, new Command.Request("n1", "broadcast", "8"));

        assertTrue(firstAnomaly(state, "text").contains("\"origin\""), firstAnomaly(state, "text"));
        assertFalse(state.canAdvance());
    }

    @Test
    @Tag("long")
    void theSessionSurvivesANodeThatLoops() throws IOException {
        openChanged("seen.add(request.message());", "while (seen.isEmpty()) {}");

        assertTrue(firstAnomaly(at(100, BROADCAST), "text").contains("loop"));

        assertTrue(at(0, new Command.Remove(0)).canAdvance());
    }

    @Test
    void aFailureOpensAsTheSameRun() throws SourceProblem {
        Trial trial = Target.named("3c")
                .trials(List.of("--faults", "loss,crash", "--time-limit", "5"))
                .getFirst();
        Outcome outcome = new Simulation(NodeSource.read(STARTER).load(), trial, 1).run();

        session = Session.of(STARTER, new Failure(trial, outcome));

        assertEquals(outcome.gravest().text(), firstAnomaly(at(0, new Command.Reload()), "text"));
    }

    @Test
    @Tag("long")
    void aBrokenRuleFailsTheStrictRunThatWasOpenedAndIsOtherwiseAWarning() throws SourceProblem {
        Path file = Path.of("challenges/variants/8c-no-sync.java");
        Trial trial = Target.named("8c")
                .trials(List.of("--time-limit", "1"))
                .getFirst()
                .with(Strictness.STRICT);
        Outcome outcome = new Simulation(NodeSource.read(file).load(), trial, 1).run();

        session = Session.of(file, new Failure(trial, outcome));
        PageState opened = at(0, new Command.Judge());
        assertEquals("fail", opened.verdict());
        assertEquals(outcome.gravest().text(), firstAnomaly(opened, "text"));

        open("8c", file);
        PageState playing = at(0, new Command.Reload());
        assertEquals("broken rule", firstAnomaly(playing, "type"));
        assertTrue(playing.canAdvance());
    }

    @Test
    @Tag("long")
    @FullRun
    void aNoteNamesTheRulesThatDoNotApply(@TempDir Path mine) throws IOException {
        String renamed = Files.readString(Path.of("challenges/8a.java")).replace("votedFor", "ballot");
        Files.copy(
                Path.of("challenges/raft/Timeouts.java"),
                Files.createDirectory(mine.resolve("raft")).resolve("Timeouts.java"));
        open("8a", Files.writeString(mine.resolve("8a.java"), renamed));

        assertContains(at(0, new Command.Reload()).notes().toString(), "did not apply", "votedFor");
    }

    @Test
    void aRefusedCommandChangesNothing() {
        open("3c", STARTER);
        PageState before = at(100, BROADCAST);
        List<Command> refused = List.of(
                new Command.Request("n0", "broadcast", "[1,"),
                new Command.Request("n0", "launch", ""),
                new Command.Crash("n9"),
                new Command.Cut("n0", List.of("n0")),
                BROADCAST,
                new Command.Request("n0", "broadcast", "null"),
                new Command.FireTimer("n0", "electionTimer"),
                new Command.Partition(""),
                new Command.Partition("n0 | n0"),
                new Command.Partition("n0 n9"),
                new Command.Drop(9_999),
                new Command.Remove(1));

        refused.forEach(command -> assertThrows(UserError.class, () -> at(200, command), command.toString()));
        assertThrows(UserError.class, () -> at(600_001, new Command.Advance()));

        assertEquals(before, at(0, new Command.Reload()));
    }

    @Test
    void aRefusalSuggestsAValueThatIsStillUnused() {
        open("3c", STARTER);
        var malformed = new Command.Request("n0", "broadcast", "[1,");
        for (int sent = 1; sent <= 2; sent++) {
            UserError refusal = assertThrows(UserError.class, () -> at(100, malformed));
            String suggestion = refusal.getMessage().replaceFirst(".* such as (.*)\\.", "$1");

            PageState state = at(100, new Command.Request("n0", "broadcast", suggestion));

            assertEquals(sent, state.actions().size());
        }
    }

    @Test
    void aPartitionReplacesTheOneBefore() {
        open("3c", STARTER);
        at(100, new Command.Partition("n4"));

        List<PageState.Row> rows = at(200, new Command.Partition(" n0, n2|n4 ")).actions();

        assertEquals(
                List.of("partition: n0 n1 n2 n3 | n4", "the partition heals", "partition: n0 n2 | n1 n3 | n4"),
                rows.stream().map(PageState.Row::text).toList());
    }

    @Test
    void aLogGetsEachValueOnceAndShowsNoClientCrash() {
        open("5c", Target.named("5c").file());
        var send = new Command.Request("n0", "send", "[[\"send\",\"0\",7]]");
        at(100, send);

        UserError refusal = assertThrows(UserError.class, () -> at(200, send));
        PageState judged = at(300, new Command.Judge());

        assertTrue(refusal.getMessage().contains("7 to key \"0\" twice"), refusal.getMessage());
        assertEquals("pass", judged.verdict());
        assertFalse(judged.run().contains("crash"));
    }

    @Test
    void aPartThatOtherPartsShareIsShownOnce() {
        open("5c", Target.named("5c").file());
        at(100, new Command.Request("n1", "send", "[[\"send\",\"0\",7]]"));

        JsonNode run = run(at(300, new Command.Judge()));

        List<String> names = run.get("changes")
                .valueStream()
                .map(change -> run.get("texts").get(change.get(0).asInt()).asString())
                .filter(name -> name.endsWith("slots[0]") || name.endsWith("nextSlot"))
                .distinct()
                .sorted()
                .toList();
        assertEquals(List.of("cache.slots[0]", "sequence.nextSlot"), names);
    }

    @Test
    void aCounterOnlyGrowsAndItsStoreIsShown() {
        open("4", Target.named("4").file());
        assertThrows(UserError.class, () -> at(100, new Command.Request("n0", "add", "-1")));

        JsonNode run = run(at(100, new Command.Request("n0", "add", "702")));

        JsonNode texts = run.get("texts");
        assertTrue(run.get("changes")
                .valueStream()
                .filter(change -> texts.get(change.get(0).asInt()).asString().startsWith("values["))
                .anyMatch(change -> texts.get(change.get(2).asInt()).asString().contains("\"sum\":702")));
    }

    @Test
    void theLoadLeavesOutAValueThatTheUserHasWritten() {
        Trial trial = Target.named("3c").trials(List.of()).getFirst();
        var operations = new Operations<>(trial.workload(), trial.options(), 1);
        Plan load = Plan.EMPTY.with(new Action.Load(0, true));
        Object write = operations.script(load, Long.MAX_VALUE).cues().stream()
                .map(Script.Cue::action)
                .filter(SetAction.Broadcast.class::isInstance)
                .findFirst()
                .orElseThrow();

        Script script = operations.script(load.with(new Action.Request(0, 0, write)), Long.MAX_VALUE);

        assertEquals(
                1,
                script.cues().stream().filter(cue -> cue.action().equals(write)).count());
    }

    @Test
    @Tag("long")
    void judgingKeepsAFailureThatLiesAheadOfTheCursor() {
        open("8b", Path.of("challenges/variants/8b-any-candidate.java"));
        at(1_000, new Command.Partition("n2"));
        at(1_001, new Command.FireTimer("n0", "electionTimer"));
        at(1_059, new Command.FireTimer("n2", "electionTimer"));
        at(1_060, new Command.HealAll());
        assertEquals(
                "fail", at(1_061, new Command.FireTimer("n2", "electionTimer")).verdict());

        assertEquals("fail", at(1_061, new Command.Judge()).verdict());
        assertTrue(session.test().contains(".assertFixed(\"broken rule\")"), session.test());
    }

    static Stream<String> stages() {
        return Matrix.named(Stage.ALL.stream().map(Stage::id).toList(), "1", "3c", "5c", "6c", "8b", "9c").stream();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("stages")
    void aSolutionSurvivesTheExamplesTheLoadAndAPause(String stage) {
        open(stage, Target.named(stage).file());
        for (Operations.Example example : at(1_000, new Command.Load(true)).examples()) {
            at(1_500, new Command.Request("n0", example.operation(), example.value()));
        }
        at(2_000, new Command.Pause("n0"));

        PageState judged = at(3_000, new Command.Judge());

        assertNotEquals("fail", judged.verdict(), firstAnomaly(judged, "text"));
        assertTrue(run(judged).get("operations").size() > 20);
        assertTrue(session.test().contains(".pause("));
    }
}
