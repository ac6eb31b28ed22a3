package browser;

import static browser.Visitor.require;

import bench.process.Children;
import bench.process.Launcher;
import browser.Visitor.Wrong;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Uses {@code play} as a learner would. */
final class PlayTest {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int MAX_PRESSES = 20;
    private static final String NEXT = "Next change";
    private static final String MARKUP = "\"<img src=x>\"";

    private final Visitor visitor;
    private final Path root;

    PlayTest(Visitor visitor, Path root) {
        this.visitor = visitor;
        this.root = root;
    }

    void run(boolean isFullRun) {
        test("play: a cut link loses a value, and the saved test shows it", 1300, this::loseValue);
        test("play: a crashed leader is replaced", 400, this::crashLeader);
        if (!isFullRun) {
            return;
        }
        test("play: figure 8 of the Raft paper takes 20 presses", 1300, this::buildFigure8);
        test("play: a phone shows the whole name of a nested list", 400, this::readLongName);
        test("play: a shard stays frozen while its new group is cut off", 400, this::interruptMove);
        test("play: a laptop shows a tree, and the reply below Send", 1366, this::fitLaptop);
    }

    private void test(String name, int width, Visitor.Test test) {
        try (var context = visitor.context(width)) {
            context.setDefaultTimeout(TIMEOUT_MILLIS);
            visitor.test(name, context.newPage(), test);
        }
    }

    private void loseValue(Page page) throws Wrong {
        Path node = root.resolve("build/play/3c-mine.java");
        Path test = node.resolveSibling("PlayedTest.java");
        copy("challenges/exercises/3c-broadcast.java", node);
        var play = new PlayPage(root, page, node.toString());
        try (play) {
            page.getByLabel("Value, as JSON").fill(MARKUP);
            play.press("Cut", "Send");
            page.locator(".flight.dropped").waitFor();
            play.press("Heal", "Judge");
            require(page.textContent("#verdict").contains("lost: "), "the verdict is " + page.textContent("#verdict"));
            require(page.locator(".cell").count() == 4, "four nodes should have the value");
            require(page.locator("img").count() == 0, "markup became an element");
            require(page.locator(".term").allTextContents().equals(List.of("term 7")), "n0 does not show its label");
            visitor.requireAccessible(page);

            page.waitForDownload(() -> play.press("Save as test")).saveAs(test);
            requireTestResult(test, 1, "lost");

            copy("challenges/3c.java", node);
            page.locator("#verdict.pass").waitFor();
            requireTestResult(test, 0, "1 passed");
        }
        visitor.excuseRequestsTo(play.origin());
    }

    private void crashLeader(Page page) throws Wrong {
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        var play = new PlayPage(root, page, "8b");
        try (play) {
            play.press("Skip 1 s");
            String first = play.leader();
            require(page.locator("[data-field=persistedIndex]").count() == 1, "followers show the leader's field");
            require(gap(page, "#requests .primary", ".cluster-map") < 200, "Send is far from the picture");

            page.getByLabel("Act on " + first).press("Enter");
            page.keyboard().press("Enter"); // Crash is the first button of the menu.
            play.press("Skip 1 s");

            require(!play.leader().equals(first), first + " is still the leader");
            require(first.equals(page.getAttribute(".server.down", "data-node")), first + " is not shown as down");
            visitor.requireAccessible(page);

            page.locator("#actions .when").click();
            play.press("Previous event");
            require(play.leader().equals(first), "going back does not bring back " + first);
        }
        visitor.excuseRequestsTo(play.origin());
    }

    private void interruptMove(Page page) throws Wrong {
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        var play = new PlayPage(root, page, "9b");
        try (play) {
            page.getByLabel("Operation").selectOption("move_shard");
            page.getByLabel("Value, as JSON").fill("{\"shard\":0,\"group\":1}");
            play.press("Skip 1 s", "Send");
            while (!page.textContent(".cluster-map").contains("frozen") && play.presses() < MAX_PRESSES) {
                play.press("Next change");
            }
            play.press("Act on n3", "Isolate group 1", "Skip 1 s");
            requireCaptions(page, "shards 0 (frozen), 3", "shards 1, 4", "shards 2, 5");
            require("1".equals(page.getAttribute(".group.cut-off", "data-group")), "group 1 is not shown as cut off");
            visitor.requireAccessible(page);

            play.press("Act on n3", "Reconnect group 1", "Act on n0", "Retire n0", "Skip 1 s", "Skip 1 s", "Skip 1 s");
            requireCaptions(page, "shards 3", "shards 0, 1, 4", "shards 2, 5");
            require("n0".equals(page.getAttribute(".server.retired", "data-node")), "n0 is not shown as retired");

            page.getByLabel("Operation").selectOption("get");
            page.getByLabel("Node that gets the request").selectOption("n4");
            page.getByLabel("Value, as JSON").fill("\"2\"");
            play.press("Send", "Skip 1 s");
            require(page.locator(".entry:text-is('read 2')").count() == 3, "group 2's logs do not show the read");
        }
        visitor.excuseRequestsTo(play.origin());
    }

