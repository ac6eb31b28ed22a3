package browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.File;
import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;

/** Tests the scenarios in the chapters. */
@Tag(Visitor.TAG)
@Order(2)
class ScenarioTest {
    private static final List<String> CHAPTERS = List.of(
            "3b",
            "3c",
            "3d",
            "3e",
            "4",
            "5c-writer",
            "5c-owners",
            "5c-watermark",
            "6b",
            "6c",
            "8a",
            "8b",
            "8c",
            "8d",
            "8e",
            "9a",
            "9b",
            "9c");
    private static final int PHONE_WIDTH = 400;
    private static final int MAX_BYTES = 500_000;
    private static final String WATERMARK_PAGE = "5c-watermark.html";
    private static final Pattern WATERMARK_ROW =
            Pattern.compile("(?s)watermark (\\d+)\\s*clock\\s*(\\d+).*promisedTime\\s*(\\d+)");

    @RegisterExtension
    final Visitor visitor = new Visitor(PHONE_WIDTH);

    static List<String> chapters() {
        return Matrix.named(CHAPTERS, "3c", "9c");
    }

    @ParameterizedTest
    @MethodSource("chapters")
    void aScenarioShowsEveryStep(String chapter, Page page) {
        page.navigate(visitor.address(chapter + ".html"));
        List<Locator> recordings = page.locator("script.recording").all();
        assertTrue(!recordings.isEmpty(), "has no scenario");
        for (Locator recording : recordings) {
            long bytes =
                    recording.textContent().getBytes(UTF_8).length + sizeOf("scenario.js") + sizeOf("scenario.css");
            assertTrue(bytes <= MAX_BYTES, "adds " + bytes + " bytes to the chapter");
            walk(recording.locator("+ .scenario-player"));
        }
        Object fits = page.evaluate("document.documentElement.scrollWidth <= document.documentElement.clientWidth");
        assertTrue(Boolean.TRUE.equals(fits), "is wider than the window");
        visitor.requireAccessible(page);
    }

    private static void walk(Locator player) {
        Locator caption = player.locator(".scenario-captions p:visible");
        var endings = new HashSet<String>();
        for (Locator option : player.locator(".scenario-switch input").all()) {
            option.check();
            var captions = new HashSet<String>();
            List<Locator> steps = player.getByLabel("Result of step").all();
            for (Locator step : steps) {
                step.click();
                captions.add(caption.textContent());
            }
            assertTrue(captions.size() == steps.size(), "has " + steps.size() + " steps, but shows only " + captions);
            endings.add(caption.textContent());
        }
        assertTrue(endings.size() == 2, "should have two endings, but has " + endings);
    }

    @Test
    void aScenariosSwitchKeepsTheStepByKeyboard(Page page) {
        page.navigate(visitor.address("3c.html"));
        player(page).getByLabel("Result of step 4").press("Enter");
        requireShown(page, "n2 returns only 7", List.of("7"));
        player(page).locator(".scenario-switch :checked").press("ArrowRight");
        requireShown(page, "n2 returns 7 and 9", List.of("7", "9"));
        player(page).getByLabel("Position in the run").press("Home");
        requireShown(page, "A client broadcasts 7", List.of());
        assertTrue(!caption(page).contains("All three nodes get it"), "states the outcome before it has happened");
    }

    @Test
    void theScenarioOf3dDrawsAGridAndAStar(Page page) {
        page.navigate(visitor.address("3d.html"));
        assertTrue(distances(player(page), 1, 5, 4, 20, 24).equals(List.of(1.0, 1.0, 4.0, 4.0, 5.7)), "shows no grid");
        player(page).getByLabel("Result of step 1").click();
        assertTrue(
                player(page).locator(".server .tinted").count() == 19, "does not colour the nodes that have the value");
        player(page).getByLabel("Result of step 2").click();
        assertTrue(page.textContent(".scenario-counter").endsWith(" 112"), "does not count the messages");
        page.locator(".scenario-switch input").last().check();
        assertTrue(distances(player(page), 1, 5, 4, 20, 24).equals(List.of(1.0, 1.0, 1.0, 1.0, 1.0)), "shows no star");
    }

