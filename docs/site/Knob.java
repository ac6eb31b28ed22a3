package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Document;
import score.Constant;
import score.TunedNode;

/**
 * A duration in a node's code that a chapter lets the reader vary. The chapter declares it:
 *
 * <pre>
 * :knob: batch interval: 100 330 600
 * :knob-options: --seed 1
 * :knob-design-star: HUB_INTERVAL in 3d.java
 * :knob-design-tree: period in variants/3d-tree4-nagle.java
 * :measure-knob: ./jbang book --knob 3d
 * </pre>
 *
 * <p>The table, and on the site the slider, appear in the {@linkplain Parts part} {@code output of {measure-knob}}.
 *
 * @param values the positions of the slider, in milliseconds
 * @param options the options of {@code check} for every run
 * @param designs the nodes to compare; the slider starts at the first, with the value that its code has
 */
public record Knob(
        String stage, Path page, String label, List<Integer> values, List<String> options, List<Design> designs) {
    /** @param member the constant or method that gives the duration, in {@code file} or one of its sources */
    public record Design(String name, String member, Path file) {
        /** @throws BrokenBook if the node does not define this design's duration */
        public Constant duration(TunedNode node) {
            return node.constant(member)
                    .filter(constant -> constant.type() == Constant.Type.DURATION)
                    .orElseThrow(() -> new BrokenBook(List.of(file + ":1: a knob needs " + member
                            + " to be Duration.ofMillis(N): restore it, or change the chapter's design " + name)));
        }

        /** Returns the member and its file, such as {@code HUB_INTERVAL in challenges/3d.java}. */
        public String location() {
            return member + " in " + file.toString().replace('\\', '/');
        }
    }

    /** Returns the knobs of all pages. */
    public static List<Knob> all(Path root) throws IOException {
        var knobs = new ArrayList<Knob>();
        for (Course.Entry page : Course.written(root)) {
            of(root, page).ifPresent(knobs::add);
        }
        return knobs;
    }

    /**
     * Returns the page's knob, if it declares one.
     *
     * @throws BrokenBook if the declaration is incomplete or malformed
     */
    public static Optional<Knob> of(Path root, Course.Entry page) throws IOException {
        String text = Files.readString(root.resolve(page.source()));
        int declaredLines = lines(text, ":knob.*").size();
        if (declaredLines == 0) {
            return Optional.empty();
        }
        List<MatchResult> sliders = lines(text, ":knob: (.+):((?: \\d{1,5})+)");
        List<MatchResult> options = lines(text, ":knob-options: (.+)");
        List<Design> designs = designs(text, page);
        if (sliders.size() != 1 || options.size() != 1 || designs.isEmpty() || declaredLines != 2 + designs.size()) {
            throw new BrokenBook(List.of(page.source() + ":1: declare a knob with \":knob: LABEL: MS MS ...\","
                    + " \":knob-options: OPTIONS\" and at least one \":knob-design-NAME: MEMBER in FILE\""));
        }
        MatchResult slider = sliders.getFirst();
        List<Integer> values = Stream.of(slider.group(2).strip().split(" "))
                .map(Integer::valueOf)
                .toList();
        List<String> words = List.of(options.getFirst().group(1).split(" +"));
        return Optional.of(
                new Knob(page.stage().orElseThrow(), page.source(), slider.group(1), values, words, designs));
    }

    private static List<Design> designs(String text, Course.Entry page) {
        return lines(text, ":knob-design-([\\w-]+): (\\w+) in (\\S+\\.java)").stream()
                .map(line ->
                        new Design(line.group(1), line.group(2), page.source().resolveSibling(line.group(3))))
                .toList();
    }

    private static List<MatchResult> lines(String text, String pattern) {
        return Pattern.compile("^" + pattern + "$", Pattern.MULTILINE)
                .matcher(text)
                .results()
                .toList();
    }

    /** Tells {@code knob.js} which file has the value at which the slider starts. */
    void nameFileIn(Document html) {
        html.select(".knob-runs")
                .attr("data-file", designs.getFirst().file.getFileName().toString());
    }

    /** Returns the table of the measured runs. */
    public Result result() {
        return new Result(page, "output of {measure-knob}", table(), "./jbang book --knob " + stage);
    }

    /** Returns the file that the table is written to, relative to the repository. */
    public Path table() {
        return Measurement.STAGES.resolve(stage + "-knob.adoc");
    }
}
