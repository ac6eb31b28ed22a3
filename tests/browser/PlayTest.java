package browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.Children;
import bench.process.Launcher;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;

/** Uses {@code play} as a learner would. */
@Tag(Visitor.TAG)
@Order(1)
class PlayTest {
    private static final int WIDTH = 1300;
    private static final int PHONE_WIDTH = 400;
    private static final int MAX_PRESSES = 20;
    private static final String NEXT = "Next change";
    private static final String MARKUP = "\"<img src=x>\"";

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    @Test
    void aCutLinkLosesAValueAndTheSavedTestShowsIt(Page page) throws IOException {
        Path node = Visitor.ROOT.resolve("build/play/3c-mine.java");
        Path test = node.resolveSibling("PlayedTest.java");
        copy("challenges/exercises/3c-broadcast.java", node);
        try (PlayPage play = visitor.play(page, node.toString())) {
            page.getByLabel("Value, as JSON").fill(MARKUP);
            play.press("Cut", "Send");
            page.locator(".flight.dropped").waitFor();
            play.press("Heal", "Judge");
            assertTrue(
                    page.textContent("#verdict").contains("lost: "), "the verdict is " + page.textContent("#verdict"));
            assertTrue(page.locator(".cell").count() == 4, "four nodes should have the value");
            assertTrue(page.locator("img").count() == 0, "markup became an element");
            assertTrue(page.locator(".term").allTextContents().equals(List.of("term 7")), "n0 does not show its label");
            visitor.requireAccessible(page);

            page.waitForDownload(() -> play.press("Save as test")).saveAs(test);
            requireTestResult(test, 1, "lost");

            copy("challenges/3c.java", node);
            page.locator("#verdict.pass").waitFor();
            requireTestResult(test, 0, "1 passed");
        }
    }

    @Test
    void aCrashedLeaderIsReplaced(Page page) {
        page.setViewportSize(PHONE_WIDTH, Visitor.HEIGHT);
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        try (PlayPage play = visitor.play(page, "8b")) {
            play.press("Skip 1 s");
            String first = play.leader();
            assertTrue(page.locator("[data-field=persistedIndex]").count() == 1, "followers show the leader's field");
            assertTrue(gap(page, "#requests .primary", ".cluster-map") < 200, "Send is far from the picture");

            page.getByLabel("Act on " + first).press("Enter");
            page.keyboard().press("Enter"); // Crash is the first button of the menu.
            play.press("Skip 1 s");

            assertTrue(!play.leader().equals(first), first + " is still the leader");
            assertTrue(first.equals(page.getAttribute(".server.down", "data-node")), first + " is not shown as down");
            visitor.requireAccessible(page);

            page.locator("#actions .when").click();
            play.press("Previous event");
            assertTrue(play.leader().equals(first), "going back does not bring back " + first);
        }
    }

    @Test
    @FullRun
    void aShardStaysFrozenWhileItsNewGroupIsCutOff(Page page) {
        page.setViewportSize(PHONE_WIDTH, Visitor.HEIGHT);
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        try (PlayPage play = visitor.play(page, "9b")) {
            page.getByLabel("Operation").selectOption("move_shard");
            page.getByLabel("Value, as JSON").fill("{\"shard\":0,\"group\":1}");
            play.press("Skip 1 s", "Send");
            while (!page.textContent(".cluster-map").contains("frozen") && play.presses() < MAX_PRESSES) {
                play.press("Next change");
            }
            play.press("Act on n3", "Isolate group 1", "Skip 1 s");
            requireCaptions(page, "shards 0 (frozen), 3", "shards 1, 4", "shards 2, 5");
            assertTrue(
                    "1".equals(page.getAttribute(".group.cut-off", "data-group")), "group 1 is not shown as cut off");
            visitor.requireAccessible(page);

            play.press("Act on n3", "Reconnect group 1", "Act on n0", "Retire n0", "Skip 1 s", "Skip 1 s", "Skip 1 s");
            requireCaptions(page, "shards 3", "shards 0, 1, 4", "shards 2, 5");
            assertTrue("n0".equals(page.getAttribute(".server.retired", "data-node")), "n0 is not shown as retired");

            page.getByLabel("Operation").selectOption("get");
            page.getByLabel("Node that gets the request").selectOption("n4");
            page.getByLabel("Value, as JSON").fill("\"2\"");
            play.press("Send", "Skip 1 s");
            assertTrue(page.locator(".entry:text-is('read 2')").count() == 3, "group 2's logs do not show the read");
        }
    }

    @Test
    @FullRun
    void aBugHuntShowsItsDiagnosisOnlyOnRequest(Page page, @TempDir Path huntFolder) throws IOException {
        Path file =
                Files.copy(Path.of("challenges/exercises/3c-broadcast.java"), huntFolder.resolve("Stage3cBug.java"));
        try (PlayPage play = visitor.play(page, file.toString())) {
            play.press("Start over", "Act on n1", "Crash n1", "Send", "Skip 1 s", "Judge");
            page.locator("#verdict.fail").waitFor();
            assertTrue(page.locator(".diagnosis").isHidden(), "gives the bug away");
            page.locator("#verdict summary").click();
            assertTrue(page.locator(".diagnosis").innerText().contains("Advice: "), "shows no diagnosis");
        }
    }

