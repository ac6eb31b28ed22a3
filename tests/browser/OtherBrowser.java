package browser;

import bench.process.Children;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.net.PortProber;
import org.openqa.selenium.net.UrlChecker;
import org.openqa.selenium.remote.RemoteWebDriver;

/**
 * Firefox or WebKit, on a virtual X display. Playwright drives only its own builds of these, so Selenium drives them.
 * The drivers start as {@link Children}, and so nothing outlives the tests.
 */
final class OtherBrowser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Dimension WINDOW = new Dimension(1280, 900);

    /** A browser's engine, with the program that drives it. */
    enum Engine {
        FIREFOX("geckodriver"),
        WEBKIT("WebKitWebDriver");

        private final String driver;

        Engine(String driver) {
            this.driver = driver;
        }
    }

    private final Engine engine;
    private final List<Process> processes = new ArrayList<>();
    private final RemoteWebDriver window;

    /** @param home takes the browser's profile, caches and temporary files */
    OtherBrowser(Engine engine, Path home) throws IOException, UrlChecker.TimeoutException {
        this.engine = engine;
        Process screen = start(new ProcessBuilder("Xvfb", "-displayfd", "1", "-screen", "0", "1400x1000x24"));
        String display = ":" + screen.inputReader().readLine();

        int port = PortProber.findFreePort();
        var driver = new ProcessBuilder(engine.driver, "--port=" + port);
        driver.environment().keySet().retainAll(List.of("PATH"));
        driver.environment().putAll(Map.of("DISPLAY", display, "HOME", home.toString(), "TMPDIR", home.toString()));
        driver.environment().put("LC_ALL", "C.UTF-8"); // WebKit then reports a language that Intl refuses.
        driver.environment().put("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
        start(driver.redirectOutput(ProcessBuilder.Redirect.DISCARD));
        URI address = URI.create("http://127.0.0.1:" + port);
        new UrlChecker()
                .waitUntilAvailable(
                        PATIENCE.toSeconds(),
                        TimeUnit.SECONDS,
                        address.resolve("/status").toURL());

        window = new RemoteWebDriver(address.toURL(), new ImmutableCapabilities(), false);
        window.manage().timeouts().implicitlyWait(PATIENCE);
        window.manage().window().setSize(WINDOW);
    }

    private Process start(ProcessBuilder program) throws IOException {
        try {
            processes.add(Children.start(program.redirectError(ProcessBuilder.Redirect.DISCARD)));
            return processes.getLast();
        } catch (IOException e) {
            throw new IOException(
                    program.command().getFirst() + " cannot start. .ci/run --full installs it, and the browsers.", e);
        }
    }

    /** Returns the browser's window. A search for an element waits until the page has one. */
    RemoteWebDriver window() {
        return window;
    }

    @Override
    public void close() {
        try {
            window.quit();
            processes.getFirst().destroy(); // Xvfb then removes its socket.
            processes.getFirst().onExit().join();
        } finally {
            Children.kill(processes);
        }
    }

    @Override
    public String toString() {
        return engine.toString();
    }
}
