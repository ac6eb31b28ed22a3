package browser;

import static browser.Visitor.require;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;

/** Tests that puzzles keep their positions through links, reloads and the Back button. */
record PuzzleHistoryTest(Visitor visitor, Exhibition exhibition) {
    private static final int WIDTH = 1280;
    private static final String TWO_PUZZLES = "two-puzzles.html";

    void run() {
        try (BrowserContext context = visitor.context(WIDTH);
                StaticHost host = StaticHost.of(exhibition.book())) {
            visitor.test("history: two puzzles survive a link and a reload", context.newPage(), this::reload);
            visitor.test("history: Back returns to the text, and keeps the moves", context.newPage(), this::goBack);
            visitor.test("history: Back returns to the level before", context.newPage(), this::changeLevels);
            visitor.test("history: a cached list of levels gets a new tick", context.newPage(), page -> {
                winElsewhere(page, host);
                visitor.excuseRequestsTo(host.address(""));
            });
        }
    }

    private void reload(Page page) throws Visitor.Wrong {
        openWithTwoPuzzles(page, exhibition);
        Locator puzzles = page.locator(".puzzle-player");
        move(puzzles.first());
        move(puzzles.last());
        move(puzzles.last());
        for (int reload = 0; reload < 2; reload++) {
            page.reload();
            puzzles.first().getByText("Move 1:").waitFor();
            puzzles.last().getByText("Move 2:").waitFor();
            page.locator("h2 > .anchor").last().click();
        }
    }

    /** Opens chapter 3c with the puzzle of chapter 4 at its end. */
    static void openWithTwoPuzzles(Page page, Exhibition exhibition) {
        String second = "<div data-puzzle=\"MissAnAdd\"></div></article>";
        try {
            String chapter =
                    Files.readString(exhibition.book().resolve("3c.html")).replace("</article>", second);
            page.route(
                    "**/" + TWO_PUZZLES,
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("text/html")
                            .setBody(chapter)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        page.navigate(exhibition.address(TWO_PUZZLES));
    }

    private void goBack(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("3c.html"));
        Locator puzzle = page.locator(".puzzle-player");
        move(puzzle);
        Locator link = page.locator("h2 > .anchor").last();
        link.scrollIntoViewIfNeeded();
        double place = link.boundingBox().y;
        link.click();
        move(puzzle);
        StaticHost.goBack(page);
        page.waitForCondition(() -> Math.abs(link.boundingBox().y - place) < WIDTH / 4.0);
        require(puzzle.getByText("Move 2:").isVisible(), "takes a move back");
        require(page.locator(".puzzle-goal:focus").count() == 0, "goes to the puzzle");
    }

    private void changeLevels(Page page) {
        page.navigate(exhibition.address("index.html"));
        page.locator("[data-level=MissAnAdd] a").click();
        page.locator(".puzzle-title:has-text('Stage 4')").waitFor();
        move(page.locator(".puzzle-player"));
        page.locator("[data-level=VoteTwice] a").click();
        page.locator(".puzzle-title:has-text('Stage 8c')").waitFor();
        StaticHost.goBack(page);
        page.locator(".puzzle-player:has-text('Stage 4')").getByText("Move 1:").waitFor();
    }

    private static void winElsewhere(Page page, StaticHost host) throws Visitor.Wrong {
        page.navigate(host.address("index.html"));
        page.evaluate("window.isCached = true");
        page.locator("#map a[href='3c.html']").click();
        page.locator(".puzzle-player").scrollIntoViewIfNeeded();
        page.locator("button:text-is('Drop')").first().focus();
        List.of("Enter", "Enter", "Enter").forEach(page.keyboard()::press);
        page.locator(".puzzle-title .puzzle-solved").waitFor();
        StaticHost.goBack(page);
        page.waitForFunction("document.querySelector('[data-level=LoseAValue] .puzzle-solved')");
        require(Boolean.TRUE.equals(page.evaluate("window.isCached")), "did not come from the back/forward cache");
    }

    private static void move(Locator puzzle) {
        puzzle.scrollIntoViewIfNeeded();
        puzzle.locator(".puzzle-row button").first().click();
    }
}
