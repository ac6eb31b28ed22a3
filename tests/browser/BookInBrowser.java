///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//DEPS com.deque.html.axe-core:playwright:4.11.3
//DEPS com.microsoft.playwright:playwright:1.64.0
//DEPS org.slf4j:slf4j-nop:2.0.20
//DEPS info.picocli:picocli:4.7.7
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES Accessibility.java
//SOURCES ChapterTest.java
//SOURCES CopyTest.java
//SOURCES Exhibition.java
//SOURCES NavigationTest.java
//SOURCES PlayVerdictTest.java
//SOURCES PlayPage.java
//SOURCES PlayTest.java
//SOURCES PresenterTest.java
//SOURCES PuzzleHistoryTest.java
//SOURCES PuzzleTest.java
//SOURCES TeachingTest.java
//SOURCES Reports.java
//SOURCES ReportTest.java
//SOURCES ScenarioTest.java
//SOURCES StaticHost.java
//SOURCES Visitor.java
//MAIN browser.BookInBrowser

package browser;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Reads the book as a person would, in a headless Chromium: each page at three widths and in both colour schemes, and what can be
 * clicked. These tests are a verb of their own, since they need a browser, and a driver of 200 MB.
 */
@Command(
        name = "test-book",
        description = "Tests the pages of the book in headless Chromium, at several screen sizes, in light and dark.",
        exitCodeOnInvalidInput = BookInBrowser.USAGE)
public final class BookInBrowser implements Callable<Integer> {
    private static final int FAILED = 1;
    static final int USAGE = 64;

    /** Reports are all made alike, so those of stages 3c and 6c stand for the rest. */
    private static final String OTHER_REPORTS = "report-(?![36]c-).*";

    /** The gate looks at the layout of only these pages. */
    private static final List<String> SAMPLE_PAGES = List.of("index.html", "3c.html");

    @Parameters(
            arity = "0..1",
            paramLabel = "PATTERN",
            description = "Run only the tests whose name contains this text.")
    private String pattern = "";

    @Option(names = "--pictures", paramLabel = "DIR", description = "Save a screenshot of each page in this folder.")
    private Path pictures;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    private final Path root = Path.of(System.getProperty("bench.root", "")).toAbsolutePath();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BookInBrowser()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (pictures != null) Files.createDirectories(pictures);

        int passed = 0;
        int failed = 0;
        var slowest = new ArrayList<Visitor.Ready>();
        try (var threads = Executors.newFixedThreadPool(2)) {
            Exhibition.requireChromium();
            var samples = threads.submit(() -> ReportTest.Samples.make(root, isFullRun()));
            var book = Exhibition.build(root);
            var jobs = jobs(book, samples.get());
            var visits = threads.invokeAll(Collections.<Callable<Visitor>>nCopies(2, () -> visit(book, jobs)));
            for (var visit : visits) {
                passed += visit.get().passed();
                failed += visit.get().failed();
                slowest.add(visit.get().slowest());
            }
        } catch (Exhibition.Closed e) {
            System.err.println(e.getMessage());
            return e.exit();
        }
        var last = Collections.max(slowest, Comparator.comparing(Visitor.Ready::millis));
        System.out.println("the slowest page, " + last.page() + ", was ready after " + last.millis()
                + " ms of the browser's work");
        System.out.println(passed + " passed, " + failed + " failed");
        return failed == 0 && passed > 0 ? 0 : FAILED;
    }

    private boolean isFullRun() {
        return "1".equals(System.getenv("FULL_RUN")) || !pattern.isEmpty() || pictures != null;
    }

    /** The longest come first, so that both browsers finish together. */
    private Queue<Consumer<Visitor>> jobs(Path book, ReportTest.Samples samples) throws IOException {
        var jobs = new ConcurrentLinkedQueue<Consumer<Visitor>>();
        jobs.add(visitor -> new PlayTest(visitor, root).run(isFullRun()));
        jobs.add(visitor -> new PlayVerdictTest(visitor, root).run(isFullRun()));
        jobs.add(visitor -> new ScenarioTest(visitor, visitor.exhibition()).run(isFullRun()));
        jobs.add(visitor -> new ReportTest(visitor, visitor.exhibition(), samples).run());
        jobs.add(visitor -> new TeachingTest(visitor, visitor.exhibition()).run(isFullRun()));
        jobs.add(visitor -> new PuzzleTest(visitor, visitor.exhibition(), root).run(isFullRun()));
        jobs.add(visitor -> new ChapterTest(visitor, visitor.exhibition()).run());
        jobs.add(visitor -> new NavigationTest(visitor, visitor.exhibition()).run());
        jobs.add(visitor -> new PresenterTest(visitor, visitor.exhibition()).run(isFullRun()));
        jobs.add(visitor -> new PuzzleHistoryTest(visitor, visitor.exhibition()).run());
        jobs.add(visitor -> new CopyTest(visitor, visitor.exhibition()).run(isFullRun()));
        jobs.add(Visitor::clickOnEverything);
        for (String page : isFullRun() ? pages(book) : SAMPLE_PAGES) {
            jobs.add(visitor -> visitor.lookAt(page));
        }
        return jobs;
    }

    /** Takes jobs until none is left, with a browser for this thread. */
    private Visitor visit(Path book, Queue<Consumer<Visitor>> jobs) throws IOException {
        try (var exhibition = Exhibition.at(book)) {
            var visitor = new Visitor(exhibition, pattern, pictures);
            for (var job = jobs.poll(); job != null; job = jobs.poll()) {
                job.accept(visitor);
            }
            return visitor;
        }
    }

    /** Sources are all made alike: the largest of them stands for the rest. */
    private static List<String> pages(Path book) throws IOException {
        try (Stream<Path> files = Files.list(book)) {
            var pages = files.filter(file -> file.toString().endsWith(".html"))
                    .filter(file -> !file.getFileName().toString().matches(OTHER_REPORTS))
                    .filter(file -> !file.getFileName().toString().startsWith("slides-")) // see TeachingTest
                    .collect(Collectors.partitioningBy(
                            file -> file.getFileName().toString().startsWith("code-")));
            var largest = Collections.max(
                    pages.get(true),
                    Comparator.comparingLong(page -> page.toFile().length()));
            return Stream.concat(pages.get(false).stream(), Stream.of(largest))
                    .map(page -> page.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
