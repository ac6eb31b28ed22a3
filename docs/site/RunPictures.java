package site;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Runs what a chapter has pictures of. Its head has the command, and the command's name says what is drawn. */
public final class RunPictures {
    private static final Pattern LOAD = Pattern.compile("plot-load(?:-at-(\\d+))?");

    private final Checks checks;

    public RunPictures(Checks checks) {
        this.checks = checks;
    }

    /** Runs the recipe's command. */
    public RunPicture picture(Recipe recipe) throws IOException {
        var words = recipe.arguments();
        if (recipe.name().startsWith("plot-growth")) {
            return new Growth(checks.output("score", words, "--json").json());
        }
        Matcher load = LOAD.matcher(recipe.name());
        if (load.matches()) {
            Optional<BigDecimal> rate = Optional.ofNullable(load.group(1)).map(BigDecimal::new);
            return UnderLoad.of(checks.output("score", words, "--json").json(), rate);
        }
        return switch (recipe.name()) {
            case "plot-waits" -> waits(words);
            case "plot-reads" -> new Reads(history(words));
            case "plot-offsets" -> new Offsets(history(words), seconds(words));
            case "plot-losses" -> Losses.measured(checks, words);
            case "plot-over-time" -> overTime(recipe);
            default ->
                throw new BrokenBook(List.of("page " + recipe.page() + ": there is no :" + recipe.name()
                        + ":. Choose a kind of plot from the attributes in docs/site/package-info.java."));
        };
    }

    /** How long clients write, where a picture ends: what comes after is only to see what has become of it. */
    private static int seconds(List<String> words) {
        int option = words.indexOf("--time-limit");
        if (option < 0)
            throw new BrokenBook(List.of("name the --time-limit of ./jbang check " + String.join(" ", words)));
        return Integer.parseInt(words.get(option + 1));
    }

    private List<JsonNode> history(List<String> words) throws IOException {
        return checks.output("check", words, "--history").history();
    }

    private Waits waits(List<String> words) throws IOException {
        var histories = new LinkedHashMap<String, List<JsonNode>>();
        for (var node : byNode(words).entrySet()) {
            histories.put(node.getKey(), history(node.getValue()));
        }
        return new Waits(histories);
    }

    /** The seed decides the partitions, so the first node's run shows them for all nodes. */
    private OverTime overTime(Recipe recipe) throws IOException {
        var commands = byNode(recipe.arguments());
        var first = commands.pollFirstEntry();
        Checks.Output output = checks.output("check", first.getValue(), "--history", "--report");
        var picture =
                new OverTime(recipe.page(), RecordedRun.of(output.report()).faults());
        picture.add(first.getKey(), output.history());
        for (var node : commands.entrySet()) {
            picture.add(node.getKey(), history(node.getValue()));
        }
        return picture;
    }

    /** The command for each of the nodes among {@code words}, by the node's name. */
    private static SequencedMap<String, List<String>> byNode(List<String> words) {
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
