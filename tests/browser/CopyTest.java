package browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import testing.FullRun;

/** Tests that the Copy button of a console block gives whole commands, and none of their output. */
@Tag(Visitor.TAG)
class CopyTest {
    private static final int WIDTH = 1280;

    @RegisterExtension
    final Visitor visitor = new Visitor(WIDTH);

    @Test
    void copyKeepsACommandsLinesAfterABackslash(Page page) {
        List<String> lines = copy(page, "7.html", "--node-id n2");
        assertTrue(lines.size() >= 6 && lines.getFirst().startsWith("./jbang 7 --node-id n0"), "copies " + lines);
        assertTrue(lines.get(5).equals("    --kafka-port 9094 --seeds 127.0.0.1:7946 & n2=$!"), "copies " + lines);
    }

    @Test
    void copyKeepsACommandsHereDocument(Page page) {
        List<String> lines = copy(page, "3a.html", "<<END");
        assertTrue(lines.size() == 6 && lines.getLast().equals("END"), "copies " + lines);
    }

    private List<String> copy(Page page, String file, String words) {
        page.navigate(visitor.address(file));
        Locator listing = page.locator(".listingblock", new Page.LocatorOptions().setHasText(words));
        return copy(page, listing.first());
    }

    private static List<String> copy(Page page, Locator listing) {
        listing.locator("button.copy").click();
        listing.getByText("Copied").waitFor();
        return ((String) page.evaluate("navigator.clipboard.readText()"))
                .lines()
                .toList();
    }

    @Test
    @FullRun
    void copyLeavesNoCommandOfTheCourseUnfinished(Page page) {
        page.navigate(visitor.address("index.html"));
        List<String> files = page.locator("#map a[href]").all().stream()
                .map(link -> link.getAttribute("href"))
                .toList();
        int continued = 0;
        for (String file : files) {
            page.navigate(visitor.address(file));
            page.evaluate("document.querySelectorAll('details').forEach(folded => folded.open = true)");
            for (Locator listing : page.locator(
                            ".listingblock:has(.prompt)", new Page.LocatorOptions().setHasText("\\"))
                    .all()) {
                List<String> shown =
                        listing.locator("pre code").textContent().lines().toList();
                String copied = String.join("\n", copy(page, listing));
                for (int line = 0; line < shown.size(); line++) {
                    if (shown.get(line).endsWith(" \\")) {
                        String both = shown.get(line).replaceFirst("^\\$ ", "") + "\n" + shown.get(line + 1);
                        assertTrue(copied.contains(both), file + " copies " + copied);
                        continued++;
                    }
                }
            }
        }
        assertTrue(continued > 0, "finds no command with a backslash");
    }
}
