package browser;

import static browser.Visitor.require;

import bench.process.Children;
import bench.process.Launcher;
import browser.Visitor.Wrong;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Checks that what {@code play} and the puzzles say about a run is true, and can be read. */
final class PlayVerdictTest {
    private static final int WIDTH = 1280;
    private static final int HEIGHT = 800;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final String NEXT = "Next change";
    private static final String SKIP = "Skip 1 s";
    private static final String WATERMARK = "challenges/variants/5c-watermark.java";

    /** Returns the names of the lists that take more than one line. */
    private static final String BROKEN_NAMES = """
        names => names.filter(name => {
          const range = document.createRange();
          range.selectNodeContents(name);
          return new Set([...range.getClientRects()].map(box => box.top)).size > 1;
        }).map(name => name.textContent).join()\
        """;

    private final Visitor visitor;
    private final Path root;

    PlayVerdictTest(Visitor visitor, Path root) {
        this.visitor = visitor;
        this.root = root;
    }

    void run(boolean isFullRun) {
        test("play's verdict: a client keeps its keys, and a lost record is shown whole", this::loseRecord);
        test("play's verdict: a puzzle's ending names another broken rule", this::endPuzzle);
        if (isFullRun) {
            test("play's verdict: a broken step rule is shown when it happens", this::breakStepRule);
            test("play's verdict: one link heals, and the printed command runs the test", this::healAndSave);
        }
    }

    private void test(String name, Visitor.Test test) {
        try (var context = visitor.context(WIDTH)) {
            context.setDefaultTimeout(TIMEOUT_MILLIS);
            Page page = context.newPage();
            page.setViewportSize(WIDTH, HEIGHT);
            page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
            visitor.test(name, page, test);
        }
    }

    private static void requireText(Page page, String selector, String text) throws Wrong {
        String shown = page.locator(selector).first().textContent();
        require(shown.contains(text), selector + " lacks \"" + text + "\": " + shown);
    }

    private static void send(Page page, PlayPage play, String operation, String value) {
        page.getByLabel("Operation").selectOption(operation);
        page.getByLabel("Value, as JSON").fill(value);
        play.press("Send");
    }

    private void loseRecord(Page page) throws Wrong {
        var play = new PlayPage(root, page, WATERMARK);
        try (play) {
            send(page, play, "send", "[[\"send\",\"0\",7]]");
            send(page, play, "assign", "[\"0\"]");
            play.press(SKIP);
            send(page, play, "poll", "[[\"poll\"]]");
            play.press(SKIP);
            requireText(page, "#replies li", "n0 → c2: ok");
            requireText(page, "#replies li", "[[2,7]]");

            page.getByLabel("Client of that node").selectOption("client 2");
            play.press("Send", SKIP);
            requireText(page, "#replies li", "This client has no keys");
            requireText(page, "#actions li:last-child", "at n0, by client 2");
            Object broken = page.locator(".field-list > .field-name").evaluateAll(BROKEN_NAMES);
            require("".equals(broken), "these names are broken over lines: " + broken);

            play.press("Act on n0", "Crash n0", "Act on n1", "Crash n1", "Judge");
            requireText(page, "#verdict", "message 7 of key 0 is lost");
            requireText(page, "#verdict", "saved nothing on disk");
            Object fits = page.locator("#verdict").evaluate("verdict => verdict.scrollHeight <= verdict.clientHeight");
            require(Boolean.TRUE.equals(fits), "the verdict is cut off");
        }
        visitor.excuseRequestsTo(play.origin());
    }

    /** Goes to (b) of figure 8, as play.adoc does, and then lets the cluster run. */
    private void breakStepRule(Page page) throws Wrong {
        var play = new PlayPage(root, page, "tests/raft/nodes/8b-counts-replicas.java", "--node-count", "5");
        try (play) {
            play.press("Start over", SKIP, "Fire electionTimer of n0", NEXT, NEXT);
            play.partition("n0 n1");
            play.press(NEXT, "Fire electionTimer of n4", NEXT);
            play.partition("n4");
            require(page.textContent("#verdict").isEmpty(), "(b) shows " + page.textContent("#verdict"));

            play.press(SKIP, SKIP);
            requireText(page, "#verdict", "committed entry 2");

            page.locator("#actions .when").last().click();
            page.locator("#verdict:empty")
                    .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
        }
        visitor.excuseRequestsTo(play.origin());
    }

    private void healAndSave(Page page) throws Wrong {
        Path node = root.resolve("build/play/saved/3c-mine.java");
        try {
            Files.createDirectories(node.getParent());
            Files.copy(
                    root.resolve("challenges/exercises/3c-broadcast.java"), node, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new Wrong("cannot write " + node + ": " + e);
        }
        var play = new PlayPage(root, page, node.toString());
        try (play) {
            play.press("Act on n0", "Isolate n0", "Heal", "Send", SKIP);
            require(page.locator(".cell").count() == 2, "only n0 and n1 should have the value");
            requireText(page, "#actions li", "n0 | n1 n2 n3 n4 (no effect)");

            Download failing = page.waitForDownload(() -> play.press("Save as test"));
            List<String> advice = page.locator("#verdict p:last-child code").allTextContents();
            String name = failing.suggestedFilename();
            require(advice.getFirst().equals(name), "the advice is " + advice);
            failing.saveAs(root.resolve(advice.get(1)).resolve(name));
            requireFailure(advice.get(2).replaceFirst(".* test-node '?([^']*)'?", "$1"));

            play.press("Start over");
            Download passing = page.waitForDownload(() -> play.press("Save as test"));
            require(!passing.suggestedFilename().equals(name), "both tests are called " + name);
        }
        visitor.excuseRequestsTo(play.origin());
    }

    private void requireFailure(String test) throws Wrong {
        try {
            Children.Finished run =
                    Children.run(new Launcher(root).builder("test-node", test).redirectErrorStream(true));
            require(run.exitCode() == 1 && run.output().contains("lost"), "test-node printed " + run.output());
        } catch (IOException e) {
            throw new Wrong("cannot run test-node: " + e);
        }
    }

    /** n0 and then n1 time out. Each term has one leader, but neither has asked for votes. */
    private void endPuzzle(Page page) throws Wrong {
        page.navigate(visitor.exhibition().address("8a.html") + "#play2-ElectTwoLeaders-0-15pyn5s.0.0");

        requireText(page, ".puzzle-note", "another rule");
        requireText(page, ".puzzle-note", "votes from a majority");
    }
}
