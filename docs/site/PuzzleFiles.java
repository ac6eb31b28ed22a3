package site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the explored puzzles into the scripts that the player loads, and into the front page's list of levels.
 *
 * @param puzzles by name, as {@code docs/puzzles/Puzzles.java} describes them
 */
record PuzzleFiles(JsonNode puzzles) {
    /** Returns each puzzle's script, by file name. */
    Map<String, byte[]> scripts() {
        var scripts = new HashMap<String, byte[]>();
        for (JsonNode original : pages()) {
            JsonNode page = original.deepCopy();
            for (JsonNode design : page.get("designs")) {
                design.get("code").forEach(line -> highlight(line.asObject()));
                design.get("change").forEach(line -> highlight(line.asObject()));
            }
            String script =
                    "document.currentScript.dispatchEvent(new CustomEvent(\"puzzle\", {detail: " + page + "}));\n";
            scripts.put("puzzle-" + page.at("/heading/name").asString() + ".js", script.getBytes(UTF_8));
        }
        return scripts;
    }

    /** Replaces a line's text with its indentation and its words, because the player parses no HTML. */
    private static void highlight(ObjectNode line) {
        String text = line.remove("text").asString();
        line.put("indent", text.length() - text.stripLeading().length());
        ArrayNode words = line.putArray("words");
        Element code = new Element("pre").html(Highlighter.highlight(text.strip(), "java"));
        for (Node word : code.childNodes()) {
            String content = word instanceof TextNode plain ? plain.getWholeText() : ((Element) word).wholeText();
            words.addObject().put("style", word.attr("class")).put("text", content);
        }
    }

    /** Returns the code of a puzzle's first design, as a listing. */
    Element firstAttempt(String name) {
        var text = new StringBuilder();
        for (JsonNode line : puzzles.get(name).at("/page/designs/0/code")) {
            text.append(line.get("beginsBlock").asBoolean() ? "\n\n" : "\n");
            text.append(line.get("text").asString());
        }
        Element listing = new Element("div").addClass("listingblock");
        Element code = listing.appendElement("div").addClass("content").appendElement("pre");
        code.html(Highlighter.highlight(text.toString().strip(), "java"));
        return listing;
    }

    /** Returns the fewest moves that break a puzzle's first design, in the words of the player's buttons. */
    List<String> winningMoves(String name) {
        record Walk(int position, List<String> moves) {}
        JsonNode graph = puzzles.get(name).at("/page/designs/0/graph");
        var queue = new ArrayDeque<>(List.of(new Walk(0, List.of())));
        var reached = new HashSet<>(List.of(0));
        while (true) { // Every first attempt can be broken.
            Walk walk = queue.remove();
            JsonNode position = graph.get("positions").get(walk.position);
            if (position.hasNonNull("verdict")) {
                return walk.moves;
            }
            for (int choice = 0; choice < position.get("next").size(); choice++) {
                int next = position.get("next").get(choice).asInt();
                boolean isNew = reached.add(next);
                if (isNew) {
                    JsonNode move = graph.get("moves")
                            .get(position.get("moves").get(choice).asInt());
                    var moves = new ArrayList<>(walk.moves);
                    moves.add(move.get("action").asString() + " ("
                            + move.get("subject").asString() + ")");
                    queue.add(new Walk(next, moves));
                }
            }
        }
    }

    private List<JsonNode> pages() {
        return puzzles.valueStream()
                .sorted(Comparator.comparingInt(puzzle -> puzzle.get("order").asInt()))
                .map(puzzle -> puzzle.get("page"))
                .toList();
    }

    /** Lists the designs that can be broken. */
    Element levelList() {
        Element list = new Element("ol").addClass("puzzle-levels");
        for (JsonNode page : pages()) {
            for (int index = 0; index < page.get("designs").size(); index++) {
                if (!page.get("designs").get(index).get("kind").asString().equals("SOLUTION")) {
                    list.appendChild(level(page, index));
                }
            }
        }
        return list;
    }

    private static Element level(JsonNode page, int index) {
        JsonNode design = page.get("designs").get(index);
        String name = page.at("/heading/name").asString();
        boolean isRepair = index > 0;
        Element item = new Element("li")
                .attr("data-level", isRepair ? name + "/" + design.get("file").asString() : name);
        item.appendElement("b").text(page.at("/heading/stage").asString());
        item.appendText(" ")
                .appendElement("a")
                .attr("href", "#play2-" + name + "-" + index)
                .text(design.get("level").asString());
        String spoiled = design.get("spoiledExercise").asString();
        if (!spoiled.isEmpty()) {
            item.appendText(" ").appendElement("small").text("(gives away " + spoiled + ")");
        }
        return item;
    }
}
