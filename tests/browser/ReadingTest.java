package browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.FullRun;

/** Tests what every page of the book offers: links, the search box, listings and pictures. */
@Tag(Visitor.TAG)
@Order(3)
class ReadingTest {
    private static final int WIDTH = 1000;
    private static final int PHONE_WIDTH = 400;

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    /** Clicks, and waits until the linked page has loaded. */
    private static void follow(Page page, Locator link) {
        String target = (String) link.evaluate("link => link.href");
        link.click();
        page.waitForURL(target);
    }

    @Test
    void theNextLinksVisitEveryPageInTheContents(Page page) {
        page.navigate(visitor.address("index.html"));
        int steps = 0;
        while (page.locator("a[rel=next]").count() > 0) {
            follow(page, page.locator("a[rel=next]"));
            assertTrue(
                    page.locator("#map [aria-current=page]").count() == 1,
                    page.url() + " is not marked in the contents");
            steps++;
        }
        int written = page.locator("#map a:not(.unwritten)").count();
        assertTrue(steps == written - 1, steps + " steps lead through " + written + " pages");
        follow(page, page.locator("a[rel=prev]"));
        assertTrue(page.locator("a[rel=next]").count() == 1, "there is no way back from the last page");
    }

    @Test
    void theContentsLinkToAChapter(Page page) {
        page.navigate(visitor.address("index.html"));
        follow(
                page,
                page.locator("#map a", new Page.LocatorOptions().setHasText("3d"))
                        .first());
        assertTrue(page.url().endsWith("/3d.html"), "leads to " + page.url());
    }

    @Test
    void aKeyboardSearchOpensASection(Page page) {
        page.navigate(visitor.address("index.html"));
        page.keyboard().press("/");
        page.keyboard().type("lower bound");
        page.locator(".found li").first().waitFor();
        int places = page.locator(".found li").count();
        assertTrue(places > 1, "finds " + places);
        assertTrue(page.locator(".found mark").count() > 0, "does not show what it found");
        page.keyboard().press("ArrowDown");
        page.keyboard().press("ArrowDown");
        Locator second = page.locator(".found a").nth(1);
        assertTrue(
                (Boolean) second.evaluate("link => link === document.activeElement"),
                "keys do not reach the second place");
        String target = (String) second.evaluate("link => link.href");
        page.keyboard().press("Enter");
        page.waitForURL(target);
        assertTrue(page.locator("article").innerText().toLowerCase().contains("bound"), page.url() + " has no bound");
    }

    @Test
    void aSearchThatFindsNothingSaysSoAndEscapeClosesIt(Page page) {
        page.navigate(visitor.address("3d.html"));
        page.keyboard().press("/");
        page.keyboard().type("xyzzy");
        page.locator(".found p:not(:empty)").waitFor();
        assertTrue(page.locator(".found li").count() == 0, "finds xyzzy");
        page.keyboard().press("Escape");
        assertTrue(!page.locator(".found").isVisible(), "stays open");
    }

    @Test
    void codeIsCopiedAsItIs(Page page) {
        page.navigate(visitor.address("3d.html"));
        Locator listing = page.locator(".listingblock:has([data-lang=java])").first();
        String copied = copied(page, listing);
        assertTrue(copied.equals(listing.locator("pre code").textContent().stripTrailing() + "\n"), "copies " + copied);
    }

    @Test
    void copyingAConsoleBlockCopiesOnlyTheCommand(Page page) {
        page.navigate(visitor.address("reading-a-run.html"));
        Locator listing = page.locator(".listingblock").first();
        String copied = copied(page, listing);
        List<String> lines = listing.locator("pre code").textContent().lines().toList();
        assertTrue(lines.size() > 1 && lines.getFirst().equals("$ " + copied.strip()), "copies " + copied);
    }

    private static String copied(Page page, Locator listing) {
        listing.locator("button.copy").click();
        listing.locator("text=Copied").waitFor();
        return (String) page.evaluate("navigator.clipboard.readText()");
    }

    @Test
    void aHeadingsAnchorIsALinkToIt(Page page) {
        page.navigate(visitor.address("3d.html"));
        Locator heading = page.locator("h2[id]").last();
        heading.hover();
        heading.locator("a.anchor").click();
        assertTrue(page.url().endsWith("#" + heading.getAttribute("id")), "leads to " + page.url());
        assertTrue(isInView(page, heading.getAttribute("id")), "the heading is out of view");
    }

    @Test
    void aListingLinksToItsSourceLines(Page page) {
        page.navigate(visitor.address("3d.html"));
        follow(page, page.locator(".bar a").first());
        String line = page.url().replaceFirst(".*#", "");
        assertTrue(line.matches("L\\d+"), "leads to " + page.url());
        assertTrue(isInView(page, line), "line " + line + " is out of view");
    }

    @Test
    void aTapEnlargesAPictureOnAPhoneAndASecondTapShrinksIt(Page page) {
        page.setViewportSize(PHONE_WIDTH, Visitor.HEIGHT);
        page.navigate(visitor.address("3d.html"));
        Locator picture = page.locator(".imageblock .content").first();
        picture.click();
        assertTrue((Boolean) picture.evaluate("each => each.scrollWidth > each.clientWidth"), "stays small");
        picture.click();
        assertTrue("".equals(page.evaluate(LayoutTest.HIDDEN)), "stays large");
        page.navigate(visitor.address("consistency-models.html"));
        String place = page.url();
        page.locator(".imageblock a").first().click();
        assertTrue(page.url().equals(place), "a link that is too small to hit leads to " + page.url());
    }

    @ParameterizedTest
    @FullRun
    @CsvSource({"5c.html, 'published, after'", "7.html, Range", "figures.html, Ratio"})
    void aChangeARangeAndARatioStandUnderTheirHeadingsOnAPhone(String file, String column, Page page) {
        page.setViewportSize(PHONE_WIDTH, Visitor.HEIGHT);
        page.navigate(visitor.address(file));
        Locator heading =
                page.locator("table.wide th:text-is('" + column + "')").first();
        Locator cell = page.locator("td[data-column='" + column + "']").first();
        assertTrue(heading.isVisible(), "has no heading");
        assertEquals(heading.boundingBox().x, cell.boundingBox().x, 1);
    }

    private static boolean isInView(Page page, String id) {
        return (Boolean) page.evaluate("""
            id => {
              const box = document.getElementById(id).getBoundingClientRect();
              return box.top >= 0 && box.bottom <= innerHeight;
            }\
            """, id);
    }
}
