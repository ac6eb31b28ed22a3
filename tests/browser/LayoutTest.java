package browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;

/** Loads each page once, and inspects it at three widths in both colour schemes. */
@Tag(Visitor.TAG)
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@MethodSource("pages")
@Execution(ExecutionMode.CONCURRENT)
class LayoutTest {
    /** A system property: only the pages whose names contain its value are tested. */
    static final String PAGE = "browser.page";

    /** A system property: the folder for a screenshot of each view. */
    static final String PICTURES = "browser.pictures";

    /** Returns the tables, pictures and traces that the reader would have to scroll sideways. */
    static final String HIDDEN = """
        () => {
          for (const details of document.querySelectorAll("details")) details.open = true;
          return [...document.querySelectorAll(".scroll, .imageblock .content, pre:has(.story)")]
            .filter(each => each.scrollWidth > each.clientWidth)
            .map(each => each.textContent.trim().slice(0, 60).replace(/\\s+/g, " "))
            .join("; ");
        }\
        """;

    private static final String SMALL_TEXT = """
        least => [...document.querySelectorAll("body *")]
          .filter(each => [...each.childNodes].some(child => child.nodeType === 3 && child.data.trim()))
          .filter(each => each.checkVisibility()
            && parseFloat(getComputedStyle(each).fontSize) * (each.closest(".plot")?.getScreenCTM().a ?? 1) < least
            && !["STYLE", "SCRIPT", "TITLE", "DESC"].includes(each.tagName.toUpperCase()))
          .map(each => each.tagName + " " + each.textContent.slice(0, 30))
          .slice(0, 3).join("; ")\
        """;

    /** The reports of stages 3c and 6c stand for the rest. {@link TeachingTest} tests the slides. */
    private static final String LEFT_OUT = "(report-(?![36]c-)|slides-|code-).*";

    private static final List<Integer> WIDTHS = List.of(1600, 1000, 400);
    private static final int MIN_TEXT_PIXELS = 11;
    private static final int MAX_READY_MILLIS = 1000;

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTHS.getFirst());

    private final String name;
    private final Optional<Path> pictures =
            Optional.ofNullable(System.getProperty(PICTURES)).map(Path::of);

    LayoutTest(String name) {
        this.name = name;
    }

    /** The largest page of source code stands for the others. */
    static List<String> pages() throws IOException {
        List<Path> files;
        try (Stream<Path> listing = Files.list(Visitor.book())) {
            files = listing.filter(file -> file.toString().endsWith(".html")).toList();
        }
        Optional<Path> largestSource = files.stream()
                .filter(file -> file.getFileName().toString().startsWith("code-"))
                .max(Comparator.comparingLong(file -> file.toFile().length()));
        List<String> pages = files.stream()
                .filter(file -> !file.getFileName().toString().matches(LEFT_OUT) || file.equals(largestSource.get()))
                .map(file -> file.getFileName().toString())
                .sorted()
                .toList();
        return Matrix.named(pages, "index.html", "3c.html").stream()
                .filter(page -> page.contains(System.getProperty(PAGE, "")))
                .toList();
    }

    @TestFactory
    @Execution(ExecutionMode.SAME_THREAD)
    List<DynamicTest> aPageFitsAndIsAccessible(Page page) {
        // Keeps the landing page still while it is inspected.
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        var views = new ArrayList<DynamicTest>();
        for (int width : WIDTHS) {
            for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
                views.add(dynamicTest(name + " at " + width + " px, " + scheme, () -> inspect(page, width, scheme)));
            }
        }
        return views;
    }

    private void inspect(Page page, int width, ColorScheme scheme) {
        page.setViewportSize(width, Visitor.HEIGHT);
        // A picture shows the page before HIDDEN has opened its details.
        if (page.url().equals("about:blank") || pictures.isPresent()) {
            double millis = load(page);
            assertTrue(
                    millis <= MAX_READY_MILLIS, "is ready after " + Math.round(millis) + " ms of the browser's work");
        }
        Visitor.switchTo(scheme, page);
        int excess =
                (Integer) page.evaluate("document.documentElement.scrollWidth - document.documentElement.clientWidth");
        assertTrue(excess <= 0, "is wider than the window by " + excess + " px");
        if (pictures.isPresent()) {
            String file =
                    name.replace(".html", "-" + width + "-" + scheme.name().toLowerCase(Locale.ROOT) + ".png");
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(pictures.get().resolve(file))
                    .setFullPage(true));
        }
        assertEquals("", page.evaluate(HIDDEN), "hides a part of these");
        assertEquals("", page.evaluate(SMALL_TEXT, MIN_TEXT_PIXELS), "has text below " + MIN_TEXT_PIXELS + " px");
        visitor.requireAccessible(page, scheme == ColorScheme.DARK);
    }

    /** Returns the browser's processor time in milliseconds, which other work on the machine does not lengthen. */
    private double load(Page page) {
        page.navigate("about:blank");
        CDPSession browser = page.context().newCDPSession(page);
        var clock = new JsonObject();
        clock.addProperty("timeDomain", "threadTicks");
        browser.send("Performance.enable", clock);
        page.navigate(visitor.address(name));
        JsonObject duration = browser.send("Performance.getMetrics").getAsJsonArray("metrics").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(metric -> metric.get("name").getAsString().equals("TaskDuration"))
                .findFirst()
                .orElseThrow();
        browser.detach();
        return 1000 * duration.get("value").getAsDouble();
    }
}
