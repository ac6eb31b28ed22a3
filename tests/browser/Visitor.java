package browser;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One reader with a browser of their own, who looks at pages and clicks on what can be clicked. */
final class Visitor {
    private static final int HEIGHT = 900;
    private static final List<Integer> WIDTHS = List.of(1600, 1000, 400);
    private static final List<ColorScheme> SCHEMES = List.of(ColorScheme.LIGHT, ColorScheme.DARK);
    private static final int SMALLEST_TEXT_PX = 11;
    private static final int MOST_READY_MILLIS = 1000;
    private static final int PICTURE_MILLIS = 60_000; // the longest page is 30,000 pixels high

    /** Tables, pictures and stories that one would have to move to see all of them. */
    private static final String HIDDEN = """
        () => {
          for (const details of document.querySelectorAll("details")) details.open = true;
          return [...document.querySelectorAll(".scroll, .imageblock .content, pre:has(.story)")]
            .filter(each => each.scrollWidth > each.clientWidth)
            .map(each => each.textContent.trim().slice(0, 60).replace(/\\s+/g, " "))
            .join("; ");
        }\
        """;

    private final Exhibition exhibition;
    private final Accessibility accessibility = new Accessibility();
    private final String pattern;
    private final Path pictures;
    private final List<String> requests = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();
    private Page reader;
    private String lastLayout = "";
    private int passed;
    private int failed;
    private Ready slowest = new Ready("no page", 0);

    /** A page, and how long the browser worked until all of it was there. */
    record Ready(String page, long millis) {}

    /**
     * @param pattern what the names of tests have in them that are run
     * @param pictures where pictures of the pages go; null where nobody wants them
     */
    Visitor(Exhibition exhibition, String pattern, Path pictures) throws IOException {
        this.exhibition = exhibition;

        this.pattern = pattern;
        this.pictures = pictures;
    }

    int passed() {
        return passed;
    }

    int failed() {
        return failed;
    }

    Ready slowest() {
        return slowest;
    }

    /** Something that has to hold, and does not. */
    static final class Wrong extends Exception {
        Wrong(String message) {
            super(message, null);
        }
    }

    interface Test {
        void run(Page page) throws Wrong;
    }

    /** Loads a page once, and tests it at each width in both colour schemes. */
    void lookAt(String name) {
        if (reader == null) {
            reader = context(WIDTHS.getFirst()).newPage();
            // Keeps the landing page still while it is inspected.
            reader.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        }
        for (int width : WIDTHS) {
            for (ColorScheme scheme : SCHEMES) {
                String view = name + " at " + width + " px, " + scheme.name().toLowerCase();
                test(view, reader, page -> look(page, name, width, scheme));
            }
        }
    }

    Exhibition exhibition() {
        return exhibition;
    }

    BrowserContext context(int width) {
        var context = exhibition
                .browser()
                .newContext(new Browser.NewContextOptions()
                        .setViewportSize(width, HEIGHT)
                        .setPermissions(List.of("clipboard-read", "clipboard-write")));
        context.setDefaultTimeout(10_000);
        context.onRequest(request -> requests.add(request.url()));
        context.onConsoleMessage(message -> complaints.add(message.text()));
        context.onWebError(error -> complaints.add(error.error()));
        return context;
    }

    void test(String name, Page page, Test test) {
        if (!name.contains(pattern)) return;
        requests.clear();
        complaints.clear();
        try {
            test.run(page);
            for (var url : requests) require(url.startsWith("file:") || url.startsWith("data:"), "asks for " + url);
            passed++;
        } catch (Wrong | PlaywrightException e) {
            failed++;
            System.out.println(
                    "FAILED " + name + "\n" + e.getMessage().indent(4).stripTrailing());
        }
    }

    /** Lets the current test's page have used its own server. */
    void excuseRequestsTo(String origin) {
        requests.removeIf(url -> url.startsWith(origin));
    }

    static void require(boolean holds, String otherwise) throws Wrong {
        if (!holds) throw new Wrong(otherwise);
    }

    private void open(Page page, String name) {
        page.navigate(exhibition.address(name));
    }

