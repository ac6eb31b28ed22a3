package browser;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.remote.RemoteWebDriver;
import testing.FullRun;

/** Uses each kind of page once in Firefox, and once in WebKit, which is Safari's engine. */
@FullRun
@Tag(Visitor.TAG)
@Order(1)
@ParameterizedClass(name = "{0}")
@MethodSource("browsers")
class OtherBrowsersTest {
    /** Safari, unlike WebKitGTK, takes the focus away at a click on a link, and gives it to nothing. */
    private static final String CLICK_AS_SAFARI = """
        addEventListener("mousedown", event => {
          if (event.target.closest("a") && !event.defaultPrevented) {
            event.preventDefault();
            document.activeElement.blur();
          }
        });\
        """;

    /** Returns the share of its figure's width or height that a slide's drawing takes, whichever is larger. */
    private static final String FILLED_SHARE = """
        const room = arguments[0].getBoundingClientRect();
        const box = arguments[0].firstElementChild.getBoundingClientRect();
        return Math.max(box.width / room.width, box.height / room.height);\
        """;

    @TempDir
    private static Path home;

    private final RemoteWebDriver window;

    @AutoClose
    private final StaticHost site = StaticHost.of(Visitor.book());

    OtherBrowsersTest(OtherBrowser browser) {
        window = browser.window();
    }

    /** JUnit closes each browser after its tests. */
    static Stream<OtherBrowser> browsers() {
        return Stream.of(OtherBrowser.Engine.values())
                .map(engine -> assertDoesNotThrow(() -> new OtherBrowser(engine, home)));
    }

    @Test
    void aLadderHasItsBranchesAndAClickOpensASearchResult() {
        window.get(site.address("3d.html"));
        assertEquals(
                find("tr:has(.branch svg)").getRect().y, find(".branch svg").getRect().y, 2);

        // The result is on this page, because WebKit's driver fails a search for an element while a page unloads.
        window.get(site.address("glossary.html"));
        window.executeScript(CLICK_AS_SAFARI);
        find("[type=search]").sendKeys("quorum");
        find(".found a[href='glossary.html#quorum']").click();
        assertEquals("quorum", find("dt:has(:target)").getText());
    }

    @Test
    void aPuzzleIsWonAndBackReturnsFromARepair() {
        window.get(site.address("index.html"));
        press("Drop");
        find(".puzzle-row button").click();
        find(".puzzle-row button").click();
        assertShows(".puzzle-verdict", "You win in 3 moves");

        find(".puzzle-onward button").click();
        find(".puzzle-repair button").click();
        assertShows(".puzzle-title", "Repair:");
        window.navigate().back();
        find(".puzzle-repairs:not([hidden])"); // awaits the page, which redraws after the driver has returned
        assertShows(".puzzle-goal", "Which change repairs this?");
        window.navigate().back();
        find(".puzzle-repairs[hidden]");
        assertShows(".puzzle-verdict", "You win in 3 moves");
    }

    @Test
    void aKeyMovesTheSlidesAndAPictureFillsItsSlide() {
        window.get(site.address("slides-three-hours.html"));
        find("body").sendKeys(Keys.ARROW_RIGHT);
        assertShows("footer span", "slide 2 of");
        var share = (Number) window.executeScript(FILLED_SHARE, find("figure:has(svg.drawing)"));
        assertEquals(1, share.doubleValue(), 0.01);
    }

    @Test
    void playFindsAValueThatAnIsolatedNodeHasLost() {
        try (PlayServer play = PlayServer.start(Visitor.ROOT, "challenges/exercises/3c-broadcast.java")) {
            window.get(play.url());
            find("#board[aria-busy=false] [aria-label='Act on n1']").click();
            press("Isolate n1");
            find("#actions li");
            press("Send");
            find("#actions li:nth-child(2)");
            press("Judge");
            assertShows("#verdict.fail", "lost: ");
        }
    }

    @Test
    void aReportStepsAndOneClickSelectsItsReplayLine() {
        window.get(site.address("report-3c-flood-once.html"));
        WebElement replay = find("#replay:not(:empty)");
        replay.click();
        assertEquals(replay.getText(), window.executeScript("return getSelection().toString().trim()"));
        assertEquals(2, window.findElements(By.cssSelector(".uplot canvas")).size());

        String selected = find("#current").getDomProperty("textContent");
        find("#step-back").click();
        assertNotEquals(selected, find("#current").getDomProperty("textContent"));
    }

    private WebElement find(String selector) {
        return window.findElement(By.cssSelector(selector));
    }

    private void press(String button) {
        window.findElement(By.xpath("//button[.='" + button + "']")).click();
    }

    private void assertShows(String selector, String text) {
        String shown = find(selector).getText();
        assertTrue(shown.contains(text), selector + " lacks \"" + text + "\": " + shown);
    }
}
