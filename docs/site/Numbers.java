package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The numbers that a chapter names: what was measured, as {@code {answer-servers}} or {@code {tree4-p50}}; constants of the
 * answer's own code, as {@code {answer-period}}, times in milliseconds; and what follows from them.
 * The book takes them from where they are. A page has them in its head as well, so that a forge shows them too.
 */
public final class Numbers {
    private static final String BEGIN = "// numbers: written by ./jbang book --measure, as all to the next comment";
    private static final String END = "// end of the numbers";
    private static final Pattern WRITTEN =
            Pattern.compile("^" + Pattern.quote(BEGIN) + "\n(.*?)^" + END + "\n", Pattern.MULTILINE | Pattern.DOTALL);

    private static final Pattern NAME = Pattern.compile("^:([\\w-]+):", Pattern.MULTILINE);

    /** A field with a number, or a time of so many seconds or milliseconds. */
    private static final Pattern CONSTANT = Pattern.compile(
            "^    [\\w ]+ (\\w+?)(?:Millis)? = (?:Duration\\.of(Seconds|Millis)\\()?([\\d_]+)\\)?;", Pattern.MULTILINE);

    /** How many messages so many nodes of an answer send one another in each of its periods, as the chapter explains. */
    private static final Map<String, IntUnaryOperator> MESSAGES_A_PERIOD = Map.of(
            "3d", nodes -> nodes - 1, // the hub to all others
            "3e", nodes -> 2 * (nodes - 1), // and they to the hub
            "4", nodes -> 2 * nodes, // each to one, and an acknowledgement
            "5c", nodes -> 2 * (nodes - 1), // the hub's question to each other, and the answer
            "6b", nodes -> 2 * nodes, // each that is busy to one other, and an acknowledgement
            "6c", nodes -> 2 * nodes);

    /** The part of all operations that change a counter: a third are adds, and one of five adds nothing. */
    private static final double COUNTS = 1 / 3d * 4 / 5;

    private Numbers() {}

    /** The files that the numbers of a page are from. */
    static List<Path> sources(Path page) {
        var answer = Course.answerOf(page);
        if (answer.isEmpty()) return List.of();
        var stage = stage(answer.get());
        return List.of(
                answer.get(),
                Measurement.STAGES.resolve(stage + ".json"),
                scores(stage),
                scores("5b")); // what was published before 5c's
    }

    static Path scores(String stage) {
        return Pictures.SCORES.resolve(stage + ".json");
    }

    private static String stage(Path answer) {
        return answer.getFileName().toString().replace(".java", "");
    }

    /**
     * All that there are for a page, by their names.
     *
     * @param root the clone's top folder
     * @throws BrokenBook where the data are of another version
     */
    public static Map<String, String> of(Path root, Path page) throws IOException {
        var numbers = new TreeMap<String, String>();
        var answer = Course.answerOf(page);
        if (answer.isEmpty()) return numbers;
        var stage = stage(answer.get());
        for (var row : Measured.rows(root, stage)) {
            var name = row.path("name").asString("");
            for (var figure : row.properties())
                numbers.put(name + "-" + figure.getKey(), figure.getValue().asString());
            if (row.path("fails").asString("").equals("lost")) lost(name, row, numbers);
        }
        constants(root, answer.get(), numbers);
        if (Files.exists(root.resolve(scores(stage)))) {
            var run = OfficialRun.of(root, stage);
            if (run.bound() > 0) put(numbers, "bound", "%.2f", run.bound());
            if (run.arguments().contains("--latency")) hubBounds(run, numbers);
            paced(stage, run, numbers);
            if (stage.equals("4")) put(numbers, "store-bound", "%.2f", 2 * COUNTS); // a write and its answer
            if (stage.equals("5c"))
                put(numbers, "cache-saved", "%.0f", 100 * (1 - published(root, "5c") / published(root, "5b")));
        }
        return numbers;
    }

    private static void put(Map<String, String> numbers, String name, String format, double value) {
        numbers.put(name, Figures.number(value, format));
    }

    /** About how many values there were, and one of how many an answer lost. */
    private static void lost(String name, JsonNode row, Map<String, String> numbers) {
        double values =
                OfficialRun.BROADCASTS * Double.parseDouble(row.path("ops").asString());
        put(numbers, name + "-values", "%.0f", 100 * Math.rint(values / 100));
        put(
                numbers,
                name + "-one-in",
                "%.0f",
                values / Double.parseDouble(row.path("cases").asString()));
    }

    private static void constants(Path root, Path answer, Map<String, String> numbers) throws IOException {
        var file = root.resolve(answer);
        var measured = Set.copyOf(numbers.keySet());
        for (var constant : CONSTANT.matcher(Files.readString(file)).results().toList()) {
            var name = "answer-" + constant.group(1).toLowerCase(Locale.ROOT);
            if (measured.contains(name))
                throw new BrokenBook(List.of(answer + ":" + Press.lineWith(constant.group(), file) + ": {" + name
                        + "} is measured, and this constant would take its place: give it another name"));
            long value = Long.parseLong(constant.group(3).replace("_", ""));
            numbers.put(name, String.valueOf("Seconds".equals(constant.group(2)) ? 1000 * value : value));
        }
    }

    /** With a hub: what it says at least, what the others say if each value sets out at once, and the least of both together. */
    private static void hubBounds(OfficialRun run, Map<String, String> numbers) {
        put(numbers, "hub-says", "%.2f", run.hubSays());
        put(numbers, "leaves-say", "%.2f", run.leavesSay());
        put(numbers, "hub-bound", "%.2f", 2 * run.hubSays());
    }

    /** What an answer that speaks once a period sends in a second, and for an operation. */
    private static void paced(String stage, OfficialRun run, Map<String, String> numbers) {
        var messages = MESSAGES_A_PERIOD.get(stage);
        var period = numbers.get("answer-period");
        if (messages == null || period == null) return;
        double aSecond = messages.applyAsInt(run.argument("--node-count")) * 1000 / Double.parseDouble(period);
        put(numbers, "paced-a-second", "%.0f", aSecond);
        put(numbers, "paced-servers", "%.2f", aSecond / run.argument("--rate"));
    }

    /** All messages an operation, as the author of an answer has published them. */
    private static double published(Path root, String stage) throws IOException {
        return Measured.read(root.resolve(scores(stage)), "/stages/0/published/0/all_msgs_per_op")
                .doubleValue();
    }

    /** For Asciidoctor: what the page's head has and is no number any more is taken from it, and so is told as missing. */
    static Map<String, Object> attributes(Path root, Path page) throws IOException {
        var attributes = new TreeMap<String, Object>();
        var written = WRITTEN.matcher(Files.readString(root.resolve(page)));
        if (written.find())
            NAME.matcher(written.group(1)).results().forEach(name -> attributes.put(name.group(1), null));
        attributes.putAll(of(root, page));
        return attributes;
    }

    /** A chapter with the numbers that it names in its head, in place of those that were there. */
    public static String written(String chapter, Map<String, String> numbers) {
        var text = WRITTEN.matcher(chapter).replaceFirst("");
        var head = new StringBuilder(BEGIN).append('\n');
        numbers.forEach((name, value) -> {
            if (text.contains("{" + name + "}"))
                head.append(':').append(name).append(": ").append(value).append('\n');
        });
        if (head.indexOf("\n:") < 0) return text;
        head.append(END).append('\n');
        int title = text.indexOf('\n') + 1;
        return text.substring(0, title) + head + text.substring(title);
    }
}
