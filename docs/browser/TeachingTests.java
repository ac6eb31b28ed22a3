package browser;

import static browser.Visitor.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Margin;
import java.util.List;
import java.util.regex.Pattern;

/** Tries what a teacher takes into the room: the slides and the cheat sheet. */
record TeachingTests(Visitor visitor, Exhibition exhibition) {
    private static final int PROJECTOR_WIDTH = 1280;
    private static final int PROJECTOR_HEIGHT = 720;
    private static final Pattern PDF_PAGE = Pattern.compile("/Type /Page\\b");
    private static final String OVERFLOW = """
        async html => {
          for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame);
          return html.scrollHeight - html.clientHeight;
        }\
        """;

    void run() {
        try (BrowserContext context = visitor.context(PROJECTOR_WIDTH)) {
            Page page = context.newPage();
            page.setViewportSize(PROJECTOR_WIDTH, PROJECTOR_HEIGHT);
            visitor.test("the arrows move through the three-hour plan", page, _ -> present(page, 0));
            visitor.test("the arrows move through the Raft plan", page, _ -> present(page, 1));
            visitor.test("the cheat sheet prints on one page", page, this::print);
        }
    }

    private void present(Page page, int plan) throws Visitor.Wrong {
        page.navigate(exhibition.address("teaching.html"));
        int slides = page.locator(".plan").nth(plan).locator("td + td:has(p)").count();
        require(slides > 0, "has no plan");
        page.locator("button:text-is('Show as slides')").nth(plan).click();
        Locator deck = page.locator(".slides[open]");
        for (int slide = 1; slide <= slides; slide++) {
            deck.getByText("slide " + slide + " of " + slides).waitFor();
            if (deck.locator("iframe").count() > 0) {
                // This also moves the focus into the frame, from where the next key must still work.
                deck.frameLocator("iframe")
                        .locator(".in-slide :is(input[type=radio], .puzzle-row button)")
                        .last()
                        .click();
                Object overflow = deck.frameLocator("iframe").locator("html").evaluate(OVERFLOW);
                require(overflow.equals(0), "the player of slide " + slide + " is " + overflow + " px too high");
            } else {
                require(deck.locator(".slide p").count() > 0, "slide " + slide + " is empty");
            }
            page.keyboard().down("ArrowRight");
        }
        visitor.requireAccessible(page);
        page.keyboard().press("Escape");
        require(deck.count() == 0, "stays open");
    }

    private void print(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("cheat-sheet.html"));
        var margin = new Margin().setTop("1cm").setRight("1cm").setBottom("1cm").setLeft("1cm");
        for (String paper : List.of("A4", "Letter")) {
            byte[] pdf = page.pdf(new Page.PdfOptions().setFormat(paper).setMargin(margin));
            long pages = PDF_PAGE.matcher(new String(pdf, ISO_8859_1)).results().count();
            require(pages == 1, "takes " + pages + " pages of " + paper);
        }
    }
}
