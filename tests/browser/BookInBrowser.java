///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS com.deque.html.axe-core:playwright:4.11.3
//DEPS com.microsoft.playwright:playwright:1.66.1
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS org.seleniumhq.selenium:selenium-remote-driver:4.55.0
//DEPS org.slf4j:slf4j-nop:2.0.20
//DEPS info.picocli:picocli:4.7.7
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES *Test.java
//SOURCES Accessibility.java Exhibition.java OtherBrowser.java PlayPage.java PlayServer.java Reports.java
//SOURCES StaticHost.java Visitor.java
//SOURCES ../testing/FullRun.java ../testing/Matrix.java
//SOURCES ../testing/Texts.java
//FILES junit-platform.properties=../resources/junit-platform.properties
//MAIN browser.BookInBrowser

package browser;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import testing.FullRun;
import testing.Matrix;

/** Starts JUnit for this package. Its tests are a verb of their own, because they need Chromium and a driver of 200 MB. */
@Command(
        name = "test-book",
        description = "Tests the pages of the book in headless Chromium, at several screen sizes, in light and dark.",
        exitCodeOnInvalidInput = BookInBrowser.USAGE)
public final class BookInBrowser implements Callable<Integer> {
    static final int USAGE = 64;
    private static final int FAILED = 1;
    private static final int FRAMES_SHOWN = 12;
    private static final String PAGE_SUFFIX = ".html";

    @Parameters(
            arity = "0..1",
            paramLabel = "PATTERN",
            description = "Run only the tests whose class or method name contains this text, including those of the"
                    + " full run. A page, such as 3d.html, selects the tests of its layout.")
    private String pattern = "";

    @Option(names = "--pictures", paramLabel = "DIR", description = "Save a screenshot of each page in this folder.")
    private Path pictures;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BookInBrowser()).execute(arguments));
    }

    @Override
    public Integer call() {
        try {
            Exhibition.requireChromium();
        } catch (Exhibition.Closed e) {
            System.err.println(e.getMessage());
            return e.exit();
        }
        configure();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectPackage(getClass().getPackageName()))
                                .filters((PostDiscoveryFilter) test -> FilterResult.includedIf(isAskedFor(test)))
                                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                                .configurationParameter(
                                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "2")
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out), FRAMES_SHOWN);
        long passed = summary.getTestsSucceededCount();
        long failed = summary.getTotalFailureCount();
        long skipped = summary.getTestsSkippedCount() + summary.getTestsAbortedCount();
        if (passed + failed + skipped == 0) {
            System.err.println("No browser test has '" + pattern + "' in the name of its class, method or page.");
            return USAGE;
        }
        System.out.println(passed + " passed, " + failed + " failed, " + skipped + " skipped");
        return failed == 0 && passed > 0 ? 0 : FAILED;
    }

    private void configure() {
        if (!pattern.isEmpty() || pictures != null) {
            Matrix.beginFullRun();
        }
        if (pictures != null) {
            System.setProperty(LayoutTest.PICTURES, pictures.toString());
        }
        if (pattern.endsWith(PAGE_SUFFIX)) {
            System.setProperty(LayoutTest.PAGE, pattern);
        }
    }

    private boolean isAskedFor(TestDescriptor test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return true;
        }
        boolean awaitsFullRun = test.getTags().contains(TestTag.create(FullRun.TAG)) && !Matrix.isFullRun();
        String wanted = pattern.endsWith(PAGE_SUFFIX) ? LayoutTest.class.getName() : pattern;
        return !awaitsFullRun && (method.getClassName() + "." + method.getMethodName()).contains(wanted);
    }
}
