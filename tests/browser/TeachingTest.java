package browser;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Margin;
import com.microsoft.playwright.options.Media;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import testing.Matrix;

/** Tries what a teacher takes into the room: the slides and the cheat sheet. */
@Tag(Visitor.TAG)
@Order(2)
class TeachingTest {
    private static final int PROJECTOR_WIDTH = 1280;
    private static final int PROJECTOR_HEIGHT = 720;
    private static final int SLIDE_HEIGHT = 676;
    private static final int MIN_TEXT_PIXELS = 16;
    private static final int MAX_MOVES = 20;
    private static final Pattern PDF_PAGE = Pattern.compile("/Type /Page\\b");
    private static final String OVERFLOW = """
        async html => {
          for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame);
          return html.scrollHeight - html.clientHeight;
        }\
        """;

    /** The median size of the visible text in pixels, after all scaling. A line is about 1.17 times as high. */
    private static final String TEXT_SIZE = """
        root => {
          const walker = root.ownerDocument.createTreeWalker(root, NodeFilter.SHOW_TEXT);
          const range = new Range();
          const heights = [];
          while (walker.nextNode()) {
            range.selectNodeContents(walker.currentNode);
            const box = range.getClientRects()[0];
            if (walker.currentNode.data.trim() && box?.width) heights.push(box.height);
          }
          return heights.sort((a, b) => a - b)[heights.length >> 1] / 1.17;
        }\
        """;

    private static final String OUTSIDE = """
        slide => {
          const room = slide.getBoundingClientRect();
          return [...slide.querySelectorAll('h2, p, svg, img, pre, td')].filter(part => {
            const box = part.getBoundingClientRect();
            return box.top < room.top || box.left < room.left || box.right > innerWidth || box.bottom > room.bottom;
          }).length;
        }\
        """;
    private static final List<String> PLANS = List.of("three-hours", "afternoon", "log", "raft");

    @RegisterExtension
    final Visitor visitor = new Visitor(PROJECTOR_WIDTH);

    @BeforeEach
    void useAProjector(Page page) {
        page.setViewportSize(PROJECTOR_WIDTH, PROJECTOR_HEIGHT);
    }

    static List<String> plans() {
        return Matrix.named(PLANS, PLANS.getFirst());
    }

    /** Returns the number of slides. */
    private int open(Page page, String plan) {
        page.navigate(visitor.address("teaching.html"));
        page.locator(".sect1:has(#" + plan + ") a:text-is('Show as slides')").click();
        page.getByText("slide 1 of").waitFor();
        page.waitForLoadState();
        return page.locator(".slide").count();
    }

    @ParameterizedTest
    @MethodSource("plans")
    void aClickerMovesThroughTheSlides(String plan, Page page) {
        int slides = open(page, plan);
        Locator shown = page.locator("section:not([inert]) .slide");
        for (int slide = 1; slide <= slides; slide++) {
            String name = "slide " + slide;
            page.getByText(name + " of " + slides).waitFor();
            if (shown.locator("iframe").count() > 0) {
                Locator player = shown.frameLocator("iframe").locator("html");
                // This also moves the focus into the frame, from where the next key must still work.
                player.locator("body > article :is(input[type=radio], .puzzle-row button)")
                        .last()
                        .click();
                requireFitsAndIsReadable(player, name);
                if (Matrix.isFullRun()) {
                    playToTheEnd(player, name);
                }
            } else {
                assertTrue(!shown.innerText().isBlank(), name + " is empty");
                assertTrue(shown.evaluate(OUTSIDE).equals(0), name + " is cut off");
                if (Matrix.isFullRun() && shown.locator("pre").count() > 0) {
                    requireReadable(shown.locator("pre"), name);
                }
            }
            page.keyboard().down("PageDown");
        }
        visitor.requireAccessible(page);
    }

