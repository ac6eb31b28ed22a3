package browser;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives each test a {@link Page} with empty storage, and fails the test if the page has used the network. */
final class Visitor implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
    /** Maven leaves out the tests with this tag. */
    static final String TAG = "browser";

    static final Path ROOT = Path.of(System.getProperty("bench.root", "")).toAbsolutePath();
    static final int HEIGHT = 900;

    /** This only ends a test that hangs. A busy machine can take many seconds to load a page. */
    private static final int TIMEOUT_MILLIS = 120_000;

    private static final FutureTask<Path> BOOK = new FutureTask<>(() -> Exhibition.build(ROOT));

    private final int width;
    private final Accessibility accessibility = assertDoesNotThrow(Accessibility::new);
    private final List<BrowserContext> contexts = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private final List<String> allowedOrigins = new ArrayList<>(List.of("file:", "data:"));
    private final List<String> complaints = new ArrayList<>();
    private Browser browser;
    private Page page;

    Visitor(int width) {
        this.width = width;
    }

    /** Returns the folder of the site, which the first caller builds. */
    static Path book() {
        BOOK.run();
        return assertDoesNotThrow(() -> BOOK.get());
    }

    /** @param file such as {@code 3d.html} */
    String address(String file) {
        return book().resolve(file).toUri().toString();
    }

    /** Playwright is not thread-safe, so each thread has a browser. JUnit closes them after the last test. */
    @Override
    public void beforeEach(ExtensionContext test) {
        browser = test.getRoot()
                .getStore(ExtensionContext.Namespace.create(Visitor.class))
                .computeIfAbsent(Thread.currentThread(), _ -> Exhibition.at(ROOT), Exhibition.class)
                .browser();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == Page.class;
    }

    @Override
    public Page resolveParameter(ParameterContext parameter, ExtensionContext test) {
        if (page == null) {
            page = newPage(new Browser.NewContextOptions()
                    .setViewportSize(width, HEIGHT)
                    .setPermissions(List.of("clipboard-read", "clipboard-write")));
        }
        return page;
    }

    @Override
    public void afterEach(ExtensionContext test) {
        contexts.forEach(BrowserContext::close);
        requests.removeIf(url -> allowedOrigins.stream().anyMatch(url::startsWith));
        assertEquals(List.of(), requests, "the page has used the network");
    }

    Page pageWithoutScripts() {
        return newPage(new Browser.NewContextOptions().setJavaScriptEnabled(false));
    }

    Page pageOnATouchScreen() {
        return newPage(
                new Browser.NewContextOptions().setViewportSize(width, HEIGHT).setHasTouch(true));
    }

    private Page newPage(Browser.NewContextOptions options) {
        BrowserContext context = browser.newContext(options);
        contexts.add(context);
        context.setDefaultTimeout(TIMEOUT_MILLIS);
        context.onRequest(request -> requests.add(request.url()));
        context.onConsoleMessage(message -> complaints.add(message.text()));
        context.onWebError(error -> complaints.add(error.error()));
        return context.newPage();
    }

    /** Starts {@code ./jbang play}, and opens it in the page. */
    PlayPage play(Page window, String... arguments) {
        var play = new PlayPage(ROOT, window, arguments);
        excuseRequestsTo(play.origin());
        return play;
    }

    /** Lets the test's page use a server of its own. */
    void excuseRequestsTo(String origin) {
        allowedOrigins.add(origin);
    }

    /** Requires that axe-core finds nothing in either colour scheme, and that the browser has logged no error. */
    void requireAccessible(Page window) {
        requireAccessible(window, false);
        switchTo(ColorScheme.DARK, window);
        requireAccessible(window, true);
        switchTo(ColorScheme.LIGHT, window);
    }

    /** @param onlyColours whether only the colour scheme has changed since the last call */
    void requireAccessible(Page window, boolean onlyColours) {
        assertEquals(List.of(), complaints, "the browser has logged errors");
        assertEquals("", accessibility.violations(window, onlyColours), "axe-core has found violations");
    }

    /** Waits for two frames, in which the page's scripts react to a new size or new colours. */
    static void switchTo(ColorScheme scheme, Page window) {
        window.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        window.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
    }
}
