package workshop.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Judge leaves the user's actions as they are, and shows what becomes of them. */
class JudgedRunTest {
    /** Its ids are unique unless n0 takes longer than 100 ms to answer. */
    private static final String IMPATIENT_NODE = """
        import java.time.Duration;
        import node.*;
        final class Impatient extends Node {
            record Generate() implements Request<GenerateOk> {}
            record GenerateOk(long id) {}
            record Next() implements Request<GenerateOk> {}
            long next;
            Impatient() {
                on(Next.class, m -> new GenerateOk(next++));
                on(Generate.class, m -> {
                    try {
                        return id().equals("n0") ? new GenerateOk(next++) : rpc("n0", new Next(), Duration.ofMillis(100));
                    } catch (RpcError e) {
                        return new GenerateOk(0);
                    }
                });
            }
            void main() { serve(); }
        }
        """;

    private static final Command WRITE = new Command.Request("n0", "write", "[0,4]");
    private static final Path SENDS_ONCE = Path.of("challenges/exercises/3c-broadcast.java");
    private static final String CRASH_NOTE = "does not require a node to survive that";

    @TempDir
    Path folder;

    private Session session;

    private void open(String stage, Path file) {
        List<String> options = List.of("--latency", "10", "--node-count", "3", "--concurrency", "2n");
        session = Session.of(file, Target.named(stage).trials(options).getFirst(), 1);
    }

    private PageState at(long millis, Command command) {
        return session.perform(new Command.Timed(millis * 1_000, command));
    }

    private static List<String> actions(PageState state) {
        return state.actions().stream()
                .map(row -> row.time() + " " + row.text())
                .toList();
    }

    private static int firstMessage(String type, PageState state) {
        JsonNode run = Json.MAPPER.readTree(state.run());
        return run.get("messages")
                .valueStream()
                .map(message -> run.get("texts").get(message.get(2).asInt()).asString())
                .toList()
                .indexOf(type);
    }

    @Test
    void aDelayThatLiesAheadTakesItsCourse() throws IOException {
        open("2", Files.writeString(folder.resolve("impatient.java"), IMPATIENT_NODE));
        at(505, new Command.Delay(firstMessage("next", at(500, new Command.Request("n1", "generate", "")))));
        PageState edited = at(0, new Command.Request("n0", "generate", ""));

        PageState judged = at(0, new Command.Judge());

        assertEquals("fail", judged.verdict());
        assertContains(judged.run(), "duplicated");
        assertEquals(actions(edited), actions(judged));
    }

    @Test
    void openFaultsAndTheLoadEndOnlyInTheJudgedRun() {
        open("3c", Target.named("3c").file());
        at(100, new Command.Load(true));
        PageState edited = at(200, new Command.Isolate(List.of("n0")));

        PageState judged = at(1_000, new Command.Judge());

        assertEquals("pass", judged.verdict());
        assertEquals(actions(edited), actions(judged));
    }

    private PageState writeAndCrashAll(String stage) {
        open(stage, Target.named(stage).file());
        at(1_000, WRITE);
        List.of("n0", "n1", "n2").forEach(node -> at(2_000, new Command.Crash(node)));
        return at(2_100, new Command.Judge());
    }

    @Test
    @Tag("long")
    void finalReadsShowThatAWriteInMemoryIsLost() {
        PageState judged = writeAndCrashAll("8b");

        assertEquals("fail", judged.verdict());
        assertContains(judged.notes().toString(), CRASH_NOTE);
        assertContains(session.test(), "new Read(", ".assertFixed(");
    }

    @Test
    @Tag("long")
    void finalReadsShowThatAWriteOnDiskSurvives() {
        PageState judged = writeAndCrashAll("8c");

        assertEquals("pass", judged.verdict());
        assertEquals(List.of(), judged.notes());
        assertEquals(4, judged.actions().size());
    }

