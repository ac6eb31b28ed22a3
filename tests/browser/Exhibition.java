//SOURCES ../../shared/bench/process/Children.java
//SOURCES ../../shared/bench/process/JvmCommand.java
//SOURCES ../../shared/bench/process/Launcher.java
//SOURCES ../../shared/bench/process/OrphanKiller.java
//SOURCES ../../shared/bench/process/Platform.java

package browser;

import bench.process.Children;
import bench.process.Launcher;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The book as it is now, in a folder of its own, and a headless Chromium to look at it.
 *
 * @param book the folder
 */
record Exhibition(Path book, Playwright playwright, Browser browser) implements AutoCloseable {
    private static final int FAILED = 1;
    private static final int UNAVAILABLE = 69;

    private static final List<String> BROWSERS = List.of(
            "chromium",
            "chromium-browser",
            "google-chrome",
            "google-chrome-stable",
            "chrome.exe",
            "msedge.exe",
            "msedge");

    private static final List<String> ELSEWHERE = List.of(
            "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
            "/Applications/Chromium.app/Contents/MacOS/Chromium",
            "C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe",
            "C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe");

    /** There is nothing to see. */
    static final class Closed extends Exception {
        private final int exit;

        Closed(String message, int exit) {
            super(message, null);
            this.exit = exit;
        }

        int exit() {
            return exit;
        }
    }

    /** @param root the clone's top folder */
    static Exhibition open(Path root) throws IOException, InterruptedException, Closed {
        return at(build(root));
    }

    /** Opens a browser, for the thread that asks only. */
    static Exhibition at(Path book) {
        var playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        var browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setIgnoreDefaultArgs(List.of("--disable-back-forward-cache")) // A reader's browser has it.
                        .setExecutablePath(chromium().orElseThrow()));
        return new Exhibition(book, playwright, browser);
    }

    /**
     * Builds the book, where there is a browser to look at it.
     *
     * @return its folder; what an interrupted run leaves there, the next one replaces
     */
    static Path build(Path root) throws IOException, InterruptedException, Closed {
        requireChromium();
        var book = root.resolve("build/exhibition");
        int exit = Children.run(new Launcher(root).builder("book", "--out", book.toString()))
                .exitCode();
        if (exit != 0) throw new Closed("the book cannot be built", FAILED);
        return book;
    }

    static void requireChromium() throws Closed {
        if (chromium().isEmpty())
            throw new Closed(
                    "Chromium was not found: install it (Debian: apt install chromium) or Google Chrome, or set"
                            + " CHROMIUM to its path",
                    UNAVAILABLE);
    }

    /** @param page such as {@code 3d.html} */
    String address(String page) {
        return book.resolve(page).toUri().toString();
    }

    private static Optional<Path> chromium() {
        var named = System.getenv("CHROMIUM");
        if (named != null) return Optional.of(Path.of(named)).filter(Files::isExecutable);
        var folders = Stream.of(System.getenv().getOrDefault("PATH", "").split(Pattern.quote(File.pathSeparator)));
        var onPath = folders.flatMap(folder -> BROWSERS.stream().map(name -> Path.of(folder, name)));
        return Stream.concat(onPath, ELSEWHERE.stream().map(Path::of))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    public void close() {
        playwright.close();
    }
}
