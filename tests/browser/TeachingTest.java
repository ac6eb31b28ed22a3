package browser;

import static browser.Visitor.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Margin;
import com.microsoft.playwright.options.Media;
import java.util.List;
import java.util.regex.Pattern;

/** Tries what a teacher takes into the room: the slides and the cheat sheet. */
record TeachingTest(Visitor visitor, Exhibition exhibition) {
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
    private static final List<String> PLANS = List.of("three-hours", "afternoon", "raft");

    void run(boolean isFullRun) {
        try (BrowserContext context = visitor.context(PROJECTOR_WIDTH)) {
            Page page = context.newPage();
            page.setViewportSize(PROJECTOR_WIDTH, PROJECTOR_HEIGHT);
            for (String plan : isFullRun ? PLANS : PLANS.subList(0, 1)) {
                visitor.test(
                        "a clicker moves through the slides of " + plan, page, _ -> present(page, plan, isFullRun));
            }
            if (isFullRun) {
                visitor.test("the slides follow the speaker's window, and print", page, this::speak);
                visitor.test("a crowded puzzle stays readable on a slide", page, this::crowd);
            }
            visitor.test("the cheat sheet prints on one page", page, this::print);
        }
    }

    /** Returns the number of slides. */
    private int open(Page page, String plan) {
        page.navigate(exhibition.address("teaching.html"));
        page.locator(".sect1:has(#" + plan + ") a:text-is('Show as slides')").click();
        page.getByText("slide 1 of").waitFor();
        page.waitForLoadState();
        return page.locator(".slide").count();
    }

    private void present(Page page, String plan, boolean isFullRun) throws Visitor.Wrong {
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
                if (isFullRun) {
                    playToTheEnd(player, name);
                }
            } else {
                require(!shown.innerText().isBlank(), name + " is empty");
                require(shown.evaluate(OUTSIDE).equals(0), name + " is cut off");
                if (isFullRun && shown.locator("pre").count() > 0) {
                    requireReadable(shown.locator("pre"), name);
                }
            }
            page.keyboard().down("PageDown");
        }
        visitor.requireAccessible(page);
    }

    /** Shows each step of a scenario, or wins a puzzle. */
    private static void playToTheEnd(Locator player, String name) throws Visitor.Wrong {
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
            require(verdict.isVisible(), "the puzzle of " + name + " cannot be won");
        }
    }

    /** Lets n1 win an election in the puzzle of 8b, which leaves four long messages in flight. */
    private void crowd(Page page) throws Visitor.Wrong {
        page.setViewportSize(PROJECTOR_WIDTH, SLIDE_HEIGHT);
        page.navigate(exhibition.address("8b.html") + "?only=puzzle");
        Locator player = page.locator("html");
        player.getByLabel("n1: Time out").click();
        player.getByLabel("n1 → n0 request_vote").click();
        require(player.locator("button:text-is('Deliver')").count() == 4, "the puzzle is not crowded");
        requireFitsAndIsReadable(player, "the puzzle");
    }

    private static void requireFitsAndIsReadable(Locator player, String name) throws Visitor.Wrong {
        Object overflow = player.evaluate(OVERFLOW);
        require(overflow.equals(0), "the player of " + name + " is " + overflow + " px too high");
        requireReadable(player.locator("body"), name);
    }

    private static void requireReadable(Locator text, String name) throws Visitor.Wrong {
        double pixels = ((Number) text.evaluate(TEXT_SIZE)).doubleValue();
        require(pixels >= MIN_TEXT_PIXELS, "the text of %s has only %.1f px".formatted(name, pixels));
    }

    private void speak(Page page) throws Visitor.Wrong {
        int slides = open(page, PLANS.getFirst());
        try (Page speaker = page.waitForPopup(() -> page.keyboard().press("N"))) {
            speaker.getByText("slide 1 of").waitFor();
            page.reload();
            speaker.keyboard().press("ArrowRight");
            page.getByText("slide 2 of").waitFor();
            page.keyboard().press("ArrowRight");
            speaker.getByText("slide 3 of").waitFor();
            require(speaker.locator(".notes").first().isVisible(), "the speaker has no notes");
            require(!page.locator(".notes").first().isVisible(), "the class sees the notes");
            for (Page window : List.of(page, speaker)) {
                long pages = pagesIn(window.pdf(new Page.PdfOptions().setPreferCSSPageSize(true)));
                require(pages == slides, slides + " slides print on " + pages + " pages");
            }
            speaker.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            Locator puzzle = speaker.frameLocator("iframe[src$=puzzle]").locator(".puzzle-player");
            require(puzzle.isVisible(), "a puzzle prints as an empty page");
        }
    }

    private static long pagesIn(byte[] pdf) {
        return PDF_PAGE.matcher(new String(pdf, ISO_8859_1)).results().count();
    }

    private void print(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("cheat-sheet.html"));
        var margin = new Margin().setTop("1cm").setRight("1cm").setBottom("1cm").setLeft("1cm");
        for (String paper : List.of("A4", "Letter")) {
            byte[] pdf = page.pdf(new Page.PdfOptions().setFormat(paper).setMargin(margin));
            long pages = pagesIn(pdf);
            require(pages == 1, "takes " + pages + " pages of " + paper);
        }
    }
}
