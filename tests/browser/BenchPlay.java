///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS com.microsoft.playwright:playwright:1.66.1
//DEPS org.slf4j:slf4j-nop:2.0.20
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1
//SOURCES Exhibition.java
//SOURCES PlayPage.java PlayServer.java
//SOURCES ../../shared/bench/support/Grid.java
//SOURCES ../../shared/bench/support/TextTable.java
//SOURCES ../../shared/bench/support/WordWrap.java
//SOURCES ../../shared/text/*.java
//SOURCES ../../shared/tools/measure/kit/*.java
//MAIN browser.BenchPlay

package browser;

import com.microsoft.playwright.Page;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import tools.measure.kit.LiveTable;
import tools.measure.kit.Samples;

/** Measures how soon {@code play} answers an action: {@code ./jbang run tests/browser/BenchPlay.java}. */
final class BenchPlay {
    private static final List<String> STAGES = List.of("3c", "3d", "8b");
    private static final List<Integer> SIMULATED_SECONDS = List.of(2, 20);
    private static final int REPETITIONS = 11;
    private static final int GOAL_MILLIS = 100;
    private static final LiveTable TABLE = new LiveTable(
            new PrintWriter(System.out), "%s after %2d s: median %4.0f ms, max %4.0f ms, median/goal %.2f");

    /** Sends a request, and returns the milliseconds until the frame after the server's reply has been painted. */
    private static final String TIMED_REQUEST = """
        () => new Promise(resolve => {
          const start = performance.now();
          document.querySelector("#requests button").click();
          new MutationObserver((_, observer) => {
            observer.disconnect();
            requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
          }).observe(document.getElementById("board"), {attributeFilter: ["aria-busy"]});
        })\
        """;

    private BenchPlay() {}

    public static void main(String[] arguments) {
        try {
            Exhibition.requireChromium();
        } catch (Exhibition.Closed e) {
            System.err.println(e.getMessage());
            System.exit(e.exit());
        }
        Path root = Path.of(System.getProperty("bench.root", "")).toAbsolutePath();
        try (var exhibition = Exhibition.at(root)) {
            STAGES.forEach(stage -> measure(root, exhibition.browser().newPage(), stage));
        }
    }

    private static void measure(Path root, Page page, String stage) {
        try (var play = new PlayPage(root, page, stage)) {
            play.press("Pause");
            for (int second = 1; second <= SIMULATED_SECONDS.getLast(); second++) {
                play.press("Skip 1 s");
                if (SIMULATED_SECONDS.contains(second)) {
                    DoubleStream requests =
                            DoubleStream.generate(() -> ((Number) page.evaluate(TIMED_REQUEST)).doubleValue());
                    var millis = new Samples(requests.limit(REPETITIONS));
                    TABLE.print(stage, second, millis.median(), millis.max(), millis.median() / GOAL_MILLIS);
                }
            }
        }
    }
}
