package browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import testing.Matrix;

/** Checks that what {@code play} and the puzzles say about a run is true, and can be read. */
@Tag(Visitor.TAG)
@Order(1)
class PlayVerdictTest {
    private static final int WIDTH = 1280;
    private static final int HEIGHT = 800;
    private static final String NEXT = "Next change";
    private static final String SKIP = "Skip 1 s";
    private static final String LOAD = "Background load";
    private static final String SENDS_ONCE = "challenges/exercises/3c-broadcast.java";
    private static final String WATERMARK = "challenges/variants/5c-watermark.java";

    /** Returns the names of the lists that take more than one line. */
    private static final String BROKEN_NAMES = """
        names => names.filter(name => {
          const range = document.createRange();
          range.selectNodeContents(name);
          return new Set([...range.getClientRects()].map(box => box.top)).size > 1;
        }).map(name => name.textContent).join()\
        """;

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    @BeforeEach
    void prepare(Page page) {
        page.setViewportSize(WIDTH, HEIGHT);
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
    }

    private static void requireText(Page page, String selector, String text) {
        String shown = page.locator(selector).first().textContent();
        assertTrue(shown.contains(text), selector + " lacks \"" + text + "\": " + shown);
    }

    private static void send(Page page, PlayPage play, String operation, String value) {
        page.getByLabel("Operation").selectOption(operation);
        page.getByLabel("Value, as JSON").fill(value);
        play.press("Send");
    }

    @Test
    void aClientKeepsItsKeysAndALostRecordIsShownWhole(Page page) {
        try (PlayPage play = visitor.play(page, WATERMARK)) {
            send(page, play, "send", "[[\"send\",\"0\",7]]");
            send(page, play, "assign", "[\"0\"]");
            play.press(SKIP);
            send(page, play, "poll", "[[\"poll\"]]");
            play.press(SKIP);
            requireText(page, "#replies li", "n0 → c2: ok");
            requireText(page, "#replies li", "[[2,7]]");
            requireText(page, "#replies li", "(requested at 1.001\u00a0s)"); // The unit stays on its number's line.

            page.getByLabel("Client of that node").selectOption("client 2");
            play.press("Send", SKIP);
            requireText(page, "#replies li", "This client has no keys");
            requireText(page, "#actions li:last-child", "at n0, by client 2");
            Object broken = page.locator(".field-list > .field-name").evaluateAll(BROKEN_NAMES);
            assertTrue("".equals(broken), "these names are broken over lines: " + broken);

            play.press("Act on n0", "Crash n0", "Act on n1", "Crash n1", "Judge");
            requireText(page, "#verdict", "message 7 of key 0 is lost");
            requireText(page, "#verdict", "does not require a node to survive that");
            Object fits = page.locator("#verdict").evaluate("verdict => verdict.scrollHeight <= verdict.clientHeight");
            assertTrue(Boolean.TRUE.equals(fits), "the verdict is cut off");

            play.press("Send");
            requireText(page, "#verdict", "Press Judge for a new verdict");

            int actions = page.locator("#actions li").count();
            play.press("Start over", "Undo");
            assertEquals(actions, page.locator("#actions li").count());
        }
    }

    @ParameterizedTest
    @MethodSource("startersUnderLoad")
    void judgeGivesTheLoadTimeToRun(String starter, Page page) {
        try (PlayPage play = visitor.play(page, "challenges/exercises/" + starter + ".java")) {
            page.getByLabel(LOAD).check();
            play.press("Judge");

            // Only a fault breaks 3c's starter.
            requireText(page, "#verdict", starter.startsWith("3c") ? "This run passes." : "This run fails.");
        }
    }

    static List<String> startersUnderLoad() {
        return Matrix.named(List.of("3c-broadcast", "4-counter", "5b-log", "5c-log"), "4-counter");
    }

    @Test
    void theRunAndItsLoadGoOnAfterAVerdict(Page page) {
        try (PlayPage play = visitor.play(page, SENDS_ONCE)) {
            page.getByLabel(LOAD).check();
            play.press("Judge");
            requireText(page, "#verdict", "This run passes.");

            play.press(SKIP);
            assertTrue(page.getByLabel(LOAD).isChecked(), "the load is off");
            requireText(page, "#replies li:nth-child(5) .when", "20."); // The judged run has ended at 20.0 s.
            requireText(page, "#replies li:nth-child(5) .text", "(requested at 20.");
            play.press("Cut", "Judge");
            requireText(page, "#verdict", "This run fails.");

            play.press("Play");
            page.locator("#verdict:has-text('Press Judge for a new verdict')").waitFor();
        }
    }

    @Test
    void aCrashThatEndsBeforeAnyMessageArrivesHasNoEffect(Page page) {
        try (PlayPage play = visitor.play(page, SENDS_ONCE)) {
            play.press("Act on n1", "Crash n1", "Send", "Act on n1", "Restart n1", "Judge");

            requireText(page, "#actions li", "n1 crashes (no effect)");
            requireText(page, "#verdict", "No effect, so not tested: n1 crashes.");
        }
    }

