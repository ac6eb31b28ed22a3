package browser;

import static browser.Visitor.require;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the puzzles. Building the book has played some games in the simulator, and the page must show the same. */
record PuzzleTests(Visitor visitor, Exhibition exhibition, Path root) {
    private static final List<String> CHAPTERS = List.of("3c", "4", "5b", "5c", "6b", "8a", "8b", "8c");
    private static final List<String> SAMPLE_CHAPTERS = List.of("3c", "8b");
    private static final int SAMPLE_GAMES = 2;
    private static final int PHONE_WIDTH = 400;
    private static final int MAX_COMPRESSED_BYTES = 300_000;

    /** Presses a move's button, and returns what the page shows then, as a {@link Shown}. */
    private static final String MOVE = """
        (puzzle, label) => {
          const all = (selector, parent = puzzle) => [...parent.querySelectorAll(selector)];
          all(".puzzle-row button").find(each => each.ariaLabel === label).click();
          const valuesIn = field => (field.title ? [field] : all(".cell", field)).map(each => each.title);
          return JSON.stringify({
            moves: all(".puzzle-row button").map(each => each.ariaLabel),
            arrows: all(".flight:not(.dropped)").length,
            values: all(".cluster-state [data-field]").flatMap(field => valuesIn(field)
              .map(value => `${field.dataset.node} ${field.dataset.field} ${value.replace("Committed: ", "")}`)).sort(),
            results: all(".puzzle-results li").map(each => each.textContent),
            verdict: all(".puzzle-verdict").map(each => each.textContent.replace(/^.*?this rule: /, "")).join(),
          });
        }\
        """;

    private record Shown(List<String> moves, int arrows, List<String> values, List<String> results, String verdict) {}

    void run(boolean isFullRun) {
        JsonNode recorded = JsonMapper.shared()
                .readTree(root.resolve("build/scenarios.json"))
                .findPath("puzzles");
        try (BrowserContext context = visitor.context(PHONE_WIDTH)) {
            Page page = context.newPage();
            visitor.test("a puzzle is solved by keyboard, shared and remembered", page, this::solve);
            visitor.test("a puzzle shows a shortest win, and survives a wrong link", page, this::askForHelp);
            int games = isFullRun ? Integer.MAX_VALUE : SAMPLE_GAMES;
            for (String chapter : isFullRun ? CHAPTERS : SAMPLE_CHAPTERS) {
                visitor.test(
                        "the puzzle of " + chapter + " agrees with the simulator",
                        page,
                        _ -> replay(page, chapter, recorded, games));
            }
        }
    }

    private void replay(Page page, String chapter, JsonNode recorded, int games) throws Visitor.Wrong {
        page.navigate(exhibition.address(chapter + ".html"));
        String name = page.getAttribute("[data-puzzle]", "data-puzzle");
        int bytes = compressedSizeOf("puzzle-" + name + ".js", "puzzle.js", "scenario.css");
        require(bytes <= MAX_COMPRESSED_BYTES, "loads " + bytes + " compressed bytes");
        require(page.locator("script[src^=puzzle-]").count() == 0, "loads before it is reached");
        Locator puzzle = page.locator(".puzzle-player");
        puzzle.scrollIntoViewIfNeeded();
        List<String> shownFields = texts(recorded.get(name).at("/page/fields"));
        for (int design = 0; design < 2; design++) {
            puzzle.locator("input[type=radio]").nth(design).check();
            for (JsonNode game : recorded.get(name)
                    .get("samples")
                    .get(design)
                    .valueStream()
                    .limit(games)
                    .toList()) {
                puzzle.locator("button:text-is('Start again')").click();
                for (int i = 0; i < game.get("moves").size(); i++) {
                    String json = (String)
                            puzzle.evaluate(MOVE, labelOf(game.get("moves").get(i)));
                    Shown shown = JsonMapper.shared().readValue(json, Shown.class);
                    Shown expected = expected(game.get("positions").get(i), shownFields);
                    require(shown.equals(expected), page.url() + " shows\n" + shown + "\ninstead of\n" + expected);
                }
            }
        }
    }

    private static Shown expected(JsonNode position, List<String> shownFields) {
        var values = new ArrayList<String>();
        for (JsonNode field : position.get("fields")) {
            String server = field.get("server").asString();
            String name = field.get("name").asString();
            if (server.endsWith("-kv") || shownFields.stream().anyMatch(name::startsWith)) {
                texts(field.get("elements")).forEach(value -> values.add(server + " " + name + " " + value));
            }
        }
        JsonNode verdict = position.get("verdict");
        return new Shown(
                position.get("moves").valueStream().map(PuzzleTests::labelOf).toList(),
                position.get("flights").size(),
                values.stream().sorted().toList(),
                texts(position.get("results")),
                verdict.isNull()
                        ? ""
                        : verdict.get("rule").asString().replace("`", "") + "The judge: "
                                + verdict.get("evidence").asString());
    }

    private static String labelOf(JsonNode move) {
        return move.get("subject").asString() + ": " + move.get("action").asString();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    private void solve(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("index.html"));
        page.locator("button:text-is('Drop')").first().focus();
        List.of("Enter", "Enter", "Enter").forEach(page.keyboard()::press);
        require(page.textContent(".puzzle-verdict").contains("No value is lost"), "names no rule");
        visitor.requireAccessible(page);

        page.navigate(page.url().replace("index.html", "3c.html"));
        page.locator(".puzzle-verdict").waitFor();
        require(page.isVisible(".puzzle-solved"), "has forgotten the win");
        page.click("button:text-is('Undo')");
        require(!page.isVisible(".puzzle-verdict"), "does not undo the last move");
    }

    private void askForHelp(Page page) throws Visitor.Wrong {
        page.navigate(exhibition.address("5c.html") + "#play1-0.99");
        page.getByText("Move 1 of this link is not possible").waitFor();
        page.click("button:text-is('Hint')");
        require(page.textContent(".puzzle-note").contains("an offset"), "gives no hint");
        page.getByText("The shortest win has 3 moves").waitFor();
        page.click("button:text-is('Show me')", new Page.ClickOptions().setClickCount(3));
        require(!page.isVisible(".puzzle-solved"), "counts a shown win as solved");
        page.getByText("Now try the solution").click();
        require(page.textContent(".puzzle-scope").contains("proves nothing"), "claims too much for the solution");
    }

    private int compressedSizeOf(String... files) {
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            for (String file : files) {
                Files.copy(exhibition.book().resolve(file), gzip);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.size();
    }
}
