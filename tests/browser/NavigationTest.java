package browser;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests how a reader finds a page: the landing page, the sidebar and the search. */
@Tag(Visitor.TAG)
class NavigationTest {
    private static final int DESKTOP_WIDTH = 1280;

    /** The test answers every request itself. */
    private static final String SITE = "https://pages.invalid/course/";

    /** Each query, and how the address of its first result begins. */
    private static final Map<String, String> SEARCHES = Map.ofEntries(
            entry("raft", "glossary.html#raft"),
            entry("snapshot", "glossary.html#snapshot"),
            entry("leader election", "8a.html"),
            entry("3c", "3c.html"),
            entry("linearizable", "glossary.html#linearizable"),
            entry("invariant", "glossary.html#invariant"),
            entry("utilization", "glossary.html#utilisation"),
            entry("thundering herd", "glossary.html#cache-stampede"),
            entry("crdts", "glossary.html#crdt"),
            entry("lin-kv", "glossary.html#services"),
            entry("lost updates", "consistency-models.html#lost-update"),
            entry("run maelstrom", "setup.html#maelstrom"),
            entry("run maelstorm", "setup.html#maelstrom"),
            entry("how do I debug a failure", "reading-a-run.html"),
            entry("test my own protocol", "testing.html"),
            entry("troublesh", "setup.html#troubleshooting"),
            entry("start the broker", "commands.html#start-the-broker"),
            entry("--latency-dist", "commands.html#check"),
            entry("changelog", "changelog.html"),
            entry("IntelliJ", "setup.html#troubleshooting"),
            entry("NullPointerException", "setup.html#troubleshooting"),
            entry("G1a", "glossary.html#aborted-read"),
            entry("G1b", "glossary.html#intermediate-read"),
            entry("G1c", "glossary.html#circular-information-flow"),
            entry("lost", "commands.html#row-"),
            entry("no failover", "commands.html#row-"),
            entry("locked key", "commands.html#row-"),
            entry("rw-last-writer-wins", "caught.html#row-"));

    @RegisterExtension
    final Visitor visitor = new Visitor(DESKTOP_WIDTH);

    @Test
    void theSidebarStaysWithTheCurrentPageInView(Page page) {
        page.navigate(visitor.address("glossary.html"));
        requireInView(page.locator("h1"));
        for (double fraction : new double[] {0, 0.5, 1}) {
            page.evaluate("fraction => scrollTo(0, fraction * document.body.scrollHeight)", fraction);
            requireInView(page.locator("#map [aria-current]"));
        }
        Object position = page.evaluate("scrollY");
        page.keyboard().type("/raft");
        requireInView(page.locator(".found a").first());
        assertTrue(position.equals(page.evaluate("scrollY")), "a search scrolls the text");
    }

    @Test
    void aLongChapterListsItsSections(Page page) {
        page.navigate(visitor.address("7.html"));
        page.locator(".sections summary").click();
        page.locator(".sections a:text-is('Throughput')").click();
        requireInView(page.locator("#throughput"));
    }

    /** The searches share a page, because loading its index takes longer than a search. */
    @TestFactory
    Stream<DynamicTest> aSearchRanksTheRightPlaceFirst(Page page) {
        return SEARCHES.keySet().stream()
                .map(query -> dynamicTest(query, () -> search(page, query, SEARCHES.get(query))));
    }

    private void search(Page page, String query, String expected) {
        if (!page.url().endsWith("/1.html")) {
            page.navigate(visitor.address("1.html"));
        }
        page.locator("[type=search]").fill(query);
        String first = page.locator(".found a").first().getAttribute("href");
        assertTrue(first.startsWith(expected), "ranks " + first + " first, instead of " + expected);
    }

    @Test
    void aSearchTakesEitherSpelling(Page page) {
        search(page, "utilization", "glossary.html");
        assertTrue(
                page.locator(".found li:nth-child(-n+3) a[href^='load.html']").count() > 0, "ranks Load too low");
        assertTrue(!page.textContent(".found").contains("java.util"), "finds java.util");
    }

    @Test
    void aSearchRanksACheckersOutputLast(Page page) {
        search(page, "G1c", "glossary.html");
        List<String> files = page.locator(".found a").all().stream()
                .map(link -> link.getAttribute("href").replaceFirst("#.*", ""))
                .toList();
        List<String> beforeOutput =
                files.stream().takeWhile(file -> !file.equals("caught.html")).toList();
        assertTrue(beforeOutput.containsAll(List.of("consistency-models.html", "6c.html")), "ranks " + files);
    }

    @Test
    void aSearchUnfoldsWhatItHasFound(Page page) {
        for (String start : List.of("1.html", "6c.html")) {
            page.navigate(visitor.address(start));
            page.locator("[type=search]").fill("Adya named");
            page.locator(".found a[href^='6c.html']").first().click();
            page.locator("article").getByText("forbids the four anomalies").waitFor();
            requireInView(page.locator(":target > summary"));
        }
    }

    @Test
    void theLandingPageHasAPuzzleOnItsFirstScreen(Page page) {
        page.navigate(visitor.address("index.html"));
        requireInView(page.locator(".puzzle-player .cluster-map"));
        requireInView(page.locator(".puzzle-row").last());
        requireInView(page.getByText("Read chapter 1"));
        page.setViewportSize(1366, 650);
        requireInView(page.locator(".puzzle-row").last());
    }

    /** Serves the site as GitHub Pages serves a project's: in a folder, with nothing at the root. */
    private void serve(Route route, List<String> missing) {
        String url = route.request().url();
        Path file = Visitor.book().resolve(url.equals(SITE) ? "index.html" : url.replace(SITE, ""));
        if (url.startsWith(SITE) && Files.isRegularFile(file)) {
            route.fulfill(new Route.FulfillOptions().setPath(file));
        } else {
            missing.add(url);
            route.abort();
        }
    }

    @Test
    void theSiteWorksUnderASubPath(Page page) {
        var missing = new ArrayList<String>();
        page.route(_ -> true, route -> serve(route, missing));
        page.navigate(SITE);
        page.locator(".puzzle-goal").waitFor();
        page.getByText("Read chapter 1").click();
        page.waitForURL(SITE + "1.html");
        page.locator(".facts a").click();
        page.waitForURL(SITE + "code-challenges-1.java.html");
        page.keyboard().type("/quorum\n");
        page.waitForURL(SITE + "glossary.html#quorum");
        requireInView(page.locator("dt:has(:target)"));
        page.navigate(SITE + "reading-a-run.html");
        page.locator("a[href^=report-]").click();
        page.waitForURL(SITE + "report-*.html");
        assertTrue(missing.isEmpty(), "cannot load " + missing);
        visitor.excuseRequestsTo(SITE);
    }

    /** Requires that the element's centre is on the screen, and that nothing covers it. */
    private static void requireInView(Locator element) {
        Object isOnTop = element.evaluate("""
            element => {
              const box = element.getBoundingClientRect();
              return element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
            }\
            """);
        assertTrue(Boolean.TRUE.equals(isOnTop), element.textContent() + " is out of view");
    }
}
