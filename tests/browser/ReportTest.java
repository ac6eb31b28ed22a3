package browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import testing.FullRun;

/** Uses the HTML report by mouse and by keyboard. */
@Tag(Visitor.TAG)
@Order(1)
class ReportTest {
    private static final int WIDTH = 1200;
    private static final String FAILURE = "report-3c-flood-once.html";
    private static final String MARKUP = "</script><!--<script><img id=injected src=x onerror=alert(1)> & {{style}}";
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Moves a pointer over the diagram until its tooltip has some text, and returns that point. */
    private static final String FIND_SHAPE = """
        (canvas, text) => {
          const box = canvas.getBoundingClientRect();
          const points = [];
          for (let y = 0; y < box.height; y += 6) {
            for (let x = 0; x < box.width; x += 6) {
              canvas.dispatchEvent(new PointerEvent("pointermove", {clientX: box.x + x, clientY: box.y + y}));
              if (canvas.title.includes(text)) {
                points.push([x, y]);
              }
            }
          }
          return points[points.length >> 1] ?? [];
        }\
        """;

    /** The book has no report of a passing run. */
    private static Path markupReport;

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    @BeforeAll
    static void makeReport() throws IOException, InterruptedException {
        List<String> run = List.of(
                "tests/bench/report/nodes/3b-markup.java",
                "--node-count=3",
                "--time-limit=5",
                "--latency=300",
                "--seed=1");
        markupReport = Reports.make(Visitor.ROOT, "markup", run);
    }

    private void open(Page page, Object file) {
        page.navigate(visitor.address(file.toString()));
    }