    @Test
    void aVerdictIsShortAndLeadsToTheStepThatDecided(Page page) {
        page.setViewportSize(1366, 650);
        try (PlayPage play = visitor.play(page, "challenges/exercises/5c-log.java")) {
            page.getByLabel(LOAD).check();
            play.press("Judge");
            double height = page.locator("#verdict").boundingBox().height;
            assertTrue(height < 650 / 4.0, "the verdict is " + height + " pixels high");

            page.getByText("Show why").click();
            assertTrue(page.locator(".diagnosis").innerText().contains("Advice: "), "shows no diagnosis");
            page.getByText("Go to the broken step").click();
            page.locator("#messages li:has-text('n1 → lin-kv: read'):has-text('slot 0 0')")
                    .waitFor();
            visitor.requireAccessible(page);
        }
    }

    @Test
    void judgeShowsThatItIsWorkingAndStatesABrokenRuleOnce(Page page) {
        try (PlayPage _ = visitor.play(page, "challenges/variants/8c-no-sync.java")) {
            var held = new ArrayList<Route>();
            page.route("**/command?*", held::add);
            page.getByText("Judge", new Page.GetByTextOptions().setExact(true)).click();
            page.waitForCondition(() -> !held.isEmpty());
            assertTrue(page.locator("progress").isVisible(), "shows no progress");

            held.getFirst().resume();
            page.locator("#verdict.fail").waitFor();
            assertTrue(page.locator("progress").isHidden(), "still shows progress");
            String verdict = page.textContent("#verdict");
            assertEquals(2, verdict.split("Rule: ").length, verdict);
            assertEquals(2, verdict.split("n1 asked for votes").length, verdict);

            page.getByText("Go to the broken step").click();
            page.locator(".cluster-latest:has-text('n1')").waitFor();
            requireText(page, ".server[data-node=n1]", "candidate");
        }
    }

    @Test
    @FullRun
    void aDoubleClickActsOnceAndALongVerdictHidesNoList(Page page) {
        page.setViewportSize(1366, 650);
        try (PlayPage play = visitor.play(page, SENDS_ONCE)) {
            page.locator("#faults button:text-is('Cut')").dblclick();
            play.press("Send", SKIP, "Act on n2", "Crash n2", "Add a node", "Judge");
            assertEquals(4, page.locator("#actions li").count());
            Object fits = page.locator("#board").evaluate("board => board.scrollHeight <= board.clientHeight");
            assertEquals(true, fits, "the lists are cut off");

            page.locator("#actions button:text-is('Remove')").first().dblclick();
            play.press(SKIP);
            assertEquals(4, page.locator("#actions li").count()); // The cut is gone, and n2's restart stays.

            play.press("Start over");
            page.locator("button:text-is('Send')").dblclick();
            play.press(NEXT);
            page.locator("#messages button:text-is('Drop')").first().dblclick();
            play.press(SKIP);
            assertEquals(2, page.locator("#actions li").count(), "one request and one drop");
        }
    }

    /** Goes to (b) of figure 8, as play.adoc does, and then lets the cluster run. */
    @Test
    @FullRun
    void aBrokenStepRuleIsShownWhenItHappens(Page page) {
        try (PlayPage play = visitor.play(page, "tests/raft/nodes/8b-counts-replicas.java", "--node-count", "5")) {
            play.press("Start over", SKIP, "Fire electionTimer of n0", NEXT, NEXT);
            play.partition("n0 n1");
            play.press(NEXT, "Fire electionTimer of n4", NEXT);
            play.partition("n4");
            assertTrue(page.textContent("#verdict").isEmpty(), "(b) shows " + page.textContent("#verdict"));

            play.press(SKIP, SKIP);
            requireText(page, "#verdict", "committed entry 2");

            page.locator("#actions .when").last().click();
            page.locator("#verdict:empty")
                    .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
        }
    }

    @Test
    @FullRun
    void oneLinkHealsAndThePrintedCommandRunsTheTest(Page page) throws IOException {
        Path node = Visitor.ROOT.resolve("build/play/saved/3c-mine.java");
        Files.createDirectories(node.getParent());
        Files.copy(
                Visitor.ROOT.resolve("challenges/exercises/3c-broadcast.java"),
                node,
                StandardCopyOption.REPLACE_EXISTING);
        try (PlayPage play = visitor.play(page, node.toString())) {
            play.press("Act on n0", "Isolate n0", "Heal", "Send", SKIP);
            assertTrue(page.locator(".cell").count() == 2, "only n0 and n1 should have the value");
            requireText(page, "#actions li", "n0 | n1 n2 n3 n4 (no effect)");

            Download failing = page.waitForDownload(() -> play.press("Save as test"));
            List<String> advice = page.locator("#verdict p:last-child code").allTextContents();
            String name = failing.suggestedFilename();
            assertTrue(advice.getFirst().equals(name), "the advice is " + advice);
            failing.saveAs(Visitor.ROOT.resolve(advice.get(1)).resolve(name));
            Path test = Path.of(advice.get(2).replaceFirst(".* test-node '?([^']*)'?", "$1"));
            PlayTest.requireTestResult(test, 1, "lost");

            play.press("Start over");
            Download passing = page.waitForDownload(() -> play.press("Save as test"));
            assertTrue(!passing.suggestedFilename().equals(name), "both tests are called " + name);
        }
    }

    /** n0 and then n1 time out. Each term has one leader, but neither has asked for votes. */
    @Test
    void aPuzzlesEndingNamesAnotherBrokenRule(Page page) {
        page.navigate(visitor.address("8a.html") + "#play2-ElectTwoLeaders-0-15pyn5s.0.0");

        requireText(page, ".puzzle-note", "another rule");
        requireText(page, ".puzzle-note", "with no votes");
        requireText(page, ".puzzle-note", "votes from a majority");
    }
}
