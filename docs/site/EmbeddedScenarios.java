package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.report.html.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import score.Figure;
import tools.jackson.databind.JsonNode;

/**
 * Adds what the simulator has recorded to the pages. A paragraph with the role {@code scenario} or {@code puzzle} links
 * to a file in {@code docs/scenarios} or {@code docs/puzzles}. Only pages with such a paragraph load the players.
 * On a page with a puzzle, a paragraph with the role {@code levels} is followed by the list of all levels.
 */
final class EmbeddedScenarios {
    private static final String SCRIPT = "scenario.js";

    /** Has both players, so that a page without a puzzle does not load the code for one. */
    private static final String SCRIPT_WITH_PUZZLES = "puzzle.js";

    private static final String STYLE = "scenario.css";

    private final Path root;
    private boolean hasPuzzles;

    /** Null until a page needs them. */
    private JsonNode recordings;

    EmbeddedScenarios(Path root) {
        this.root = root;
    }

    /** Adds the recordings to a page whose links have been resolved. */
    void embed(Course.Entry entry, Document page) throws IOException {
        if (page.select(".paragraph.scenario, .paragraph.puzzle").isEmpty()) {
            return;
        }
        if (recordings == null) {
            recordings = new ScenarioRecordings(root).load();
        }
        for (Element paragraph : page.select(".paragraph.scenario")) {
            JsonNode recording = recordings.path("scenarios").get(linkedName(entry.source(), paragraph, "scenario"));
            // JSON has "<" only inside strings. Without that character, nothing can end the script element.
            paragraph.after(new Element("script")
                    .attr("type", "application/json")
                    .addClass("recording")
                    .appendChild(new DataNode(recording.toString().replace("<", "\\u003c"))));
        }
        for (Element paragraph : page.select(".paragraph.puzzle")) {
            addPuzzle(paragraph, linkedName(entry.source(), paragraph, "puzzle"));
        }
        for (Element paragraph : page.select(".paragraph.levels")) {
            paragraph.after(new PuzzleFiles(recordings.path("puzzles")).levelList());
        }
        addLimits(page, recordings.path("limits").path(entry.name()));
        page.head().appendElement("link").attr("rel", "stylesheet").attr("href", STYLE);
        String script = page.select(".paragraph.puzzle").isEmpty() ? SCRIPT : SCRIPT_WITH_PUZZLES;
        page.head().appendElement("script").attr("src", script).attr("defer", true);
    }

    private void addPuzzle(Element paragraph, String name) {
        hasPuzzles = true;
        paragraph.attr("data-puzzle", name);
        paragraph.appendElement("noscript").text("The puzzle needs JavaScript.");
    }

    /** Returns the code with which a puzzle begins. {@link #embed} must have seen the paragraph's page. */
    Element firstAttempt(Element paragraph) {
        return new PuzzleFiles(recordings.path("puzzles")).firstAttempt(paragraph.attr("data-puzzle"));
    }

    /** Returns the fewest moves that break a puzzle's first attempt. */
    List<String> winningMoves(Element paragraph) {
        return new PuzzleFiles(recordings.path("puzzles")).winningMoves(paragraph.attr("data-puzzle"));
    }

    /** Gives each column of a slider's table the stage's limit, if it has one. */
    private static void addLimits(Document page, JsonNode limits) {
        Map<String, String> namesByHeading = Map.of(
                Figure.SERVERS.label(), "serverMessagesPerOp",
                Figure.P50.label(), "medianMillis",
                Figure.MAX.label(), "maxMillis");
        for (Element heading : page.select(".knob-runs th")) {
            JsonNode limit = limits.path(namesByHeading.getOrDefault(heading.text(), ""));
            if (limit.isNumber()) {
                heading.attr("data-limit", limit.toString());
            }
        }
    }

    private String linkedName(Path source, Element paragraph, String role) {
        List<String> targets = paragraph.select("a").eachAttr("href");
        String folder = role + "s";
        for (String name : recordings.path(folder).propertyNames()) {
            if (targets.contains(Links.sourcePage(Path.of("docs", folder, name + ".java")))) {
                return name;
            }
        }
        throw new BrokenBook(List.of(source + ":" + Press.lineWith("[." + role, root.resolve(source))
                + ": this paragraph must link to a " + role + " that is listed in ALL, in docs/" + folder));
    }

    /** Returns the players' files by name, if any page needs them. */
    Map<String, byte[]> files() throws IOException {
        if (recordings == null) {
            return Map.of();
        }
        String style = ReportPage.viewStyle(root) + theme(STYLE) + theme("puzzle.css") + theme("slide-player.css");
        var files = new HashMap<String, byte[]>();
        files.put(SCRIPT, withView(theme(SCRIPT)));
        if (hasPuzzles) {
            String player = theme("puzzle-graph.js")
                    + theme("puzzle-levels.js")
                    + theme("puzzle.js")
                    + theme("puzzle-frames.js");
            files.put(SCRIPT_WITH_PUZZLES, withView(theme(SCRIPT) + player));
            files.putAll(new PuzzleFiles(recordings.path("puzzles")).scripts());
        }
        files.put(STYLE, style.replaceAll("(?sm)/\\*.*?\\*/|^ +", "").getBytes(UTF_8)); // without comments and indents
        return files;
    }

    private byte[] withView(String players) throws IOException {
        String script = "(() => {\n\"use strict\";\n" + ReportPage.viewScript(root) + players + "})();\n";
        return script.replaceAll("(?sm)^ */\\*\\*.*?\\*/", "").getBytes(UTF_8); // without its JSDoc
    }

    private String theme(String name) throws IOException {
        return Files.readString(root.resolve("docs/theme").resolve(name));
    }
}