    /** Returns how far some nodes are from n0 in the picture, to a tenth of the first one's distance. */
    static List<Double> distances(Locator widget, int... nodes) {
        BoundingBox origin = widget.locator(".server[data-node=n0] circle").boundingBox();
        double[] pixels = Arrays.stream(nodes)
                .mapToObj(node -> widget.locator(".server[data-node=n" + node + "] circle"))
                .map(Locator::boundingBox)
                .mapToDouble(box -> Math.hypot(box.x - origin.x, box.y - origin.y))
                .toArray();
        return Arrays.stream(pixels)
                .mapToObj(each -> Math.round(10 * each / pixels[0]) / 10.0)
                .toList();
    }

    @Test
    void aScenarioShowsTheTermsAndValuesThatItIsAbout(Page page) {
        page.navigate(visitor.address("8b.html"));
        player(page).getByLabel("Result of step 3").last().click();
        Locator figure8 = player(page).locator(".cluster-map").last();
        List<String> terms = figure8.locator(".server:has-text('leader') .term").allTextContents();
        assertTrue(terms.equals(List.of("term 4", "term 3")), "the two leaders of figure 8 show " + terms);

        page.navigate(visitor.address("9b.html"));
        player(page).getByLabel("Result of step 5").click();
        assertTrue(
                player(page).locator(".node-rows").first().textContent().contains("\"aa\""),
                "9b does not show the value of key 0");
    }

    @Test
    void theScenarioOf5cShowsTheSlotsMessagesAndTheWriter(Page page) {
        page.navigate(visitor.address("5c-writer.html"));
        Locator writer = player(page).locator(".server:has-text('writer') .server-name");
        Locator store = player(page).locator(".slot-table tr:has-text('lin-kv') .entry");
        Locator cacheOfN1 = player(page).locator(".slot-table tr:has-text('n1') .entry");

        player(page).getByLabel("Result of step 2").click();
        assertTrue(writer.allTextContents().equals(List.of("n0")), "marks " + writer.allTextContents());

        player(page).getByLabel("Result of step 5").click();
        assertTrue(writer.allTextContents().equals(List.of("n1")), "marks " + writer.allTextContents());
        List<String> stored = store.allTextContents();
        assertTrue(stored.equals(List.of("10", "20", "30", "30")), "the store shows " + stored);
        List<String> cached = cacheOfN1.allTextContents();
        assertTrue(cached.equals(List.of("10", "20", "30")), "n1 shows " + cached);
    }

    @Test
    void aScenariosWatermarkFollowsItsClockAtEveryEvent(Page page) {
        page.navigate(visitor.address(WATERMARK_PAGE));
        page.locator(".scenario-switch input").last().check();
        var watermarks = new TreeSet<Integer>();
        Locator position = player(page).getByLabel("Position in the run");
        while (!position.inputValue().equals(position.getAttribute("max"))) {
            player(page).getByLabel("Next event").dispatchEvent("click");
            for (String row : player(page).locator(".node-row").allInnerTexts()) {
                Matcher shown = WATERMARK_ROW.matcher(row);
                assertTrue(shown.find(), "shows " + row);
                int watermark = Integer.parseInt(shown.group(1));
                int stableTime = Math.min(Integer.parseInt(shown.group(2)), Integer.parseInt(shown.group(3)));
                assertTrue(watermark == 2 * (stableTime + 1), "shows " + row);
                watermarks.add(watermark);
            }
        }
        assertTrue(watermarks.size() > 1, "the watermark stays at " + watermarks);
    }

    @Test
    void aScenariosStepEndsInTheStateOfItsCaption(Page page) {
        page.navigate(visitor.address("8e.html"));
        Locator player = player(page).first();
        player.getByLabel("Result of step 2").click();
        assertTrue(player.locator(".current").innerText().contains("The three switch"), "has another caption");
        int lists =
                player.locator(".node-row:has([data-field]:has-text('n1b'))").count();
        assertTrue(lists == 3, lists + " nodes have the list of five");
    }