    /** Shows each step of a scenario, or wins a puzzle. */
    private static void playToTheEnd(Locator player, String name) {
        for (Locator step : player.locator(".scenario-steps [aria-current]").all()) {
            step.click();
            requireFitsAndIsReadable(player, name);
        }
        if (player.locator(".puzzle-player").count() > 0) {
            Locator verdict = player.locator(".puzzle-verdict");
            for (int move = 0; move < MAX_MOVES && verdict.count() == 0; move++) {
                player.locator("button:text-is('Show me')").click();
                requireFitsAndIsReadable(player, name);
            }
            assertTrue(verdict.isVisible(), "the puzzle of " + name + " cannot be won");
        }
    }

    /** Lets n1 win an election in the puzzle of 8b, which leaves four long messages in flight. */
    @Test
    @FullRun
    void aCrowdedPuzzleStaysReadableOnASlide(Page page) {
        page.setViewportSize(PROJECTOR_WIDTH, SLIDE_HEIGHT);
        page.navigate(visitor.address("8b.html") + "?only=puzzle");
        Locator player = page.locator("html");
        player.getByLabel("n1: Time out").click();
        player.getByLabel("n1 → n0 request_vote").click();
        assertTrue(player.locator("button:text-is('Deliver')").count() == 4, "the puzzle is not crowded");
        requireFitsAndIsReadable(player, "the puzzle");
    }

    private static void requireFitsAndIsReadable(Locator player, String name) {
        Object overflow = player.evaluate(OVERFLOW);
        assertTrue(overflow.equals(0), "the player of " + name + " is " + overflow + " px too high");
        requireReadable(player.locator("body"), name);
    }

    private static void requireReadable(Locator text, String name) {
        double pixels = ((Number) text.evaluate(TEXT_SIZE)).doubleValue();
        assertTrue(pixels >= MIN_TEXT_PIXELS, "the text of %s has only %.1f px".formatted(name, pixels));
    }

    @Test
    void aPuzzlesNotesListTheMovesThatWinIt(Page page) {
        page.navigate(visitor.address("slides-log.html"));
        String notes = page.locator("section:has(iframe[src$=cache-puzzle]) .notes p")
                .first()
                .textContent();

        page.navigate(visitor.address("5c.html") + "#play2-TrustAStaleCache-0");
        for (String move : notes.replace("To win: ", "").split("; ")) {
            String label = move.replaceFirst("(.+?) \\((.+)\\)", "$2: $1");
            page.getByLabel(label).first().click();
        }
        assertTrue(page.getByText("You win").isVisible(), "these moves do not win: " + notes);
    }

    @Test
    @FullRun
    void theSlidesFollowTheSpeakersWindowAndPrint(Page page) {
        int slides = open(page, PLANS.getFirst());
        try (Page speaker = page.waitForPopup(() -> page.keyboard().press("N"))) {
            speaker.getByText("slide 1 of").waitFor();
            page.reload();
            speaker.keyboard().press("ArrowRight");
            page.getByText("slide 2 of").waitFor();
            page.keyboard().press("ArrowRight");
            speaker.getByText("slide 3 of").waitFor();
            assertTrue(speaker.locator(".notes").first().isVisible(), "the speaker has no notes");
            assertTrue(!page.locator(".notes").first().isVisible(), "the class sees the notes");
            for (Page window : List.of(page, speaker)) {
                long pages = pagesIn(window.pdf(new Page.PdfOptions().setPreferCSSPageSize(true)));
                assertTrue(pages == slides, slides + " slides print on " + pages + " pages");
            }
            speaker.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            Locator puzzle = speaker.frameLocator("iframe[src$=puzzle]").locator(".puzzle-player");
            assertTrue(puzzle.isVisible(), "a puzzle prints as an empty page");
        }
    }

    private static long pagesIn(byte[] pdf) {
        return PDF_PAGE.matcher(new String(pdf, ISO_8859_1)).results().count();
    }

    @Test
    void theCheatSheetPrintsOnOnePage(Page page) {
        page.navigate(visitor.address("cheat-sheet.html"));
        var margin = new Margin().setTop("1cm").setRight("1cm").setBottom("1cm").setLeft("1cm");
        for (String paper : List.of("A4", "Letter")) {
            byte[] pdf = page.pdf(new Page.PdfOptions().setFormat(paper).setMargin(margin));
            long pages = pagesIn(pdf);
            assertTrue(pages == 1, "takes " + pages + " pages of " + paper);
        }
    }
}
