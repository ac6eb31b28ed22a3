package browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.BoundingBox;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import testing.Matrix;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests the puzzles. Building the book has played some games in the simulator, and the page must show the same. */
@Tag(Visitor.TAG)
@Order(2)
class PuzzleTest {
    private static final JsonNode RECORDED = storedPuzzles();
    private static final int SAMPLE_GAMES = 1;
    private static final int PHONE_WIDTH = 400;
    private static final int PHONE_HEIGHT = 740;
    private static final int MAX_COMPRESSED_BYTES = 300_000;
    private static final int MAX_CODE_LINES = 25;

    /** Presses a move's button, and returns what the page shows then, as a {@link Shown}. */
    private static final String MOVE = """
        (puzzle, label) => {
          const all = (selector, parent = puzzle) => [...parent.querySelectorAll(selector)];
          all(".puzzle-row button").find(each => each.ariaLabel === label).click();
          const valuesIn = field => (field.title ? [field] : all(".cell", field)).map(each => each.title);
          return JSON.stringify({
            moves: all(".puzzle-row button").map(each => each.ariaLabel),
            arrows: new Set(all(".flight:not(.dropped) circle").map(each => each.getAttribute("transform"))).size,
            values: all(".cluster-state [data-field]").flatMap(field => valuesIn(field)
              .map(value => `${field.dataset.node} ${field.dataset.field} ${value.replace("Committed: ", "")}`)).sort(),
            results: all(".puzzle-results li").map(each => each.textContent),
            litLines: all(".puzzle-code .lit").map(line => [...line.children].map(each => each.textContent).join(": ")),
            effect: all(".puzzle-effect").map(each => each.textContent).join(),
            story: all(".puzzle-story").map(each => each.textContent).join(),
          });
        }\
        """;

    private static final String IS_EFFECT_IN_VIEW = """
        puzzle => {
          const copies = [...puzzle.querySelectorAll(".puzzle-last-move .lit")];
          const boxes = [...copies, ...puzzle.querySelectorAll(".puzzle-row, .puzzle-effect:not(.puzzle-spoken)")]
            .map(each => each.getBoundingClientRect());
          return copies.length === puzzle.querySelectorAll(".puzzle-code .lit").length
            && boxes.every(box => box.width > 1 && box.top > -1 && box.bottom < innerHeight + 1);
        }\
        """;

    private record Shown(
            List<String> moves,
            int arrows,
            List<String> values,
            List<String> results,
            List<String> litLines,
            String effect,
            String story) {}

    @RegisterExtension
    final Visitor visitor = new Visitor(PHONE_WIDTH);

    @BeforeEach
    void useAPhone(Page page) {
        page.setViewportSize(PHONE_WIDTH, PHONE_HEIGHT);
    }

    static List<String> puzzles() {
        return Matrix.named(RECORDED.propertyNames(), "LoseAValue$", "OverwriteAMajority$");
    }

    /** Returns the recordings of the puzzles, by name. */
    private static JsonNode storedPuzzles() {
        ObjectNode puzzles = JsonMapper.shared().createObjectNode();
        for (File file : Visitor.ROOT
                .resolve("docs/measured/recordings/puzzles")
                .toFile()
                .listFiles()) {
            puzzles.set(
                    file.getName().replace(".json", ""),
                    JsonMapper.shared().readTree(file).get("data"));
        }
        return puzzles;
    }