    private void fitLaptop(Page page) throws Wrong {
        page.setViewportSize(1366, 768);
        var play = new PlayPage(root, page, "challenges/variants/3d-tree4.java");
        try (play) {
            play.press("Start over", "Send", "Skip 1 s");
            require(page.textContent("#replies").contains("ok: broadcast"), "shows no reply");
            require(gap(page, "#requests .primary", "#replies li") < 20, "the reply is far from Send");
            require(gap(page, "#actions", "html") <= 768, "the last list ends below the screen");
            require(ScenarioTest.distances(page, 1, 4, 5, 20).equals(List.of(1.0, 1.0, 2.0, 2.0)), "shows no tree");
            visitor.requireAccessible(page);
        }
        visitor.excuseRequestsTo(play.origin());
    }

    /** Returns the pixels between the bottom of one element and the top of another. */
    private static double gap(Page page, String upper, String lower) {
        BoundingBox box = page.locator(upper).boundingBox();
        return Math.abs(page.locator(lower).first().boundingBox().y - box.y - box.height);
    }

    private static void requireCaptions(Page page, String... expected) throws Wrong {
        List<String> captions = page.locator(".group-caption").allTextContents();
        require(captions.equals(List.of(expected)), "the groups show " + captions);
    }

    private void readLongName(Page page) throws Wrong {
        var play = new PlayPage(root, page, "challenges/variants/5c-watermark.java");
        try (play) {
            play.press("Start over", "Send", "Skip 1 s");
            Object fits = page.locator(".field-list > .field-name:has-text('peersByName')")
                    .first()
                    .evaluate("name => name.scrollWidth <= name.clientWidth");
            require(Boolean.TRUE.equals(fits), "the name is cut off");
        }
        visitor.excuseRequestsTo(play.origin());
    }

    /** Follows the table in play.adoc. The presses that only move the cursor count too. */
    private void buildFigure8(Page page) throws Wrong {
        var play = new PlayPage(root, page, "tests/raft/nodes/8b-one-entry.java", "--node-count", "5");
        try (play) {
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
            require(play.presses() <= MAX_PRESSES, "it took " + play.presses() + " presses");
        }
        visitor.excuseRequestsTo(play.origin());
    }

    private static void requireLogs(Page page, String entries, String expectedTerms) throws Wrong {
        String terms = page.locator(".log-table tr:has(td)").all().stream()
                .map(row -> String.join(" ", row.locator(entries).allTextContents()))
                .collect(Collectors.joining(" | "));
        require(terms.equals(expectedTerms), entries + " shows " + terms + " instead of " + expectedTerms);
    }

    /** At (c), n2 has just acknowledged index 2, and the three followers have election timers. */
    private void requireReadableView(Page page) throws Wrong {
        require(page.locator(".timer-ring").count() == 3, "each follower should have a ring");
        page.locator(".flight text:text-is('append_entries_reply')").hover();
        String field = page.textContent(".message-card [data-message][data-field=match_index]");
        require(field.equals("match_index 2"), "the reply shows " + field);
        String term = page.textContent("[data-node=n4][data-field=currentTerm][data-time]");
        require(term.equals("currentTerm 3"), "n4 shows " + term);
        visitor.requireAccessible(page);
    }

    /** Copies a node, and has it set a label when it gets a broadcast. */
    private void copy(String source, Path target) throws Wrong {
        String handler = "on(Broadcast.class, request -> {";
        String label = "new node.SimulatorHints(this).label(\"term\", \"7\");";
        try {
            Files.createDirectories(target.getParent());
            Files.writeString(target, Files.readString(root.resolve(source)).replace(handler, handler + label));
        } catch (IOException e) {
            throw new Wrong("cannot write " + target + ": " + e);
        }
    }

    private void requireTestResult(Path test, int exitCode, String text) throws Wrong {
        try {
            Children.Finished run = Children.run(
                    new Launcher(root).builder("test-node", test.toString()).redirectErrorStream(true));
            require(run.exitCode() == exitCode && run.output().contains(text), "test-node printed " + run.output());
        } catch (IOException e) {
            throw new Wrong("cannot run test-node: " + e);
        }
    }
}
