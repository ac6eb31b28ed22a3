///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS com.microsoft.playwright:playwright:1.66.1
//DEPS org.slf4j:slf4j-nop:2.0.20
//DEPS info.picocli:picocli:4.7.7
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES Exhibition.java
//SOURCES Reports.java
//SOURCES ../../shared/bench/support/ExitCodes.java
//SOURCES ../../shared/bench/support/Exports.java
//SOURCES ../../shared/bench/support/MarkedText.java
//SOURCES ../../shared/bench/support/Grid.java
//SOURCES ../../shared/bench/support/TextTable.java
//SOURCES ../../shared/bench/support/WordWrap.java
//SOURCES ../../shared/text/*.java
//SOURCES ../../shared/tools/measure/kit/*.java
//MAIN browser.BenchReport

package browser;

import static bench.support.Grid.number;

import bench.support.ExitCodes;
import bench.support.Exports;
import bench.support.Grid;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.measure.kit.LiveTable;
import tools.measure.kit.Samples;

/** Measures how fast the HTML report of a long run opens and responds. */
@Command(
        name = "bench-report",
        description = "Measures how fast the report of a run with 100,000 messages opens and responds in Chromium.",
        exitCodeOnInvalidInput = 64)
public final class BenchReport implements Callable<Integer> {
    private static final int REPETITIONS = 5;
    private static final int OPEN_GOAL_MILLIS = 2_000;
    private static final int RESPONSE_GOAL_MILLIS = 100;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final String OPEN = "Open the page";

    /** Notes when the frame after loading, and the frame after each input, has been painted. */
    private static final String STOPWATCH = """
        const afterNextFrame = () => new Promise(resolve =>
          requestAnimationFrame(() => setTimeout(() => resolve(performance.now()))));
        window.durations = [];
        addEventListener("load", () => durations.push(afterNextFrame()));
        for (const name of ["click", "pointerup", "keydown", "input"]) {
          addEventListener(name, event => durations.push(afterNextFrame().then(end => end - event.timeStamp)), true);
        }
        """;

    private static final String LONGEST_DURATION = "async () => Math.max(...await Promise.all(durations.splice(0)))";

    private record Action(String name, Consumer<Page> input) {}

    /** Each action starts where the previous one ended. */
    private static final List<Action> ACTIONS = List.of(
            new Action("Select the last event", page -> page.press("#diagram", "End")),
            new Action("Step back", page -> page.press("#diagram", "ArrowLeft")),
            new Action("Click an event in the list", page -> page.click("#events [role=option]")),
            new Action("Filter by node", page -> page.selectOption("#filter-node", new SelectOption().setLabel("n7"))),
            new Action("Clear the filter", page -> page.click("#clear-filters")),
            new Action(
                    "Filter by type", page -> page.selectOption("#filter-type", new SelectOption().setLabel("gossip"))),
            new Action("Filter by value too", page -> page.fill("#filter-value", "702")),
            new Action("Show only the causal past", page -> page.click("#past-size button")),
            new Action("Zoom in (the slowest of 12 steps)", BenchReport::zoomIn),
            new Action("Jump to another time", page -> page.click("#overview")),
            new Action("Show the whole run", page -> page.click("#zoom-fit")));

    @Option(names = "--adoc", paramLabel = "OUT", description = "Write the results to this file as an AsciiDoc table.")
    private Path adoc;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    private final Map<String, List<Double>> millis = new LinkedHashMap<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BenchReport()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<String> objection = adoc == null ? Optional.empty() : Exports.objection(adoc);
        if (objection.isPresent()) {
            System.err.println("--adoc " + adoc + " " + objection.get());
            return ExitCodes.USAGE;
        }
        try {
            Exhibition.requireChromium();
        } catch (Exhibition.Closed e) {
            System.err.println(e.getMessage());
            return e.exit();
        }
        Path root = Path.of(System.getProperty("bench.root", "")).toAbsolutePath();
        Path report = Reports.make(root, "large", Reports.LARGE_RUN);
        String figures = "";
        try (var exhibition = Exhibition.at(report.getParent())) {
            for (int i = 0; i < REPETITIONS; i++) {
                figures = measure(exhibition.browser(), report);
            }
        }
        String title = number(
                "%s, in a page of %d MB, on %d cores",
                figures.substring(figures.lastIndexOf('·') + 2),
                Math.round(Files.size(report) / 1e6),
                Runtime.getRuntime().availableProcessors());
        Grid table = print(title);
        if (adoc != null) {
            String heading = "// ./jbang bench-report --adoc %s\n.%s\n[%%autowidth,options=\"header\"]\n";
            Files.writeString(
                    adoc, heading.formatted(adoc, title) + table.inAsciiDoc().asciiDoc());
        }
        return 0;
    }

    /** Opens the report in a new tab with no cache, tries each action, and returns the page's line of figures. */
    private String measure(Browser browser, Path report) {
        try (var context = browser.newContext(new Browser.NewContextOptions().setViewportSize(1300, 900))) {
            context.setDefaultTimeout(TIMEOUT_MILLIS);
            context.addInitScript(STOPWATCH);
            Page page = context.newPage();
            page.navigate(report.toUri().toString());
            record(OPEN, page);
            for (Action action : ACTIONS) {
                action.input().accept(page);
                record(action.name(), page);
            }
            return page.textContent("#figures");
        }
    }

    /** Starts from the middle of the run, where messages are densest. */
    private static void zoomIn(Page page) {
        page.click("#zoom-in");
        page.click("#overview");
        for (int step = 0; step < 11; step++) {
            page.click("#zoom-in");
        }
    }

    private void record(String name, Page page) {
        double longest = ((Number) page.evaluate(LONGEST_DURATION)).doubleValue();
        millis.computeIfAbsent(name, _ -> new ArrayList<>()).add(longest);
    }

    private Grid print(String title) {
        System.out.println(title);
        var table = new LiveTable(new PrintWriter(System.out), "%-36s median %5s ms, max %5s ms, goal %4s ms");
        var rows = new ArrayList<List<String>>();
        millis.forEach((name, values) -> {
            Samples samples = Samples.of(values, Double::doubleValue);
            String goal = String.valueOf(name.equals(OPEN) ? OPEN_GOAL_MILLIS : RESPONSE_GOAL_MILLIS);
            rows.add(List.of(name, number("%.0f", samples.median()), number("%.0f", samples.max()), goal));
            table.print(rows.getLast().toArray());
        });
        return new Grid(title, List.of("Action", "Median (ms)", "Max (ms)", "Goal (ms)"), rows);
    }
}