    @Test
    @Tag("long")
    void aRunWhoseFinalReadsAllFailIsNoPass() {
        open("8c", Target.named("8c").file());
        at(1_000, WRITE);
        at(1_500, new Command.Request("n0", "read", "[0,null]"));
        at(2_000, new Command.Retire("n1"));
        at(2_000, new Command.Retire("n2"));

        PageState judged = at(2_100, new Command.Judge());

        assertEquals("vacuous", judged.verdict());
        assertContains(judged.notes().toString(), "no node served the final read of key 0");
    }

    @Test
    void aCrashDoesNotExcuseAFailureThatNeedsNone() throws IOException {
        open("2", Files.writeString(folder.resolve("impatient.java"), IMPATIENT_NODE));
        at(505, new Command.Delay(firstMessage("next", at(500, new Command.Request("n1", "generate", "")))));
        at(0, new Command.Request("n0", "generate", ""));
        at(600, new Command.Crash("n2"));

        PageState judged = at(700, new Command.Judge());

        assertEquals("fail", judged.verdict());
        assertFalse(judged.notes().toString().contains(CRASH_NOTE));
    }

    @Test
    void aCrashDoesNotExcuseANodeThatSendsOnlyOnce() {
        open("3c", SENDS_ONCE);
        at(100, new Command.Crash("n1"));
        at(200, new Command.Request("n0", "broadcast", "7"));
        at(400, new Command.Restart("n1"));

        PageState judged = at(500, new Command.Judge());

        assertEquals("fail", judged.verdict());
        assertEquals(List.of(), judged.notes());
        assertContains(judged.anomalies().getFirst().text(), "to n0's client c", "by n1's client c");
        assertContains(
                judged.diagnosis().lines().toString(),
                "n0 sent value 7 to n1 once",
                "passes without the partition",
                "Advice: ");
        assertContains(session.test(), "The test passes once the node is fixed.");
    }

    @Test
    void theLossThatTheTaskForbidsComesBeforeOneThatItExcuses() {
        open("3c", SENDS_ONCE);
        at(100, new Command.Request("n0", "broadcast", "7"));
        at(1_100, new Command.Crash("n1"));
        at(1_200, new Command.Request("n0", "broadcast", "8"));
        at(2_200, new Command.Restart("n1"));

        PageState judged = at(2_300, new Command.Judge());

        assertContains(judged.anomalies().getFirst().text(), "value 8 ");
        assertContains(judged.diagnosis().toString(), "in place of each crash", "n0 sent value 8 to n1 once");
    }

    @Test
    void theBackgroundLoadOfALogReadsFromItsStart() {
        List<String> options = List.of("--latency", "10", "--concurrency", "2n", "--key-count", "1");
        Path starter = Path.of("challenges/exercises/5c-log.java");
        session = Session.of(starter, Target.named("5c").trials(options).getFirst(), 1);
        at(0, new Command.Load(true));

        PageState judged = at(3_000, new Command.Judge());

        assertEquals("fail", judged.verdict());
        assertContains(judged.diagnosis().lines().toString(), "had last read that key", "Do not remember");
    }

    @Test
    void onlyGoingBeyondTheJudgedRunEndsItsVerdict() {
        open("3c", Target.named("3c").file());
        at(100, new Command.Request("n0", "broadcast", "7"));
        PageState judged = at(200, new Command.Judge());

        assertEquals("pass", at(judged.until() / 1_000, new Command.Advance()).verdict());
        PageState beyond = at(60_000, new Command.Advance());
        assertEquals("", beyond.verdict());
        assertTrue(beyond.canAdvance());
    }

    @Test
    void aLoadThatIsSwitchedOffAfterTheVerdictStaysOff() {
        open("3c", Target.named("3c").file());
        at(100, new Command.Load(true));
        long endMillis = at(100, new Command.Judge()).until() / 1_000;

        PageState later = at(endMillis + 1, new Command.Load(false));

        assertEquals(1, later.actions().stream().filter(PageState.Row::load).count());
    }