    @Test
    void theScenarioOf4AsksWhatThisReadWillReturn(Page page) {
        page.navigate(visitor.address("4.html"));
        page.locator(".scenario-switch input").last().check();
        player(page).getByLabel("Result of step 3").click();
        player(page).getByText("Play step 4").click();
        assertTrue(caption(page).contains("Will this read include both adds?"), "asks: " + caption(page));
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_PREFERENCE", "REDUCE"})
    void aScenarioPlaysOneStepAndStops(ReducedMotion motion, Page page) {
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(motion));
        page.navigate(visitor.address("3c.html"));
        player(page).locator(".player select").selectOption("16");
        player(page).getByText("Play step 1").click();
        player(page).locator(".player .toggle:text-is('Play')").waitFor();
        requireShown(page, "A client broadcasts 7", List.of("7"));
        player(page).getByText("Play step 2").click();
        player(page).locator(".player .toggle:text-is('Play')").waitFor();
        requireShown(page, "A partition cuts n2 off", List.of("7"));
        assertTrue(player(page).locator(".severed").count() > 0, "shows no partition at the end of step 2");
    }

    @Test
    void aScenarioAsksBeforeItsDecisiveStepAndPrintsThatStep(Page page) {
        page.navigate(visitor.address(WATERMARK_PAGE));
        Locator player = player(page);
        player.locator("select").selectOption("64");
        for (int design = 0; design < 2; design++) {
            player.locator(".scenario-switch input").nth(design).check();
            player.getByLabel("Result of step 2").click();
            player.getByText("Play step 3").click();
            player.locator("button:text-is('No'):visible").click();
            player.getByText(design == 0 ? "Not as you predicted" : "You were right")
                    .waitFor();
        }
        player.getByLabel("Result of step 4").click();
        page.evaluate("dispatchEvent(new Event('beforeprint'))");
        assertTrue(caption(page).contains("n0 returns nothing"), "prints " + caption(page));
        assertTrue(player.locator(".entry.beyond-watermark").count() > 0, "draws no watermark");
        assertTrue(page.locator("li > details:not([open])").count() == 0, "prints no answers");
    }

    @Test
    void theLowerPlayButtonStopsAtAQuestion(Page page) {
        page.navigate(visitor.address(WATERMARK_PAGE));
        Locator player = player(page);
        player.locator("select").selectOption("64");
        player.locator(".player .toggle").click();
        player.locator("button:text-is('No'):visible").waitFor();
        assertTrue(player.getByText("Play step 3").isVisible(), "has passed the step with the question");
    }

    @Test
    void theMainButtonNamesTheLastStepOnOneLineWhileThatPlays(Page page) {
        page.navigate(visitor.address("5c-writer.html"));
        Locator next = player(page).locator(".scenario-next");
        player(page).getByLabel("Result of step 5").click();
        next.click();
        Object label = player(page)
                .locator("button:text-is('No'):visible")
                .evaluate("no => (no.click(), document.querySelector('.scenario-next').textContent)");
        assertTrue(label.equals("Play step 6"), "reads " + label);
        double height = player(page).getByLabel("Result of step 6").boundingBox().height;
        assertTrue(next.boundingBox().height <= height && height < 50, "wraps its label");
    }

    @Test
    void aScenariosSectionHasAPictureWithoutJavaScript() {
        Page page = visitor.pageWithoutScripts();
        for (String chapter : CHAPTERS) {
            page.navigate(visitor.address(chapter + ".html"));
            assertTrue(
                    page.locator(".sect1:has(.scenario) .imageblock svg")
                            .first()
                            .isVisible(),
                    chapter + " has none");
        }
    }

    private static void requireShown(Page page, String words, List<String> valuesOfN2) {
        assertTrue(caption(page).contains(words), "has the caption: " + caption(page));
        List<String> shown =
                player(page).locator(".node-row[data-node=n2] .cell").allTextContents();
        assertTrue(shown.equals(valuesOfN2), "shows " + shown + " at n2 instead of " + valuesOfN2);
    }

    /** A puzzle has the same picture and controls as a scenario, and loads at any moment. */
    private static Locator player(Page page) {
        return page.locator(".scenario-player");
    }

    private static String caption(Page page) {
        return page.locator(".scenario-captions p:visible").innerText();
    }

    private long sizeOf(String file) {
        return new File(URI.create(visitor.address(file))).length();
    }
}
