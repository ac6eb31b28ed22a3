package site;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import score.Figure;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Adds to a stage's page what {@code score --notebook} measured but GitHub cannot show: the plots and the code. */
final class NotebookData {
    private static final int FORMAT_VERSION = 1;
    private static final String PLACEHOLDER = "score-plot-";
    private static final Pattern PLOT_COMMENT = Pattern.compile("(?m)^// score:plot (?:sweep )?(trade-offs|\\d{1,4})$");

    private final LearnerFiles files;
    private final String stage;

    /** The reference comes first. */
    private final List<JsonNode> rows;

    private final JsonNode sweeps;

    /** @throws BrokenBook if the stage's measurements are damaged or have another format */
    NotebookData(LearnerFiles files, Path page, String stage) throws IOException {
        this.files = files;
        this.stage = stage;
        this.rows = read(files, page, stage + ".json")
                .at("/stages/0/rows")
                .valueStream()
                .toList();
        this.sweeps = read(files, page, stage + "-sweeps.json").path("sweeps");
    }

    private static JsonNode read(LearnerFiles files, Path page, String name) throws IOException {
        Optional<Path> file = files.find(page, "measured/" + name);
        if (file.isEmpty()) {
            return MissingNode.getInstance();
        }
        JsonNode document;
        try {
            document = JsonMapper.shared().readTree(files.text(file.get()));
        } catch (JacksonException e) {
            document = MissingNode.getInstance();
        }
        int version = document.path("version").asInt(0);
        if (version != FORMAT_VERSION) {
            String problem = version > FORMAT_VERSION
                    ? " has the newer format " + version + ". Update the course."
                    : " is damaged. Delete it, and measure again with ./jbang score.";
            throw new BrokenBook(List.of(file.get() + problem));
        }
        return document;
    }

    /** Turns the comments that mark the places of plots into images, which {@link #addTo} then replaces. */
    static String withPlaceholders(String adoc) {
        return PLOT_COMMENT
                .matcher(adoc)
                .replaceAll(comment -> Matcher.quoteReplacement("image::" + PLACEHOLDER + comment.group(1) + "[]"));
    }

    void addTo(Document page) throws IOException {
        for (Element placeholder : page.select(".imageblock:has(img[src^=" + PLACEHOLDER + "])")) {
            String plot = placeholder.expectFirst("img").attr("src").substring(PLACEHOLDER.length());
            if (plot.matches("\\d{1,4}")) {
                List<String> svgs = new SweepPlot(sweeps.path(Integer.parseInt(plot))).svgs();
                svgs.forEach(svg ->
                        placeholder.before(figure(svg, "A hollow point is a value that fails or has a warning.")));
            } else {
                tradeOffs().ifPresent(placeholder::before);
            }
            placeholder.remove();
        }
        if (rows.size() > 1) {
            page.body().appendChild(code());
        }
    }

    /** Returns nothing if no design sends messages, as in a stage with one node. */
    private Optional<Element> tradeOffs() {
        List<JsonNode> measured = rows.stream()
                .filter(row -> Figure.in(row.path("cost")).containsKey(Figure.SERVERS))
                .toList();
        List<Score> scores = measured.stream().map(Score::of).toList();
        if (scores.stream().allMatch(score -> score.figures().get(Figure.SERVERS) == 0)) {
            return Optional.empty();
        }
        List<String> names = measured.stream()
                .map(row ->
                        row == rows.getFirst() ? "reference" : row.path("name").asString(""))
                .toList();
        var plot = new Plot(stage, scores, names);
        String hollow = "A hollow point is a version that fails or has a warning.";
        return Optional.of(
                plot.hasTimes()
                        ? figure(
                                plot.front(),
                                "Lower and further left is better, and the line joins the best designs. " + hollow)
                        : figure(plot.messages(), hollow));
    }

    private static Element figure(String svg, String caption) {
        var figure = new Element("div").addClass("imageblock");
        figure.appendElement("div").addClass("content").append(svg);
        figure.appendElement("div").addClass("title").text(caption);
        return figure;
    }

    /** Lists each version's files. */
    private Element code() throws IOException {
        var section = new Element("div").addClass("sect1");
        section.appendElement("h2").id("code-of-each-version").text("The code of each version");
        Element list = section.appendElement("div").addClass("ulist").appendElement("ul");
        for (JsonNode row : rows.subList(1, rows.size())) {
            Optional<Path> node = files.find(Path.of(""), row.at("/origin/file").asString(""));
            if (node.filter(LearnerFiles::isJava).isPresent()) {
                Element item = list.appendElement("li").text(row.path("name").asString(""));
                String separator = ": ";
                for (Path file : files.withHelpers(node.get())) {
                    item.appendText(separator);
                    item.appendElement("a")
                            .attr("href", NotebookLinks.addressOf(file))
                            .text(LearnerFiles.withSlashes(file));
                    separator = ", ";
                }
            }
        }
        return section;
    }
}
