package browser;

import static browser.Visitor.require;

import browser.Visitor.Wrong;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Uses the HTML report by mouse and by keyboard. */
final class ReportTest {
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

    private final Visitor visitor;
    private final Exhibition exhibition;
    private final Samples samples;

    /** The reports that the book lacks: a passing run, and in the full run a long one. */
    record Samples(Path markup, Optional<Path> large) {
        static Samples make(Path root, boolean isFullRun) throws IOException, InterruptedException {
            List<String> markup = List.of(
                    "tests/bench/report/nodes/3b-markup.java",
                    "--node-count=3",
                    "--time-limit=5",
                    "--latency=300",
                    "--seed=1");
            Optional<Path> large =
                    isFullRun ? Optional.of(Reports.make(root, "large", Reports.LARGE_RUN)) : Optional.empty();
            return new Samples(Reports.make(root, "markup", markup), large);
        }
    }

    ReportTest(Visitor visitor, Exhibition exhibition, Samples samples) {
        this.visitor = visitor;
        this.exhibition = exhibition;
        this.samples = samples;
    }

    void run() {
        try (var context = visitor.context(1200)) {
            var page = context.newPage();
            String name = "report: ";
            visitor.test(name + "a chapter links to the report of its failure", page, this::followLink);
            visitor.test(name + "a click on an arrow shows its message and source", page, this::clickMessage);
            visitor.test(name + "a value can be followed across two nodes", page, this::followValue);
            visitor.test(name + "the keys step through the events", page, this::useKeys);
            visitor.test(name + "the cluster view shares the cursor", page, this::shareCursor);
            visitor.test(name + "the diagram zooms and pans", page, this::zoomAndPan);
            visitor.test(name + "the filters narrow the events", page, this::filter);
            visitor.test(name + "a cycle of transactions is a graph", page, this::showCycle);
            visitor.test(name + "markup and large integers stay text", page, this::keepText);
            visitor.test(name + "the state is what the node sent", page, this::compareState);
            visitor.test(name + "the causal past has the values that a read returns", page, this::comparePast);
            if (samples.large().isPresent()) {
                visitor.test(name + "a long run has every message", page, this::exploreLongRun);
            }
        }
    }

    private void open(Page page, Object file) {
        page.navigate(exhibition.address(file.toString()));
    }

