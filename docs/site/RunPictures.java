package site;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Runs what a chapter has pictures of. Its head has the command, and the command's name says what is drawn. */
public final class RunPictures {
    private final Checks checks;

    /**
     * @param root the clone's top folder
     * @param out is told each command
     */
    public RunPictures(Path root, PrintWriter out) {
        this.checks = new Checks(root, out);
    }

    /** Runs the recipe's command. */
    public RunPicture picture(Recipe recipe) throws IOException {
        var words = recipe.arguments();
        if (recipe.name().startsWith("growth")) {
            return new Growth(checks.scores(words));
        }
        return switch (recipe.name()) {
            case "waits" -> new Waits(histories(words, new ArrayList<>()));
            case "reads" -> new Reads(checks.history(words, new ArrayList<>()));
            case "offsets" -> new Offsets(checks.history(words, new ArrayList<>()), seconds(words));
            case "losses" -> Losses.measured(checks, words);
            case "sizes" -> Sizes.measured(checks, byNode(words), seconds(words));
            default -> {
                var console = new ArrayList<String>();
                var histories = histories(words, console);
                var picture = new OverTime(recipe.page(), Transcript.of(console).spells());
                histories.forEach(picture::add);
                yield picture;
            }
        };
    }

    /** How long clients write, where a picture ends: what comes after is only to see what has become of it. */
    private static int seconds(List<String> words) {
        int option = words.indexOf("--time-limit");
        if (option < 0)
            throw new BrokenBook(List.of("name the --time-limit of ./jbang check " + String.join(" ", words)));
        return Integer.parseInt(words.get(option + 1));
    }

    /**
     * By the names of the nodes among {@code words}.
     *
     * @param console gets all that happens in the first run: when the network is cut, the seed decides for all
     */
    private Map<String, List<JsonNode>> histories(List<String> words, List<String> console) throws IOException {
        var histories = new LinkedHashMap<String, List<JsonNode>>();
        for (var node : byNode(words).entrySet()) {
            var command = new ArrayList<>(node.getValue());
            if (console.isEmpty()) command.add("--trace");
            histories.put(node.getKey(), checks.history(command, console));
        }
        return histories;
    }

    /** The command for each of the nodes among {@code words}, by the node's name. */
    private static Map<String, List<String>> byNode(List<String> words) {
        var commands = new LinkedHashMap<String, List<String>>();
        for (var node : words.stream().filter(word -> word.endsWith(".java")).toList())
            commands.put(
                    node.replaceAll(".*/|\\.java$", ""),
                    words.stream()
                            .filter(word -> !word.endsWith(".java") || word.equals(node))
                            .toList());
        return commands;
    }
}
