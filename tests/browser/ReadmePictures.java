///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS com.microsoft.playwright:playwright:1.66.1
//DEPS org.slf4j:slf4j-nop:2.0.20
//SOURCES Exhibition.java
//SOURCES PlayPage.java PlayServer.java
//MAIN browser.ReadmePictures

package browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Takes the pictures that README.adoc shows, of the book, a puzzle and play, and leaves them in {@code docs/images/}:
 * {@code ./jbang run tests/browser/ReadmePictures.java}, in the clone's top folder. It needs a Chromium, as {@code test-book}
 * does.
 */
final class ReadmePictures {
    private static final int WIDTH = 1080;
    private static final int HEIGHT = 660;
    private static final double SHARPNESS = 1.5; // pixels of the picture a pixel of the page

    private final Path root = Path.of("").toAbsolutePath();

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new ReadmePictures().take();
    }

    private void take() throws IOException, InterruptedException {
        try (var exhibition = Exhibition.open(root)) {
            var chapter = page(exhibition, ColorScheme.LIGHT);
            chapter.navigate(exhibition.address("3d.html"));
            save(chapter.screenshot(), "readme-chapter.png");

            var puzzle = page(exhibition, ColorScheme.LIGHT);
            puzzle.navigate(exhibition.address("index.html"));
            puzzle.getByText("Deliver", new Page.GetByTextOptions().setExact(true))
                    .first()
                    .click();
            save(puzzle.locator(".puzzle-player").screenshot(), "readme-puzzle.png");

            takePlay(page(exhibition, ColorScheme.LIGHT));
        } catch (Exhibition.Closed e) {
            System.err.println(e.getMessage());
            System.exit(e.exit());
        }
    }

    /** Raft's old leader is cut off, and its log has diverged from the new leader's. */
    private void takePlay(Page page) throws IOException {
        page.setViewportSize(1366, HEIGHT);
        try (var play = new PlayPage(root, page, "8c")) {
            play.press("Pause", "Start over", "Skip 1 s");
            String oldLeader = play.leader();
            page.getByLabel("Operation").selectOption("write");
            page.getByLabel("Node that gets the request").selectOption(oldLeader);
            play.press("Send", "Skip 1 s", "Act on " + oldLeader, "Isolate " + oldLeader, "Send", "Skip 1 s");
            page.getByLabel("Node that gets the request").selectOption(oldLeader.equals("n0") ? "n1" : "n0");
            play.press("Send", "Skip 1 s", "Next event");
            save(page.screenshot(), "readme-play.png");
        }
    }

    private static Page page(Exhibition exhibition, ColorScheme scheme) {
        return exhibition
                .browser()
                .newContext(new Browser.NewContextOptions()
                        .setViewportSize(WIDTH, HEIGHT)
                        .setDeviceScaleFactor(SHARPNESS)
                        .setColorScheme(scheme))
                .newPage();
    }

    private void save(byte[] picture, String name) throws IOException {
        Path file = Files.write(root.resolve("docs/images").resolve(name), picture);
        System.out.println(root.relativize(file));
    }
}