    private static void press(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    @Test
    @FullRun
    void aPassingLogOpensOnASuccessAndNamesTheFieldsOfItsCells(Page page) throws IOException, InterruptedException {
        List<String> run = List.of("5c", "--time-limit=2", "--rate=20", "--seed=1");
        open(page, Reports.make(Visitor.ROOT, "log", run));

        assertTrue(!page.textContent("#details").contains("restart"), page.textContent("#details"));
        assertTrue(rowsWith(page, "invokes a restart of this client").count() > 0, "has no restart of a client");
        page.locator(".player input[type=range]").press("End");
        assertTrue(page.locator(".log-table caption").first().textContent().contains("each cell: "), "has no key");
    }

    private static void choose(Page page, String select, String label) {
        page.locator(select).selectOption(new SelectOption().setLabel(label));
    }

    private static Locator rows(Page page) {
        return page.locator("#events [role=option]");
    }

    private static Locator rowsWith(Page page, String text) {
        return rows(page).filter(new Locator.FilterOptions().setHasText(text));
    }

    private static void requireText(Page page, String selector, String part) {
        String text = page.locator(selector).textContent();
        assertTrue(text.contains(part), selector + " lacks \"" + part + "\": " + text);
    }

    private static List<Integer> numbers(String text) {
        return NUMBER.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(Integer::valueOf)
                .toList();
    }

    /** Returns the numbers in a field of the selected message, or of the first node's state. */
    private static List<Integer> field(Page page, String list, String name) {
        var options = new Locator.FilterOptions().setHasText(name);
        return numbers(String.join(
                "", page.locator(list).first().locator("> div").filter(options).allTextContents()));
    }

    private static Object picture(Page page) {
        return page.locator("#diagram canvas").evaluate("canvas => canvas.toDataURL()");
    }

    @Test
    void aChapterLinksToTheReportOfItsFailure(Page page) {
        open(page, "3c.html");
        page.locator("a[href='" + FAILURE + "']").click();
        page.waitForURL(visitor.address(FAILURE));
        requireText(page, "h1", "failed 3c-flood-once.java");
        requireText(page, "#rule", "Every acknowledged value must reach every node");
        assertTrue(!page.locator("#why").textContent().contains("must reach"), "the rule is stated twice");
        requireText(page, "#why-title", "What the judge saw");
        requireText(page, "#notes", "shrunk to 2 nodes");
        requireText(page, "#details", "culprit");
        page.locator("#timeline button").last().click();
        requireText(page, "#current", "read");
    }

    @Test
    void aClickOnAnArrowShowsItsMessageAndSource(Page page) {
        open(page, FAILURE);
        rows(page).first().click();
        press(page, "Fit");
        Locator canvas = page.locator("#diagram canvas");
        List<?> point = (List<?>) canvas.evaluate(FIND_SHAPE, "deliver");
        assertTrue(point.size() == 2, "the diagram has no arrow for the dropped message");
        canvas.click(new Locator.ClickOptions()
                .setPosition(((Number) point.get(0)).doubleValue(), ((Number) point.get(1)).doubleValue()));
        requireText(page, "#body", "\"type\": \"deliver\"");
        requireText(page, "#details", "Fault: partition");
        requireText(page, "#details .code:not(.fields) .marked", "new Deliver(");
        requireText(page, "#events [aria-selected=true]", "deliver");
        visitor.requireAccessible(page);
    }

    /** The total that one node returned is a sum, of which one operand came in another node's message. */
    @Test
    void aValueCanBeFollowedAcrossTwoNodes(Page page) {
        open(page, "report-4-adds-twice.html");
        page.locator("#details .state [data-field=value] button").last().press("Enter");
        requireText(page, "#provenance", "value += m.delta()");
        press(page, "m.delta(): 10");
        requireText(page, "#provenance", "new Apply(");
        List<String> actors = page.locator("#provenance li b").allTextContents().stream()
                .distinct()
                .toList();
        assertTrue(String.join(" ", actors).matches("n\\d n\\d c\\d"), "the value came through " + actors);
        visitor.requireAccessible(page);
        page.keyboard().press("Escape");
        assertTrue(page.locator("#provenance").isHidden(), "Escape leaves the panel open");

        choose(page, "#filter-type", "read_ok");
        rows(page).last().click();
        page.locator("#body [data-field=value]").click();
        requireText(page, "#provenance", "in read_ok");
    }

    @Test
    void theKeysStepThroughTheEvents(Page page) {
        open(page, FAILURE);
        List<String> events =
                page.locator("#events [role=option] > :last-child").allTextContents();
        page.locator("#scale").focus();
        page.keyboard().press("Tab");
        page.keyboard().press("Home");
        for (String event : events) {
            requireText(page, "#current", event);
            page.keyboard().press("ArrowRight");
        }
        page.keyboard().press("ArrowLeft");
        requireText(page, "#current", events.get(events.size() - 2));
        page.keyboard().press("c");
        requireText(page, "#details", "culprit");

        page.locator("#events [role=listbox]").focus();
        page.keyboard().press("Home");
        page.keyboard().press("ArrowDown");
        requireText(page, "#events [aria-selected=true]", events.get(1));
        press(page, "Step →");
        press(page, "Step →");
        press(page, "← Back");
        requireText(page, "#current", events.get(2));
    }

    @Test
    void theClusterViewSharesTheCursor(Page page) {
        open(page, FAILURE);
        assertTrue(page.locator(".cluster .severed").count() == 1, "the view does not open at the partition");
        page.press("#diagram", "End");
        assertTrue(page.locator(".cluster .severed").count() == 0, "the view does not follow the diagram");

        page.locator(".player input").fill("0");
        press(page, "Next event");
        requireText(page, "#events [aria-selected=true]", "init");
    }

    @Test
    void theDiagramZoomsAndPans(Page page) {
        open(page, FAILURE);
        press(page, "Fit");
        Object whole = picture(page);
        press(page, "Zoom in");
        press(page, "Zoom in");
        Object zoomed = picture(page);
        assertTrue(!zoomed.equals(whole), "zooming changes nothing");

        page.locator("#diagram").scrollIntoViewIfNeeded();
        BoundingBox box = page.locator("#diagram").boundingBox();
        page.mouse().move(box.x + 300, box.y + 60);
        page.mouse().down();
        page.mouse().move(box.x + 600, box.y + 60);
        page.mouse().up();
        assertTrue(!picture(page).equals(zoomed), "dragging changes nothing");

        page.keyboard().press("0");
        assertTrue(picture(page).equals(whole), "the key 0 does not show the whole run");
        choose(page, "#scale", "time");
        assertTrue(!picture(page).equals(whole), "spacing by time changes nothing");
    }

    @Test
    void theFiltersNarrowTheEvents(Page page) {
        open(page, markupReport);
        String all = page.locator("#shown").textContent();
        choose(page, "#filter-type", "broadcast");
        choose(page, "#filter-node", "n1");
        assertTrue(rows(page).count() > 0, "n1 has no broadcasts");
        assertTrue(rowsWith(page, "n1").count() == rows(page).count(), "other nodes' events are shown");
        assertTrue(rowsWith(page, "broadcast").count() == rows(page).count(), "other types are shown");

        choose(page, "#filter-node", "all");
        page.locator("#filter-value").fill("1");
        // The invocation, the request's two ends and the completion. Neither the value 10 nor the message id 1 counts.
        assertTrue(rows(page).count() == 4, "value 1 finds " + rows(page).allTextContents());
        page.locator("#filter-value").fill("(no such value");
        requireText(page, "#shown", "0 of ");
        visitor.requireAccessible(page);

        press(page, "Clear filters");
        assertTrue(page.locator("#shown").textContent().equals(all), "clearing does not show everything again");
        press(page, "read_ok");
        assertTrue(rowsWith(page, "read_ok").count() == rows(page).count(), "the table of types does not filter");
    }

    @Test
    void anExplanationSetsItsCodeAsCode(Page page) {
        open(page, "report-2-node-counter.html");
        assertTrue(page.locator("#why code").count() > 0, "the explanation shows no code");
        assertTrue(!page.locator("#why").textContent().contains("`"), "the explanation shows backticks");
    }

    @Test
    void aCycleOfTransactionsIsAGraph(Page page) {
        open(page, "report-6c-write-by-write.html");
        assertTrue(page.locator(".anomaly[open] .cycle circle").count() == 2, "there is no cycle of two transactions");
        List<String> edges = page.locator(".anomaly[open] .dependency").allTextContents();
        assertTrue(edges.contains("wr") || edges.contains("ww"), "the edges are " + edges);
        page.locator(".anomaly[open] button").first().click();
        requireText(page, "#details", "txn");
        visitor.requireAccessible(page);
    }

    @Test
    void markupAndLargeIntegersStayText(Page page) {
        open(page, markupReport);
        requireText(page, "h1", "passed");
        assertTrue(page.isHidden("#rule"), "a run that passed shows a broken rule");
        choose(page, "#filter-type", "gossip");
        rowsWith(page, "img").last().click();
        requireText(page, "#body", MARKUP);
        requireText(page, "#body", "\"big\": 9007199254740993");
        requireText(page, "#details .state >> nth=0", MARKUP);

        choose(page, "#log-node", "n2");
        page.locator("#logs [role=option]").first().click();
        requireText(page, "#details pre", MARKUP);
        requireText(page, "#details h3 >> nth=0", "n2 logs");
        assertTrue(page.locator("img").count() == 0, "markup became an element");
        assertTrue(page.locator(".uplot canvas").count() == 2, "a chart is missing");
        visitor.requireAccessible(page);
    }

    @Test
    void theStateIsWhatTheNodeSent(Page page) {
        open(page, markupReport);
        choose(page, "#filter-type", "gossip");
        choose(page, "#filter-node", "n1");
        List<Locator> sends = rowsWith(page, "n1 sends to n0").all();
        assertTrue(sends.size() > 5, "there are only " + sends.size() + " gossip messages");
        for (Locator send : sends) {
            send.click();
            List<Integer> seen = field(page, ".state", "seen").stream().sorted().toList();
            assertTrue(seen.equals(field(page, "#body", "seen")), "seen is " + seen);
            List<Integer> recent = field(page, ".state", "recent");
            assertTrue(recent.equals(field(page, "#body", "recent")), "recent is " + recent);
        }
    }

    @Test
    void theCausalPastHasTheValuesThatAReadReturns(Page page) {
        open(page, markupReport);
        choose(page, "#filter-type", "read_ok");
        Locator replies = rowsWith(page, " sends ");
        replies.nth(replies.count() / 2).click();
        List<Integer> returned = field(page, "#body", "messages");
        assertTrue(returned.size() > 3, "the read returned only " + returned);

        press(page, "Show only those");
        choose(page, "#filter-type", "broadcast");
        List<Integer> inPast = rowsWith(page, " receives ").allTextContents().stream()
                .map(row -> numbers(row).getLast())
                .sorted()
                .toList();
        assertTrue(inPast.equals(returned), "the read returned " + returned + ", but its past has " + inPast);
    }

    @Test
    @FullRun
    void aLongRunHasEveryMessage(Page page) throws IOException, InterruptedException {
        Path report = Reports.make(Visitor.ROOT, "large", Reports.LARGE_RUN);
        page.navigate(report.toUri().toString());
        int messages = page.locator(".counts td:first-of-type").allTextContents().stream()
                .mapToInt(count -> Integer.parseInt(count.replace(",", "")))
                .sum();
        assertTrue(messages >= 100_000, "the table counts only " + messages + " messages");
        assertTrue(page.isVisible("#summarised"), "the whole run is drawn message by message");

        page.locator("#diagram").press("End");
        requireText(page, "#current", "completes");
        for (int i = 0; i < 10; i++) {
            page.keyboard().press("+");
        }
        assertTrue(page.isHidden("#summarised"), "zooming in shows no single events");
    }
}