    private void look(Page page, String name, int width, ColorScheme scheme) throws Wrong {

        if (!lastLayout.startsWith(name + " at ")
                || pictures != null) { // a picture shows the page before its details are opened
            page.navigate("about:blank");
            page.setViewportSize(width, HEIGHT);
            double millis = readyMillis(page, name);
            if (millis > slowest.millis) slowest = new Ready(name, Math.round(millis));
            require(millis <= MOST_READY_MILLIS, "is ready after " + Math.round(millis) + " ms of the browser's work");
        }
        page.setViewportSize(width, HEIGHT);
        switchTo(scheme, page);
        double over = number(page, "document.documentElement.scrollWidth - document.documentElement.clientWidth");
        require(over <= 0, "is wider than the window by " + over + " px");
        if (pictures != null) {
            var file = name.replace(".html", "-" + width + "-" + scheme.name().toLowerCase() + ".png");
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(pictures.resolve(file))
                    .setFullPage(true)
                    .setTimeout(PICTURE_MILLIS));
        }
        var cut = page.evaluate(HIDDEN);
        require("".equals(cut), "hides a part of " + cut);
        var tiny = page.evaluate("""
            least => [...document.querySelectorAll("body *")]
              .filter(each => [...each.childNodes].some(child => child.nodeType === 3 && child.data.trim()))
              .filter(each => each.checkVisibility() && parseFloat(getComputedStyle(each).fontSize) < least
                && !["STYLE", "SCRIPT", "TITLE", "DESC"].includes(each.tagName.toUpperCase()))
              .map(each => each.tagName + " " + each.textContent.slice(0, 30))
              .slice(0, 3).join("; ")\
            """, SMALLEST_TEXT_PX);
        require("".equals(tiny), "has text smaller than " + SMALLEST_TEXT_PX + " px: " + tiny);
        String layout = name + " at " + width;
        requireAccessible(page, layout.equals(lastLayout));
        lastLayout = layout;
    }

    /** Requires that axe-core finds nothing in either colour scheme, and that the browser has logged no error. */
    void requireAccessible(Page page) throws Wrong {
        requireAccessible(page, false);
        try {
            switchTo(ColorScheme.DARK, page);
            requireAccessible(page, true);
        } finally {
            switchTo(ColorScheme.LIGHT, page);
        }
    }

    private void requireAccessible(Page page, boolean onlyColours) throws Wrong {
        require(complaints.isEmpty(), "the browser complains: " + complaints);
        String violations = accessibility.violations(page, onlyColours);
        require(violations.isEmpty(), "axe-core finds " + violations);
    }

    /** Waits for two frames, in which the page's scripts react to a new size or new colours. */
    private static void switchTo(ColorScheme scheme, Page page) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
    }

    /** How long the browser works until all of the page is there: no longer on a machine that has other things to do. */
    private double readyMillis(Page page, String name) {
        var browser = page.context().newCDPSession(page);
        var clock = new JsonObject();
        clock.addProperty("timeDomain", "threadTicks");
        browser.send("Performance.enable", clock);
        open(page, name);
        double seconds = Double.NaN; // which is no pass
        for (var metric : browser.send("Performance.getMetrics").getAsJsonArray("metrics")) {
            var measured = metric.getAsJsonObject();
            if (measured.get("name").getAsString().equals("TaskDuration"))
                seconds = measured.get("value").getAsDouble();
        }
        browser.detach();
        return 1000 * seconds;
    }

    private static double number(Page page, String expression) {
        return ((Number) page.evaluate(expression)).doubleValue();
    }

    void clickOnEverything() {
        try (var context = context(1000)) {
            var page = context.newPage();
            test("the Next links visit every page in the contents", page, this::walk);
            test("the contents link to a chapter", page, this::useMap);
            test("a keyboard search opens a section", page, this::search);
            test("a search that finds nothing says so, and Escape closes it", page, this::searchInVain);
            test("code is copied as it is", page, this::copy);
            test("copying a console block copies only the command", page, this::copyCommand);
            test("a heading's anchor is a link to it", page, this::useAnchor);
            test("a listing links to its source lines", page, this::goToSource);
            test("a tap enlarges a picture on a phone, and a second tap shrinks it", page, this::enlarge);
        }
    }

    /** Clicks, and waits until the page that this leads to is whole. */
    private static void follow(Page page, Locator link) {
        var target = (String) link.evaluate("link => link.href");
        link.click();
        page.waitForURL(target);
    }

    private void walk(Page page) throws Wrong {
        open(page, "index.html");
        int steps = 0;
        while (page.locator("a[rel=next]").count() > 0) {
            follow(page, page.locator("a[rel=next]"));
            require(page.locator("#map [aria-current=page]").count() == 1, page.url() + " does not say where one is");
            steps++;
        }
        int written = page.locator("#map a:not(.unwritten)").count();
        require(steps == written - 1, steps + " steps lead through " + written + " pages");
        follow(page, page.locator("a[rel=prev]"));
        require(page.locator("a[rel=next]").count() == 1, "there is no way back from the last page");
    }

    private void useMap(Page page) throws Wrong {
        open(page, "index.html");
        follow(
                page,
                page.locator("#map a", new Page.LocatorOptions().setHasText("3d"))
                        .first());
        require(page.url().endsWith("/3d.html"), "leads to " + page.url());
    }

    private void search(Page page) throws Wrong {
        open(page, "index.html");
        page.keyboard().press("/");
        page.keyboard().type("lower bound");
        page.locator(".found li").first().waitFor();
        int places = page.locator(".found li").count();
        require(places > 1, "finds " + places);
        require(page.locator(".found mark").count() > 0, "does not show what it found");
        page.keyboard().press("ArrowDown");
        page.keyboard().press("ArrowDown");
        var second = page.locator(".found a").nth(1);
        require(
                (Boolean) second.evaluate("link => link === document.activeElement"),
                "keys do not reach the second place");
        var target = (String) second.evaluate("link => link.href");
        page.keyboard().press("Enter");
        page.waitForURL(target);
        require(page.locator("article").innerText().toLowerCase().contains("bound"), page.url() + " has no bound");
    }

    private void searchInVain(Page page) throws Wrong {
        open(page, "3d.html");
        page.keyboard().press("/");
        page.keyboard().type("xyzzy");
        page.locator(".found p:not(:empty)").waitFor();
        require(page.locator(".found li").count() == 0, "finds xyzzy");
        page.keyboard().press("Escape");
        require(!page.locator(".found").isVisible(), "stays open");
    }

    private void copy(Page page) throws Wrong {
        open(page, "3d.html");
        var listing = page.locator(".listingblock:has([data-lang=java])").first();
        var copied = copied(page, listing);
        require(copied.equals(listing.locator("pre code").textContent().stripTrailing() + "\n"), "copies " + copied);
    }

    private void copyCommand(Page page) throws Wrong {
        open(page, "reading-a-run.html");
        var listing = page.locator(".listingblock").first();
        var copied = copied(page, listing);
        var lines = listing.locator("pre code").textContent().lines().toList();
        require(lines.size() > 1 && lines.getFirst().equals("$ " + copied.strip()), "copies " + copied);
    }

    private static String copied(Page page, Locator listing) {
        listing.locator("button.copy").click();
        listing.locator("text=Copied").waitFor();
        return (String) page.evaluate("navigator.clipboard.readText()");
    }

    private void useAnchor(Page page) throws Wrong {
        open(page, "3d.html");
        var heading = page.locator("h2[id]").last();
        heading.hover();
        heading.locator("a.anchor").click();
        require(page.url().endsWith("#" + heading.getAttribute("id")), "leads to " + page.url());
        require(isInView(page, heading.getAttribute("id")), "the heading is out of view");
    }

    private void goToSource(Page page) throws Wrong {
        open(page, "3d.html");
        follow(page, page.locator(".bar a").first());
        var line = page.url().replaceFirst(".*#", "");
        require(line.matches("L\\d+"), "leads to " + page.url());
        require(isInView(page, line), "line " + line + " is out of view");
    }

    private void enlarge(Page page) throws Wrong {
        page.setViewportSize(400, HEIGHT);
        open(page, "3d.html");
        var picture = page.locator(".imageblock .content").first();
        picture.click();
        require((Boolean) picture.evaluate("each => each.scrollWidth > each.clientWidth"), "stays small");
        picture.click();
        require("".equals(page.evaluate(HIDDEN)), "stays large");
        open(page, "consistency-models.html");
        var place = page.url();
        page.locator(".imageblock a").first().click();
        require(page.url().equals(place), "a link that is too small to hit leads to " + page.url());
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
