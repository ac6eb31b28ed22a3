package browser;

import static browser.Visitor.require;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;

/** Tests that the Copy button of a console block gives whole commands, and none of their output. */
record CopyTest(Visitor visitor, Exhibition exhibition) {
    private static final int WIDTH = 1280;

    void run(boolean isFullRun) {
        try (BrowserContext context = visitor.context(WIDTH)) {
            Page page = context.newPage();
            visitor.test("Copy keeps a command's lines after a backslash", page, this::copyContinued);
            visitor.test("Copy keeps a command's here-document", page, this::copyHereDocument);
            if (isFullRun) {
                visitor.test("Copy leaves no command of the course unfinished", page, this::copyAll);
            }
        }
    }

    private void copyContinued(Page page) throws Visitor.Wrong {
        List<String> lines = copy(page, "7.html", "--node-id n2");
        require(lines.size() >= 6 && lines.getFirst().startsWith("./jbang 7 --node-id n0"), "copies " + lines);
        require(lines.get(5).equals("    --kafka-port 9094 --seeds 127.0.0.1:7946 & n2=$!"), "copies " + lines);
    }

    private void copyHereDocument(Page page) throws Visitor.Wrong {
        List<String> lines = copy(page, "3a.html", "<<END");
        require(lines.size() == 6 && lines.getLast().equals("END"), "copies " + lines);
    }

    private List<String> copy(Page page, String file, String words) {
        page.navigate(exhibition.address(file));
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

    private void copyAll(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("index.html"));
        List<String> files = page.locator("#map a[href]").all().stream()
                .map(link -> link.getAttribute("href"))
                .toList();
        int continued = 0;
        for (String file : files) {
            page.navigate(exhibition.address(file));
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
                        require(copied.contains(both), file + " copies " + copied);
                        continued++;
                    }
                }
            }
        }
        require(continued > 0, "finds no command with a backslash");
    }
}