    private static void press(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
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

    private static void requireText(Page page, String selector, String part) throws Wrong {
        String text = page.locator(selector).textContent();
        require(text.contains(part), selector + " lacks \"" + part + "\": " + text);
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

    private void followLink(Page page) throws Wrong {
        open(page, "3c.html");
        page.locator("a[href='" + FAILURE + "']").click();
        page.waitForURL(exhibition.address(FAILURE));
        requireText(page, "h1", "failed 3c-flood-once.java");
        requireText(page, "#rule", "Every acknowledged value must reach every node");
        require(!page.locator("#why").textContent().contains("must reach"), "the rule is stated twice");
        requireText(page, "#why-title", "What the judge saw");
        requireText(page, "#notes", "shrunk to 2 nodes");
        requireText(page, "#details", "culprit");
        page.locator("#timeline button").last().click();
        requireText(page, "#current", "read");
    }

    private void clickMessage(Page page) throws Wrong {
        open(page, FAILURE);
        rows(page).first().click();
        press(page, "Fit");
        Locator canvas = page.locator("#diagram canvas");
        List<?> point = (List<?>) canvas.evaluate(FIND_SHAPE, "deliver");
        require(point.size() == 2, "the diagram has no arrow for the dropped message");
        canvas.click(new Locator.ClickOptions()
                .setPosition(((Number) point.get(0)).doubleValue(), ((Number) point.get(1)).doubleValue()));
        requireText(page, "#body", "\"type\": \"deliver\"");
        requireText(page, "#details", "Fault: partition");
        requireText(page, "#details .code:not(.fields) .marked", "new Deliver(");
        requireText(page, "#events [aria-selected=true]", "deliver");
        visitor.requireAccessible(page);
    }

    /** The total that one node returned is a sum, of which one operand came in another node's message. */
    private void followValue(Page page) throws Wrong {
        open(page, "report-4-adds-twice.html");
        page.locator("#details .state [data-field=value] button").last().press("Enter");
        requireText(page, "#provenance", "value += m.delta()");
        press(page, "m.delta(): 10");
        requireText(page, "#provenance", "new Apply(");
        List<String> actors = page.locator("#provenance li b").allTextContents().stream()
                .distinct()
                .toList();
        require(String.join(" ", actors).matches("n\\d n\\d c\\d"), "the value came through " + actors);
        visitor.requireAccessible(page);
        page.keyboard().press("Escape");
        require(page.locator("#provenance").isHidden(), "Escape leaves the panel open");

        choose(page, "#filter-type", "read_ok");
        rows(page).last().click();
        page.locator("#body [data-field=value]").click();
        requireText(page, "#provenance", "in read_ok");
    }

    private void useKeys(Page page) throws Wrong {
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

    private void shareCursor(Page page) throws Wrong {
        open(page, FAILURE);
        require(page.locator(".cluster .severed").count() == 1, "the view does not open at the partition");
        page.press("#diagram", "End");
        require(page.locator(".cluster .severed").count() == 0, "the view does not follow the diagram");

        page.locator(".player input").fill("0");
        press(page, "Next event");
        requireText(page, "#events [aria-selected=true]", "init");
    }

    private void zoomAndPan(Page page) throws Wrong {
        open(page, FAILURE);
        press(page, "Fit");
        Object whole = picture(page);
        press(page, "Zoom in");
        press(page, "Zoom in");
        Object zoomed = picture(page);
        require(!zoomed.equals(whole), "zooming changes nothing");

        page.locator("#diagram").scrollIntoViewIfNeeded();
        BoundingBox box = page.locator("#diagram").boundingBox();
        page.mouse().move(box.x + 300, box.y + 60);
        page.mouse().down();
        page.mouse().move(box.x + 600, box.y + 60);
        page.mouse().up();
        require(!picture(page).equals(zoomed), "dragging changes nothing");

        page.keyboard().press("0");
        require(picture(page).equals(whole), "the key 0 does not show the whole run");
        choose(page, "#scale", "time");
        require(!picture(page).equals(whole), "spacing by time changes nothing");
    }

    private void filter(Page page) throws Wrong {
        open(page, samples.markup());
        String all = page.locator("#shown").textContent();
        choose(page, "#filter-type", "broadcast");
        choose(page, "#filter-node", "n1");
        require(rows(page).count() > 0, "n1 has no broadcasts");
        require(rowsWith(page, "n1").count() == rows(page).count(), "other nodes' events are shown");
        require(rowsWith(page, "broadcast").count() == rows(page).count(), "other types are shown");

        choose(page, "#filter-node", "all");
        page.locator("#filter-value").fill("1");
        // The invocation, the request's two ends and the completion. Neither the value 10 nor the message id 1 counts.
        require(rows(page).count() == 4, "value 1 finds " + rows(page).allTextContents());
        page.locator("#filter-value").fill("(no such value");
        requireText(page, "#shown", "0 of ");
        visitor.requireAccessible(page);

        press(page, "Clear filters");
        require(page.locator("#shown").textContent().equals(all), "clearing does not show everything again");
        press(page, "read_ok");
        require(rowsWith(page, "read_ok").count() == rows(page).count(), "the table of types does not filter");
    }

    private void showCycle(Page page) throws Wrong {
        open(page, "report-6c-write-by-write.html");
        require(page.locator("#why code").count() > 0, "the explanation shows no code");
        require(!page.locator("#why").textContent().contains("`"), "the explanation shows backticks");
        require(page.locator(".anomaly[open] .cycle circle").count() == 2, "there is no cycle of two transactions");
        List<String> edges = page.locator(".anomaly[open] .dependency").allTextContents();
        require(edges.contains("wr") || edges.contains("ww"), "the edges are " + edges);
        page.locator(".anomaly[open] button").first().click();
        requireText(page, "#details", "txn");
        visitor.requireAccessible(page);
    }

    private void keepText(Page page) throws Wrong {
        open(page, samples.markup());
        requireText(page, "h1", "passed");
        require(page.isHidden("#rule"), "a run that passed shows a broken rule");
        choose(page, "#filter-type", "gossip");
        rowsWith(page, "img").last().click();
        requireText(page, "#body", MARKUP);
        requireText(page, "#body", "\"big\": 9007199254740993");
        requireText(page, "#details .state >> nth=0", MARKUP);

        choose(page, "#log-node", "n2");
        page.locator("#logs [role=option]").first().click();
        requireText(page, "#details pre", MARKUP);
        requireText(page, "#details h3 >> nth=0", "n2 logs");
        require(page.locator("img").count() == 0, "markup became an element");
        require(page.locator(".uplot canvas").count() == 2, "a chart is missing");
        visitor.requireAccessible(page);
    }

    private void compareState(Page page) throws Wrong {
        open(page, samples.markup());
        choose(page, "#filter-type", "gossip");
        choose(page, "#filter-node", "n1");
        List<Locator> sends = rowsWith(page, "n1 sends to n0").all();
        require(sends.size() > 5, "there are only " + sends.size() + " gossip messages");
        for (Locator send : sends) {
            send.click();
            List<Integer> seen = field(page, ".state", "seen").stream().sorted().toList();
            require(seen.equals(field(page, "#body", "seen")), "seen is " + seen);
            List<Integer> recent = field(page, ".state", "recent");
            require(recent.equals(field(page, "#body", "recent")), "recent is " + recent);
        }
    }

    private void comparePast(Page page) throws Wrong {
        open(page, samples.markup());
        choose(page, "#filter-type", "read_ok");
        Locator replies = rowsWith(page, " sends ");
        replies.nth(replies.count() / 2).click();
        List<Integer> returned = field(page, "#body", "messages");
        require(returned.size() > 3, "the read returned only " + returned);

        press(page, "Show only those");
        choose(page, "#filter-type", "broadcast");
        List<Integer> inPast = rowsWith(page, " receives ").allTextContents().stream()
                .map(row -> numbers(row).getLast())
                .sorted()
                .toList();
        require(inPast.equals(returned), "the read returned " + returned + ", but its past has " + inPast);
    }

    private void exploreLongRun(Page page) throws Wrong {
        page.navigate(samples.large().orElseThrow().toUri().toString(), new Page.NavigateOptions().setTimeout(120_000));
        int messages = page.locator(".counts td:first-of-type").allTextContents().stream()
                .mapToInt(count -> Integer.parseInt(count.replace(",", "")))
                .sum();
        require(messages >= 100_000, "the table counts only " + messages + " messages");
        require(page.isVisible("#summarised"), "the whole run is drawn message by message");

        page.locator("#diagram").press("End");
        requireText(page, "#current", "completes");
        for (int i = 0; i < 10; i++) {
            page.keyboard().press("+");
        }
        require(page.isHidden("#summarised"), "zooming in shows no single events");
    }
}
