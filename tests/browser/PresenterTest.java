package browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.function.Consumer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import testing.FullRun;

/**
 * Tests the slides' keys, and that the projector's window and the speaker's notes stay together. Loading a deck twice
 * takes seconds, so only the full run has these tests.
 */
@FullRun
@Tag(Visitor.TAG)
@Order(2)
class PresenterTest {
    private static final int WIDTH = 1280;
    private static final String DECK = "slides-three-hours.html";

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    @Test
    void theWindowsStayTogetherInAFolder(Page projector) {
        wander(projector, openNotes(projector, visitor.address(DECK)));
    }

    @Test
    void theWindowsStayTogetherOnAServer(Page projector) {
        try (StaticHost host = StaticHost.of(Visitor.book())) {
            visitor.excuseRequestsTo(host.address(""));
            wander(projector, openNotes(projector, host.address(DECK)));
        }
    }

    private static Page openNotes(Page projector, String deck) {
        projector.navigate(deck);
        Page notes = projector.waitForPopup(() -> projector.keyboard().press("n"));
        awaitSlide(1, notes);
        return notes;
    }

    private void wander(Page projector, Page notes) {
        String deck = projector.url().replaceFirst("#.*", "");
        projector.reload();
        projector.keyboard().press("ArrowRight");
        awaitSlide(2, projector, notes);

        projector.navigate(deck + "#7");
        awaitSlide(7, projector, notes);

        projector.locator("footer a").click();
        projector.waitForURL("**/teaching.html*");
        notes.keyboard().press("ArrowRight");
        StaticHost.goBack(projector);
        awaitSlide(8, projector, notes);

        notes.reload();
        try (Page otherTab = projector.context().newPage()) {
            otherTab.navigate(deck + "#3");
            awaitSlide(3, otherTab);
        }
        notes.keyboard().press("ArrowRight");
        awaitSlide(9, projector, notes);
    }

    @Test
    void theUsualKeysMoveTheSlides(Page projector) {
        Page notes = openNotes(projector, visitor.address(DECK));
        Consumer<String> press = notes.keyboard()::press;
        press.accept("End");
        awaitSlide(notes.locator(".slide").count(), projector);
        press.accept("Home");
        awaitSlide(1, projector);
        press.accept("Space");
        press.accept("ArrowDown");
        press.accept("ArrowDown");
        awaitSlide(4, projector);
        press.accept("ArrowUp");
        press.accept("Shift+Space");
        awaitSlide(2, projector);

        notes.getByText("Previous").click();
        press.accept("Space");
        awaitSlide(2, projector);
        press.accept("Tab");
        press.accept("Shift+Tab");
        press.accept("Space"); // Now the keyboard has reached the button, and so presses it.
        awaitSlide(1, projector);
    }

    @Test
    void oneKeyEntersAndLeavesTheFullScreen(Page projector) {
        projector.navigate(visitor.address(DECK));
        projector.keyboard().press("f");
        projector.waitForFunction("document.fullscreenElement !== null");
        projector.keyboard().press("f");
        projector.waitForFunction("document.fullscreenElement === null");
    }

    @Test
    void thePlayersMoveInBothWindows(Page projector) {
        Page notes = openNotes(projector, visitor.address(DECK));
        String scenario = "iframe[src^='3c.html']:not([src$=puzzle])";
        FrameLocator spoken = show(notes, scenario);
        FrameLocator projected = projector.frameLocator(scenario);
        // Playwright's mouse misses its target in a scaled frame, so these use the keyboard.
        spoken.locator(".scenario-switch input").last().press("Space");
        spoken.getByText("Play step 1").press("Enter");
        projected
                .locator(".step-over .current:has-text('n0 sends it to both peers')")
                .waitFor();
        assertTrue(projected.locator(".scenario-switch input").last().isChecked(), "marks the other design");

        String puzzle = "iframe[src^='3c.html'][src$=puzzle]";
        show(notes, puzzle).locator(".puzzle-row button").first().press("Enter");
        projector.frameLocator(puzzle).getByText("Move 1:").waitFor();
        projector.frameLocator(puzzle).locator(".puzzle-row button").first().press("Enter");
        notes.frameLocator(puzzle).getByText("Move 2:").waitFor();

        projector.reload();
        projector.frameLocator(puzzle).getByText("Move 2:").waitFor();
        projected
                .locator(".step-over .current:has-text('n0 sends it to both peers')")
                .waitFor();
    }

    @Test
    void anAnswerUnfoldsAndFoldsInBothWindows(Page projector) {
        Page notes = openNotes(projector, visitor.address(DECK));
        String puzzle = "iframe[src^='3c.html'][src$=puzzle]";
        FrameLocator spoken = show(notes, puzzle);
        FrameLocator projected = projector.frameLocator(puzzle);
        for (int move = 0; move < 3; move++) {
            spoken.locator("button:text-is('Show me')").press("Enter");
        }

        spoken.locator(".puzzle-verdict summary").press("Enter");
        projected.locator(".puzzle-verdict details[open]").waitFor();
        projected.locator(".puzzle-verdict summary").press("Enter");
        spoken.locator(".puzzle-verdict details:not([open])").waitFor();
    }

    private static FrameLocator show(Page window, String frame) {
        Locator slide = window.locator("section:has(" + frame + ")");
        slide.evaluate("slide => location.hash = [...slide.parentElement.children].indexOf(slide) + 1");
        return window.frameLocator(frame);
    }

    private static void awaitSlide(int number, Page... windows) {
        for (Page window : windows) {
            window.waitForFunction(
                    "words => document.querySelector('footer span')?.textContent.includes(words)",
                    "slide " + number + " of");
        }
    }
}