    @Test
    void aCrashOrAPauseIsIdleOnlyIfTheNodeHasMissedAndForgottenNothing() {
        open("3c", SENDS_ONCE);
        at(100, new Command.Crash("n1"));
        at(100, new Command.Pause("n2"));
        at(102, new Command.Request("n0", "broadcast", "7"));
        at(102, new Command.Restart("n1"));
        assertEquals(List.of("n1 crashes", "n2 is paused"), idle(at(102, new Command.Resume("n2"))));

        at(1_000, new Command.Crash("n1")); // It forgets 7.
        at(1_000, new Command.Pause("n2"));
        at(1_001, new Command.Restart("n1"));
        at(1_100, new Command.Request("n0", "broadcast", "8"));
        assertEquals(List.of("n1 crashes", "n2 is paused"), idle(at(2_000, new Command.Judge())));

        at(0, new Command.StartOver());
        at(100, new Command.Crash("n1"));
        at(101, new Command.Request("n0", "broadcast", "7"));
        assertEquals(List.of(), idle(at(200, new Command.Restart("n1"))));
    }

    private static List<String> idle(PageState state) {
        return state.actions().stream()
                .filter(PageState.Row::isIdle)
                .map(PageState.Row::text)
                .toList();
    }

    @Test
    void removingLaterActionsCanBeUndone() {
        open("3c", Target.named("3c").file());
        PageState edited = at(500, new Command.Crash("n1"));

        assertTrue(at(100, new Command.RemoveLater()).canUndo());
        assertEquals(actions(edited), actions(at(100, new Command.Undo())));
    }

    @Test
    void aCrashExcusesTheLossOfTheOnlyCopyAndTheSavedTestSaysSo() {
        open("3c", Target.named("3c").file());
        at(100, new Command.Isolate(List.of("n0")));
        at(200, new Command.Request("n0", "broadcast", "7"));
        at(300, new Command.Crash("n0"));

        PageState judged = at(500, new Command.Judge());

        assertContains(judged.notes().toString(), CRASH_NOTE);
        assertContains(session.test(), "beyond the conditions of stage 3c");
    }

    @Test
    void aTestOfAFailureWithinTheConditionsPromisesAPass() {
        open("3c", SENDS_ONCE);
        at(100, new Command.Isolate(List.of("n0")));
        at(200, new Command.Request("n0", "broadcast", "7"));
        at(500, new Command.Judge());

        assertContains(session.test(), "The test passes once the node is fixed.");
    }

    @Test
    void anActionAfterTheVerdictSaysThatItIsGoneAndKeepsTheRepairsBeforeIt() {
        open("3c", Target.named("3c").file());
        at(100, new Command.Crash("n1"));
        at(300, new Command.Judge());
        PageState before = at(200, new Command.Request("n0", "broadcast", "7"));
        at(300, new Command.Judge());
        PageState after = at(11_000, new Command.Request("n1", "read", ""));

        assertContains(before.notes().toString(), "Press Judge for a new verdict");
        assertEquals(2, before.actions().size());
        assertContains(actions(after).get(2), "n1 restarts");
        assertEquals(List.of(), at(11_000, new Command.Judge()).notes());
    }

    @Test
    void startingOverCanBeUndoneUntilTheNextAction() {
        open("3c", Target.named("3c").file());
        PageState edited = at(100, new Command.Crash("n1"));
        at(0, new Command.StartOver());
        at(0, new Command.StartOver());

        assertTrue(at(1_000, new Command.Advance()).canUndo());
        assertEquals(actions(edited), actions(at(0, new Command.Undo())));
        at(0, new Command.StartOver());
        assertFalse(at(100, new Command.Crash("n2")).canUndo());
    }

    @Test
    void aPassGetsNoNoteAboutItsCrash() {
        open("3c", Target.named("3c").file());
        at(100, new Command.Crash("n1"));
        at(200, new Command.Request("n0", "broadcast", "7"));

        PageState judged = at(300, new Command.Judge());

        assertEquals("pass", judged.verdict());
        assertFalse(judged.notes().toString().contains(CRASH_NOTE));
    }
}
