package browser;

import static browser.Visitor.require;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;

/** Tests the parts of a chapter that the reader can operate. */
record ChapterTest(Visitor visitor, Exhibition exhibition) {
    private static final int PHONE_WIDTH = 400;
    private static final int LAPTOP_WIDTH = 1366;
    private static final int LAPTOP_HEIGHT = 768;

    /** The chapters with the longest tasks and the highest diagrams. */
    private static final List<String> LONG_CHAPTERS = List.of("1", "4", "5b", "8c");

    void run() {
        try (BrowserContext context = visitor.context(PHONE_WIDTH)) {
            Page page = context.newPage();
            for (String chapter : List.of("3d", "3e", "5c-watermark", "8a")) {
                visitor.test(
                        "the knob of " + chapter + " reaches every run by keyboard", page, _ -> turn(page, chapter));
            }
            visitor.test("a knob starts at the solution, and copies the selected command", page, this::copy);
            visitor.test("a quiz compares the reader's answer with the checker's", page, this::answer);
            visitor.test("a link to the rules of every stage unfolds them", page, this::followLinkToRules);
            visitor.test("a ladder folds its other figures on a phone", page, this::unfoldLadder);
            page.setViewportSize(LAPTOP_WIDTH, LAPTOP_HEIGHT);
            for (String chapter : LONG_CHAPTERS) {
                visitor.test(chapter + " soon reaches a failure that fits the screen", page, _ -> skim(page, chapter));
            }
        }
        var withoutScripts = new Browser.NewContextOptions().setJavaScriptEnabled(false);
        try (BrowserContext context = exhibition.browser().newContext(withoutScripts)) {
            visitor.test("a knob is a table without JavaScript", context.newPage(), this::readTable);
            visitor.test("an answer unfolds by keyboard without JavaScript", context.newPage(), this::unfold);
        }
    }

    private void followLinkToRules(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("1.html") + "#common-rules");
        int unfolded = page.locator(".fine-print[open]").count();
        require(
                unfolded == 1 && page.locator("#common-rules li").first().isVisible(),
                "unfolds " + unfolded + " parts");
    }

    private void unfoldLadder(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("3d.html"));
        Locator figures = page.locator("#ladder tr:has(.key) .entry:visible");
        require(figures.count() == 2, "shows " + figures.allTextContents() + " instead of a gain and a cost");
        page.getByLabel("Show all figures").check();
        require(figures.count() > 2, "unfolds nothing");
    }

    private void skim(Page page, String chapter) throws Visitor.Wrong {
        page.navigate(exhibition.address(chapter + ".html"));
        double top = page.locator("#a-first-attempt").boundingBox().y;
        require(top < 3 * LAPTOP_HEIGHT, "the first attempt begins at " + top + " px");
        for (Locator diagram : page.locator("svg.spacetime").all()) {
            double height = diagram.boundingBox().height;
            require(height < LAPTOP_HEIGHT, "a diagram is " + height + " px high");
        }
    }

    private void turn(Page page, String chapter) throws Visitor.Wrong {
        page.navigate(exhibition.address(chapter + ".html"));
        page.locator(".knob [type=range]").press("Home");
        String design = page.locator(".knob :checked").inputValue();
        for (Locator row : page.locator(".knob-runs tbody tr").all()) {
            List<String> cells = row.locator("td").allTextContents();
            if (!cells.getFirst().equals(design)) {
                design = cells.getFirst();
                List.of("Shift+Tab", "ArrowRight", "Tab", "Home").forEach(page.keyboard()::press);
            }
            var expected = new ArrayList<>(cells.subList(2, cells.size()));
            expected.add("./jbang book --knob " + chapter.split("-")[0] + " " + design + " " + cells.get(1));
            List<String> shown = page.locator(".knob :is(dt + dd, p > b, code)").allTextContents();
            require(shown.equals(expected), "shows " + shown + " instead of " + expected);
            page.keyboard().press("ArrowRight");
        }
        visitor.requireAccessible(page);
    }

    private void copy(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("3d.html"));
        String millis = page.locator(".knob-runs strong").textContent();
        List<String> limits = page.locator(".knob text.limit").allTextContents();
        require(limits.equals(List.of("limit 30", "limit 400", "limit 600")), "draws " + limits);
        page.locator(".knob [value=tree]").check();
        page.locator(".knob .copy").click();
        page.locator(".knob").getByText("Copied").waitFor();
        String copied = (String) page.evaluate("navigator.clipboard.readText()");
        require(copied.equals("./jbang book --knob 3d tree " + millis + "\n"), "copies " + copied);
    }

    private void answer(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("consistency-models.html"));
        page.locator(".quiz button:text-is('Yes')").all().forEach(Locator::click);
        List<String> results =
                page.locator(".quiz [role=status]").allTextContents().subList(0, 2);
        require(results.equals(List.of("The checker disagrees.", "The checker agrees.")), "says " + results);
    }

    private void unfold(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("3d.html"));
        Locator visibleAnswers = page.locator("li > details > .content:visible");
        require(visibleAnswers.count() == 0, "shows an answer at once");
        page.locator("li > details > summary").first().press("Enter");
        require(visibleAnswers.count() == 1, "shows " + visibleAnswers.count() + " answers");
    }

    private void readTable(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("3d.html"));
        require(page.locator(".knob-runs").isVisible(), "the table is hidden");
        require(page.locator(".knob").count() == 0, "shows a slider that cannot work");
    }
}