    @Test
    void noPuzzleIsWonByItsFirstButtonsOrHasTooMuchCode() {
        for (JsonNode puzzle : RECORDED) {
            for (JsonNode design : puzzle.at("/page/designs")) {
                String file = design.get("file").asString();
                assertTrue(design.get("code").size() <= MAX_CODE_LINES, file + " shows too much code");
                JsonNode positions = design.at("/graph/positions");
                JsonNode position = positions.get(0);
                while (!position.get("next").isEmpty()) {
                    position = positions.get(position.at("/next/0").asInt());
                }
                assertTrue(position.get("verdict").isNull(), "pressing the first button breaks " + file);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("puzzles")
    void aPuzzleAgreesWithTheSimulator(String name, Page page) throws IOException {
        JsonNode recorded = RECORDED.get(name);
        int games = Matrix.isFullRun() ? Integer.MAX_VALUE : SAMPLE_GAMES;
        int bytes = compressedSizeOf("puzzle-" + name + ".js", "puzzle.js", "scenario.css");
        assertTrue(bytes <= MAX_COMPRESSED_BYTES, "loads " + bytes + " compressed bytes");
        Locator puzzle = page.locator(".puzzle-player");
        JsonNode designs = recorded.at("/page/designs");
        for (int index = 0; index < designs.size(); index++) {
            JsonNode design = designs.get(index);
            page.navigate(visitor.address("index.html") + "#play2-" + name + "-" + index);
            page.waitForURL(url -> url.endsWith(design.get("checksum").asString()));
            for (JsonNode game : recorded.get("samples")
                    .get(index)
                    .valueStream()
                    .limit(games)
                    .toList()) {
                puzzle.locator("button:text-is('Start again')").click();
                for (JsonNode step : game.get("steps")) {
                    String json = (String) puzzle.evaluate(MOVE, labelOf(step.get("move")));
                    Shown shown = JsonMapper.shared().readValue(json, Shown.class);
                    Shown expected = expected(step, design);
                    assertTrue(shown.equals(expected), page.url() + " shows\n" + shown + "\ninstead of\n" + expected);
                    assertTrue((Boolean) puzzle.evaluate(IS_EFFECT_IN_VIEW), page.url() + " hides what the move did");
                }
            }
        }
    }

    private static Shown expected(JsonNode step, JsonNode design) {
        JsonNode position = step.get("position");
        List<String> shownFields = texts(design.at("/setup/fields"));
        var values = new ArrayList<String>();
        for (JsonNode field : position.get("fields")) {
            String server = field.get("server").asString();
            String name = field.get("name").asString();
            if (server.endsWith("-kv") || shownFields.stream().anyMatch(name::startsWith)) {
                texts(field.get("elements")).forEach(value -> values.add(server + " " + name + " " + value));
            }
        }
        var litLines = new ArrayList<String>();
        for (JsonNode lit : step.get("lines")) {
            JsonNode line = design.get("code").get(lit.get("index").asInt());
            litLines.add(String.join(" ", texts(lit.get("nodes"))) + ": "
                    + line.get("text").asString().strip());
        }
        return new Shown(
                position.get("moves").valueStream().map(PuzzleTest::labelOf).toList(),
                position.get("flights").size(),
                values.stream().sorted().toList(),
                texts(position.get("results")),
                litLines,
                step.get("effect").asString().replace("`", ""),
                position.at("/verdict/story").asString("").replace("`", ""));
    }

    private static String labelOf(JsonNode move) {
        return move.get("subject").asString() + ": " + move.get("action").asString();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    @Test
    void aPuzzleIsSolvedByKeyboardSharedAndRemembered(Page page) {
        page.navigate(visitor.address("index.html"));
        BoundingBox lastMove = page.locator(".puzzle-row").last().boundingBox();
        assertTrue(lastMove.y + lastMove.height <= PHONE_HEIGHT, "has moves below a phone's first screen");
        page.locator("button:text-is('Drop')").first().focus();
        List.of("Enter", "Enter", "Enter").forEach(page.keyboard()::press);
        assertTrue(page.textContent(".puzzle-story").contains("n1 miss 7"), "does not say who missed what");
        assertTrue(page.textContent(".puzzle-rule").contains("final reads"), "names no rule");
        assertTrue(page.locator(".puzzle-levels .puzzle-solved").count() == 1, "does not tick the level");
        visitor.requireAccessible(page);

        page.navigate(page.url().replace("index.html", "3c.html"));
        page.locator(".puzzle-verdict").waitFor();
        assertTrue(page.isVisible(".puzzle-title .puzzle-solved"), "has forgotten the win");
        page.click("button:text-is('Undo')");
        assertTrue(!page.isVisible(".puzzle-verdict"), "does not undo the last move");
    }

    @Test
    void aPuzzleOffersRepairsAndThenTheNextLevel(Page page) {
        page.navigate(visitor.address("3c.html"));
        assertTrue(page.locator("script[src^=puzzle-]").count() == 0, "loads before it is reached");
        page.locator(".puzzle-player").scrollIntoViewIfNeeded();
        pressShowMe(page, 3);
        assertTrue(
                page.textContent(".puzzle-onward > :first-child").contains("3c-bug"), "does not warn before it offers");
        page.getByText("Next level: which change repairs this?").click();
        visitor.requireAccessible(page);
        page.getByLabel("Attack: Retry from an outbox").click();
        page.getByText("Nothing breaks this").click();
        assertTrue(page.textContent(".puzzle-note").contains("5 moves"), "accepts a wrong repair");

        page.getByText("Other repairs").click();
        page.getByLabel("Attack: Retry in one task").click();
        assertTrue(!page.innerText(".puzzle-player").contains("3c.java"), "gives the solution away");
        page.getByText("Nothing breaks this").click();
        assertTrue(page.textContent(".puzzle-verdict").contains("proves nothing"), "claims too much for the solution");
        assertTrue(page.locator(".puzzle-onward :focus").count() == 1, "loses the focus");
        assertTrue(page.getByText("Read this puzzle's chapter").count() == 0, "offers the chapter that it is in");
        page.getByText("Next level: Miss an add").click();
        page.getByText("Make the final read at n1 miss an add.").waitFor();
        assertTrue(!page.isVisible("[data-puzzle]"), "links to the source of another puzzle");
    }

    @Test
    void everyRepairWarnsBeforeItsHint(Page page) {
        for (int repair = 1; repair <= 2; repair++) {
            page.navigate(visitor.address("index.html") + "#play2-OvertakeACopy-" + repair);
            page.locator(".puzzle-title:has-text('%s')".formatted(repair == 1 ? "Reply only" : "Claim a slot"))
                    .waitFor();
            page.dblclick("button:text-is('Hint')");
            assertTrue(page.textContent(".puzzle-note").contains("Press again"), "does not warn");
            assertTrue(!page.isVisible(".puzzle-verdict"), "gives the solution away");
        }
        String text = page.innerText(".puzzle-player");
        assertTrue(!text.contains("`") && !text.contains("counter"), text);

        page.click("button:text-is('Hint')");
        assertTrue(page.isVisible(".puzzle-verdict"), "keeps the answer back");
        assertTrue(!page.isVisible(".puzzle-title .puzzle-solved"), "counts a shown answer as found");

        assertTrue(page.textContent(".puzzle-unticked").contains("start again"), "does not say how to get the tick");
        page.click("button:text-is('Start again')");
        page.click("button:text-is('Nothing breaks this')");
        assertTrue(page.isVisible(".puzzle-title .puzzle-solved"), "gives no tick");
    }

    @Test
    void aLegendExplainsOnlyWhatItsRepairHas(Page page) {
        assertTrue(!legendOf("OvertakeACopy-1", "Reply only", page).contains("tryClaim"), "explains slots");
        assertTrue(legendOf("OvertakeACopy-2", "Claim a slot", page).contains("tryClaim"), "omits slots");
        assertTrue(!legendOf("SkipAMessage-1", "Hold new", page).contains("promisedTime"), "explains promises");
        assertTrue(legendOf("SkipAMessage-3", "Catch up", page).contains("promisedTime"), "omits promises");
    }

    private String legendOf(String level, String title, Page page) {
        page.navigate(visitor.address("index.html") + "#play2-" + level);
        page.locator(".puzzle-title:has-text('" + title + "')").waitFor();
        return page.textContent(".puzzle-legend");
    }

    @Test
    void aSkipThatIsNoWinYetGetsARemark(Page page) {
        page.navigate(visitor.address("index.html") + "#play2-OvertakeACopy-1");
        List<String> moves = List.of("Producer A", "cas", "Producer B", "cas", "Consumer");
        for (String subject : moves) {
            page.locator(".puzzle-row:has-text('" + subject + "') button")
                    .first()
                    .click();
        }
        assertTrue(page.textContent(".puzzle-effect").contains("skipped offset 1"), page.innerText(".puzzle-player"));
    }

    @Test
    void theRightRepairIsRemembered(Page page) {
        page.navigate(visitor.address("index.html") + "#play2-OvertakeACopy-2");
        page.getByText("Nothing breaks this").click();
        page.reload();

        page.getByText("This is the solution.").waitFor();
        page.getByText("Attack another repair").click();
        assertTrue(page.textContent(".puzzle-repair .puzzle-solved").contains("Nothing breaks this"), "has no tick");
    }

    @Test
    void aLogShowsTheGapBetweenTwoOffsets(Page page) {
        page.navigate(visitor.address("index.html") + "#play2-SkipAMessage-0");
        page.getByLabel("Producer at n0").click();
        page.getByLabel("Producer at n0").click();

        List<String> offsets = page.locator(".log-table [scope=col]").allTextContents();
        assertTrue(offsets.subList(1, 4).equals(List.of("2", "3", "4")), "the columns are " + offsets);
    }

    @Test
    void aPuzzleShowsAShortestWinAndSurvivesAWrongLink(Page page) {
        page.navigate(visitor.address("index.html"));
        page.navigate(visitor.address("3c.html") + "#play2-SkipAMessage-0-old.1");
        page.getByText("This puzzle has changed").waitFor();
        page.navigate(page.url() + ".99");
        page.getByText("Move 1 of this link is not possible").waitFor();
        page.locator("button:text-is('Hint')").last().click();
        assertTrue(page.textContent(".puzzle-note").contains("The shortest win has 4 moves"), "gives no hint");
        pressShowMe(page, 4);
        assertTrue(page.isVisible(".puzzle-verdict"), "shows no win");
        pressShowMe(page, 1);
        assertTrue(page.isVisible(".puzzle-verdict"), "wipes the win");
        assertTrue(!page.isVisible(".puzzle-solved"), "counts a shown win as solved");
        assertTrue(page.isVisible(".puzzle-unticked"), "does not say why the level has no tick");
    }

    @Test
    void aPuzzlesButtonsStayUnderThePointer(Page page) {
        page.navigate(visitor.address("index.html") + "#play2-LoseAValue-0");
        page.locator("button:text-is('Drop')").first().dblclick();
        assertTrue(page.getByText("Move 1:").isVisible(), "a double click makes two moves");
        for (String tool : List.of("Show me", "Show me", "Undo", "Undo", "Undo", "Hint")) {
            Locator button = page.locator("button:text-is('" + tool + "')");
            button.scrollIntoViewIfNeeded();
            BoundingBox before = button.boundingBox();
            button.click();
            BoundingBox after = button.boundingBox();
            assertTrue(before.x == after.x && before.y == after.y, tool + " moves away");
        }
        page.locator("button:text-is('Show me')").dblclick();
        assertTrue(page.getByText("Move 2:").isVisible(), "a button that stays ignores a second click");
    }

    @Test
    @FullRun
    void aFingerCanTellDeliverFromDrop() {
        Page phone = visitor.pageOnATouchScreen();
        phone.navigate(visitor.address("index.html"));
        Locator row = phone.locator(".puzzle-row").first();
        BoundingBox deliver = row.getByText("Deliver").boundingBox();
        double gap = row.getByText("Drop").boundingBox().x - deliver.x - deliver.width;
        assertTrue(deliver.height >= 44 && gap > 10, "is " + deliver.height + " px high, and " + gap + " px away");
    }

    @Test
    void aPuzzlesLowestRepairOpensAtItsGoal(Page page) {
        page.navigate(visitor.address("index.html") + "#play2-SkipAMessage-1");
        page.getByText("Other repairs").click();
        page.getByLabel("Attack:").last().click();
        for (String part : List.of(".puzzle-goal", ".puzzle-row")) {
            double top = page.locator(part).first().boundingBox().y;
            assertTrue(top >= 0 && top < PHONE_HEIGHT, part + " is at " + top + " px");
        }
    }

    @Test
    void aPuzzlesEndingIsOnALowScreen(Page page) {
        page.setViewportSize(1366, 640);
        page.navigate(visitor.address("5c.html") + "#play2-TrustAStaleCache-0");
        Locator moves = page.locator(".puzzle-row button");
        moves.last().waitFor();
        while (moves.count() > 0) {
            moves.last().press("Enter");
        }
        PlaywrightAssertions.assertThat(page.locator(":focus:has-text('The run is over')"))
                .isInViewport();

        page.locator("button:text-is('Start again')").click();
        Locator win = page.getByText("You win");
        while (win.count() == 0) {
            pressShowMe(page, 1);
        }
        PlaywrightAssertions.assertThat(win).isInViewport();
    }

    @Test
    void aPuzzlesBrokenRuleKeepsItsLink(Page page) {
        page.navigate(visitor.address("index.html") + "#play2-SeeHalfATransaction-0-452dz3.0.1.1");
        assertTrue(page.getAttribute(".puzzle-rule a", "href").equals("consistency-models.html"), "links elsewhere");
    }

    @Test
    void aLinkFindsItsPuzzleOnAPageThatHasTwo(Page page) throws IOException {
        PuzzleHistoryTest.openWithTwoPuzzles(page, visitor);
        Locator frames = page.locator(".puzzle-player");
        page.evaluate("location.hash = 'play2-SkipAMessage-1'");
        frames.last().getByText("Repair: Hold new messages back").waitFor();
        page.evaluate("location.hash = 'play2-LoseAValue-0'");
        frames.first().locator(".puzzle-goal:focus").waitFor();
        assertTrue(frames.last().textContent().contains("Hold new messages back"), "has replaced the other puzzle");
    }

    private static void pressShowMe(Page page, int times) {
        for (int press = 0; press < times; press++) {
            page.locator("button:text-is('Show me')").last().click();
        }
    }

    private int compressedSizeOf(String... files) throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            for (String file : files) {
                Files.copy(Visitor.book().resolve(file), gzip);
            }
        }
        return compressed.size();
    }
}
