package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.report.html.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import tools.jackson.databind.JsonNode;

/**
 * Puts a recording after each paragraph that has the role {@code scenario} and links to a file in {@code
 * docs/scenarios}. Only pages with such a paragraph load the player.
 */
final class EmbeddedScenarios {
    private static final String SCRIPT = "scenario.js";
    private static final String STYLE = "scenario.css";

    private final Path root;

    /** Null until a page needs them. */
    private JsonNode recordings;

    EmbeddedScenarios(Path root) {
        this.root = root;
    }

    /** Adds the recordings to a page whose links have been resolved. */
    void embed(Path source, Document page) throws IOException {
        List<Element> paragraphs = page.select(".paragraph.scenario");
        if (paragraphs.isEmpty()) {
            return;
        }
        if (recordings == null) {
            recordings = new ScenarioRecordings(root).load();
        }
        for (Element paragraph : paragraphs) {
            // JSON has "<" only inside strings. Without that character, nothing can end the script element.
            String json = linkedRecording(source, paragraph).toString().replace("<", "\\u003c");
            paragraph.after(new Element("script")
                    .attr("type", "application/json")
                    .addClass("recording")
                    .appendChild(new DataNode(json)));
        }
        page.head().appendElement("link").attr("rel", "stylesheet").attr("href", STYLE);
        page.head().appendElement("script").attr("src", SCRIPT).attr("defer", true);
    }

    private JsonNode linkedRecording(Path source, Element paragraph) {
        List<String> targets = paragraph.select("a").eachAttr("href");
        for (String name : recordings.propertyNames()) {
            if (targets.contains(Links.sourcePage(Path.of("docs/scenarios", name + ".java")))) {
                return recordings.get(name);
            }
        }
        throw new BrokenBook(List.of(source + ":" + Press.lineWith("[.scenario]", root.resolve(source))
                + ": this paragraph must link to a scenario that is listed in " + ScenarioRecordings.RECORDER));
    }

    /** Returns the player's files by name, if any page needs them. */
    Map<String, byte[]> files() throws IOException {
        if (recordings == null) {
            return Map.of();
        }
        String script = "(() => {\n\"use strict\";\n" + ReportPage.viewScript(root) + theme(SCRIPT) + "})();\n";
        String style = ReportPage.viewStyle(root) + theme(STYLE);
        return Map.of(SCRIPT, script.getBytes(UTF_8), STYLE, style.getBytes(UTF_8));
    }

    private String theme(String name) throws IOException {
        return Files.readString(root.resolve("docs/theme").resolve(name));
    }
}
