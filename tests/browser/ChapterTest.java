package browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parts of a chapter that the reader can operate. */
@Tag(Visitor.TAG)
class ChapterTest {
    private static final int PHONE_WIDTH = 400;
    private static final int LAPTOP_WIDTH = 1366;
    private static final int LAPTOP_HEIGHT = 768;

    @RegisterExtension
    final Visitor visitor = new Visitor(PHONE_WIDTH);

    @Test
    void aLinkToTheRulesOfEveryStageUnfoldsThem(Page page) {
        page.navigate(visitor.address("1.html") + "#common-rules");
        int unfolded = page.locator(".fine-print[open]").count();
        assertTrue(
                unfolded == 1 && page.locator("#common-rules li").first().isVisible(),
                "unfolds " + unfolded + " parts");
    }

    @Test
    void aLadderFoldsItsOtherFiguresOnAPhone(Page page) {
        page.navigate(visitor.address("3d.html"));
        Locator figures = page.locator("#ladder tr:has(.key) .entry:visible");
        assertTrue(figures.count() == 2, "shows " + figures.allTextContents() + " instead of a gain and a cost");
        page.getByLabel("Show all figures").check();
        assertTrue(figures.count() > 2, "unfolds nothing");
    }

    @ParameterizedTest
    @CsvSource({"5c-writer.html, on nine nodes", "5c-owners.html, with one key"})
    void aPhoneShowsTheFigureThatAFindingRestsOn(String file, String column, Page page) {
        page.navigate(visitor.address(file));
        assertTrue(page.locator("tr:has(.key) [data-column*='" + column + "']").isVisible(), "hides it");
    }

    @Test
    void figuresThatNeedSeveralLinesEachHaveTheirName(Page page) {
        page.navigate(visitor.address("5c-choosing.html"));
        Locator wait = page.locator("td[data-column='p99 wait (ms)']").first();
        Object name = wait.evaluate("cell => getComputedStyle(cell, '::before').display");
        assertTrue("block".equals(name), "shows a bare number");
    }

    /** These chapters have the longest tasks and the highest diagrams. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "4", "5b", "8c"})
    void aChapterSoonReachesAFailureThatFitsTheScreen(String chapter, Page page) {
        page.setViewportSize(LAPTOP_WIDTH, LAPTOP_HEIGHT);
        page.navigate(visitor.address(chapter + ".html"));
        double top = page.locator("#a-first-attempt").boundingBox().y;
        assertTrue(top < 3 * LAPTOP_HEIGHT, "the first attempt begins at " + top + " px");
        for (Locator diagram : page.locator("svg.spacetime").all()) {
            double height = diagram.boundingBox().height;
            assertTrue(height < LAPTOP_HEIGHT, "a diagram is " + height + " px high");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3d", "3e", "5c-watermark", "8a"})
    void aKnobReachesEveryRunByKeyboard(String chapter, Page page) {
        page.navigate(visitor.address(chapter + ".html"));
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
            assertTrue(shown.equals(expected), "shows " + shown + " instead of " + expected);
            page.keyboard().press("ArrowRight");
        }
        visitor.requireAccessible(page);
    }

    @Test
    void aKnobNamesTheFileThatHasItsFirstValue(Page page) {
        page.navigate(visitor.address("3e.html"));
        String setting = page.locator(".knob label > b").textContent();
        assertTrue(setting.equals("1300 ms (as in 3e-slow-hub.java)"), "shows " + setting);
    }

    @Test
    void aKnobStartsAtTheSolutionAndCopiesTheSelectedCommand(Page page) {
        page.navigate(visitor.address("3d.html"));
        String millis = page.locator(".knob-runs strong").textContent();
        assertTrue(page.locator(".knob-plot text:text-is('" + millis + "')").count() > 0, "does not label " + millis);
        List<String> limits = page.locator(".knob text.limit").allTextContents();
        assertTrue(limits.equals(List.of("limit 30", "limit 400", "limit 600")), "draws " + limits);
        page.locator(".knob [value=tree]").check();
        page.locator(".knob .copy").click();
        page.locator(".knob").getByText("Copied").waitFor();
        String copied = (String) page.evaluate("navigator.clipboard.readText()");
        assertTrue(copied.equals("./jbang book --knob 3d tree " + millis + "\n"), "copies " + copied);
    }

    @Test
    void aQuizComparesTheReadersAnswerWithTheCheckers(Page page) {
        page.navigate(visitor.address("consistency-models.html"));
        page.locator(".quiz button:text-is('Yes')").all().forEach(Locator::click);
        List<String> results =
                page.locator(".quiz [role=status]").allTextContents().subList(0, 2);
        assertTrue(results.equals(List.of("The checker disagrees.", "The checker agrees.")), "says " + results);
    }

    @Test
    void anAnswerUnfoldsByKeyboardWithoutJavaScript() {
        Page page = visitor.pageWithoutScripts();
        page.navigate(visitor.address("3d.html"));
        Locator visibleAnswers = page.locator("li > details > .content:visible");
        assertTrue(visibleAnswers.count() == 0, "shows an answer at once");
        page.locator("li > details > summary").first().press("Enter");
        assertTrue(visibleAnswers.count() == 1, "shows " + visibleAnswers.count() + " answers");
    }

    @Test
    void aKnobIsATableWithoutJavaScript() {
        Page page = visitor.pageWithoutScripts();
        page.navigate(visitor.address("3d.html"));
        assertTrue(page.locator(".knob-runs").isVisible(), "the table is hidden");
        assertTrue(page.locator(".knob").count() == 0, "shows a slider that cannot work");
    }
}