    @Test
    @FullRun
    void aLaptopShowsATreeAndTheReplyBelowSend(Page page) {
        page.setViewportSize(1366, 768);
        try (PlayPage play = visitor.play(page, "challenges/variants/3d-tree4.java")) {
            play.press("Start over", "Send", "Skip 1 s");
            assertTrue(page.textContent("#replies").contains("ok: broadcast"), "shows no reply");
            assertTrue(gap(page, "#requests .primary", "#replies li") < 20, "the reply is far from Send");
            assertTrue(page.locator("#replies").boundingBox().height > 150, "the replies have little room");
            assertTrue(gap(page, "#actions", "html") <= 768, "the last list ends below the screen");
            assertTrue(
                    ScenarioTest.distances(page.locator("#view"), 1, 4, 5, 20).equals(List.of(1.0, 1.0, 2.0, 2.0)),
                    "shows no tree");
            visitor.requireAccessible(page);
        }
    }

    /** Returns the pixels between the bottom of one element and the top of another. */
    private static double gap(Page page, String upper, String lower) {
        BoundingBox box = page.locator(upper).boundingBox();
        return Math.abs(page.locator(lower).first().boundingBox().y - box.y - box.height);
    }

    private static void requireCaptions(Page page, String... expected) {
        List<String> captions = page.locator(".group-caption").allTextContents();
        assertTrue(captions.equals(List.of(expected)), "the groups show " + captions);
    }

    @Test
    @FullRun
    void aPhoneShowsTheWholeNameOfANestedList(Page page) {
        page.setViewportSize(PHONE_WIDTH, Visitor.HEIGHT);
        try (PlayPage play = visitor.play(page, "challenges/variants/5c-watermark.java")) {
            play.press("Start over", "Send", "Skip 1 s");
            Object fits = page.locator(".field-list > .field-name:has-text('peersByName')")
                    .first()
                    .evaluate("name => name.scrollWidth <= name.clientWidth");
            assertTrue(Boolean.TRUE.equals(fits), "the name is cut off");
        }
    }

    @Test
    @FullRun
    void theLogShowsItsSlotsAndMarksItsWriter(Page page) {
        try (PlayPage play = visitor.play(page, "5c")) {
            play.press("Start over");
            page.getByLabel("Value, as JSON").fill("[[\"send\",\"0\",702]]");
            play.press("Send", "Skip 1 s");

            List<String> stored =
                    page.locator(".slot-table tr:has-text('lin-kv') .entry").allTextContents();
            assertTrue(stored.equals(List.of("702")), "the store shows " + stored);
            List<String> writers =
                    page.locator(".server:has-text('writer') .server-name").allTextContents();
            assertTrue(writers.equals(List.of("n0")), "marks " + writers);
        }
    }

    /** Follows the table in play.adoc. The presses that only move the cursor count too. */
    @Test
    @FullRun
    void figure8OfTheRaftPaperTakes20Presses(Page page) {
        try (PlayPage play = visitor.play(page, "tests/raft/nodes/8b-one-entry.java", "--node-count", "5")) {
            play.press("Start over", "Skip 1 s", "Fire electionTimer of n0", NEXT, NEXT);
            play.partition("n0 n1");
            play.press(NEXT);
            requireLogs(page, ".entry", "1 2 | 1 2 | 1 | 1 | 1");

            play.press("Fire electionTimer of n4", NEXT);
            play.partition("n4");
            requireLogs(page, ".entry", "1 2 | 1 2 | 1 | 1 | 1 3");

            play.press(NEXT, "Fire electionTimer of n0", NEXT);
            play.partition("n0 n2 | n4");
            play.press(NEXT);
            requireLogs(page, ".entry", "1 2 4 | 1 2 | 1 2 | 1 | 1 3");
            requireLogs(page, ".committed", "1 | 1 | 1 | 1 | 1");
            requireReadableView(page);

            play.partition("n0");
            play.press(NEXT, "Fire electionTimer of n4", "Heal all", "Skip 1 s");
            requireLogs(page, ".committed", "1 3 5 | 1 3 5 | 1 3 5 | 1 3 5 | 1 3 5");
            assertTrue(play.presses() <= MAX_PRESSES, "it took " + play.presses() + " presses");
        }
    }

    private static void requireLogs(Page page, String entries, String expectedTerms) {
        String terms = page.locator(".log-table tr:has(td)").all().stream()
                .map(row -> String.join(" ", row.locator(entries).allTextContents()))
                .collect(Collectors.joining(" | "));
        assertTrue(terms.equals(expectedTerms), entries + " shows " + terms + " instead of " + expectedTerms);
    }

    /** At (c), n2 has just acknowledged index 2, and the three followers have election timers. */
    private void requireReadableView(Page page) {
        assertTrue(page.locator(".timer-ring").count() == 3, "each follower should have a ring");
        page.locator(".flight text:text-is('append_entries_reply')").hover();
        String field = page.textContent(".message-card [data-message][data-field=match_index]");
        assertTrue(field.equals("match_index 2"), "the reply shows " + field);
        String term = page.textContent("[data-node=n4][data-field=currentTerm][data-time]");
        assertTrue(term.equals("currentTerm 3"), "n4 shows " + term);
        visitor.requireAccessible(page);
    }

    /** Copies a node, and has it set a label when it gets a broadcast. */
    private static void copy(String source, Path target) throws IOException {
        String handler = "on(Broadcast.class, request -> {";
        String label = "new node.SimulatorHints(this).label(\"term\", \"7\");";
        Files.createDirectories(target.getParent());
        Files.writeString(target, Files.readString(Visitor.ROOT.resolve(source)).replace(handler, handler + label));
    }

    static void requireTestResult(Path test, int exitCode, String text) throws IOException {
        Children.Finished run = Children.run(
                new Launcher(Visitor.ROOT).builder("test-node", test.toString()).redirectErrorStream(true));
        assertTrue(run.exitCode() == exitCode && run.output().contains(text), "test-node printed " + run.output());
    }
}
