package site;

import bench.Stamp;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs what the chapters tell of, by the commands that a reader would type, and keeps what they say: fixed seeds, virtual time,
 * and so the same bytes each time. Times of this machine are left out.
 */
public final class Measurement {
    private static final int SEEDS = 5;
    static final Path STAGES = Path.of("docs", "measured", "stages");
    public static final Path FAILURES = Path.of("docs", "measured", "failures");

    /** What writes to {@code docs/measured} itself, the longest last; but nothing that needs real processes. */
    private static final List<String> KEEPING = List.of(
            "gallery --table docs/measured/gallery.adoc",
            "score 3b --sweep nodes=5..50 --keep",
            "score 3d --sweep nodes=5..200,latency=10..1000 --keep",
            "score 3e --sweep nodes=5..50,latency=10..1000 --keep",
            "score 4 --sweep rate=10..1000,nodes=2..20 --keep",
            "score 5c --sweep rate=10..100000,nodes=2..9 --keep",
            "score 6b --sweep rate=10..1000 --keep",
            "score 6c --sweep rate=10..100000,nodes=2..9 --keep",
            "score --keep");

    private static final Pattern REPLAY =
            Pattern.compile("^:replay[\\w-]*: (\\./jbang check (\\S+) .*)$", Pattern.MULTILINE);

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private final Path root;
    private final Checks checks;
    private final RunPictures pictures;

    Measurement(Path root, PrintWriter out) {
        this.root = root;
        this.checks = new Checks(root, out);
        this.pictures = new RunPictures(root, out);
    }

    /** The command of a failure that a chapter tells, and the node that fails. */
    public record Replay(String command, String node) {
        /** Of the files that hold the failure. */
        public String name() {
            return node.substring(node.lastIndexOf('/') + 1).replaceFirst("\\.java$", "");
        }
    }

    /** The failures that a chapter tells: each has an attribute in its head, which the text prints. */
    public static List<Replay> replays(String chapter) {
        return REPLAY.matcher(chapter)
                .results()
                .map(found -> new Replay(found.group(1), found.group(2)))
                .toList();
    }

    /** Scores, the gallery, and what all pages tell of. */
    void runAll() throws IOException {
        for (var verb : KEEPING) checks.keep(verb);
        run(Course.written(root), false);
    }

    /** @param failuresOnly whether the figures, which take longer, stay as they are */
    void run(List<Course.Entry> pages, boolean failuresOnly) throws IOException {
        Files.createDirectories(root.resolve(STAGES));
        Files.createDirectories(root.resolve(FAILURES));
        for (var page : pages) {
            var file = root.resolve(page.source());
            for (var replay : replays(Files.readString(file))) capture(replay);
            if (failuresOnly || !page.isChapter()) continue;
            pictures.draw(page.name(), Files.readString(file), commit(), root.resolve(STAGES));
            measure(page);
        }
        new Pictures(root).draw();
        for (var page : Course.written(root)) {
            var file = root.resolve(page.source());
            var text = Files.readString(file);
            Files.writeString(file, Numbers.written(text, Numbers.of(root, page.source())));
        }
    }

    /** The answer and its variants. */
    private void measure(Course.Entry chapter) throws IOException {
        var files = new ArrayList<String>();
        files.add(chapter.answer().toString());
        try (Stream<Path> variants = Files.list(root.resolve("challenges/variants"))) {
            variants.map(path -> "challenges/variants/" + path.getFileName())
                    .filter(path -> path.matches(".*/" + chapter.name() + "-[\\w-]+\\.java"))
                    .sorted()
                    .forEach(files::add);
        }
        var words = new ArrayList<>(files);
        words.addAll(List.of("--seeds", String.valueOf(SEEDS), "--no-story"));
        var runs = checks.results(words).get("runs");
        var rows = new ArrayList<Map<String, Object>>();
        for (int i = 0; i < files.size(); i++)
            rows.add(Figures.row(runs.get(i), files.get(i), Files.readString(root.resolve(files.get(i)))));
        var figures = new Figures(chapter.name(), commit(), SEEDS, rows);
        var stage = root.resolve(STAGES);
        write(stage.resolve(chapter.name() + ".json"), JSON.writeValueAsString(figures.document()));
    }

    private String commit() {
        var commit = Stamp.commit(root);
        if (commit == null) throw new BrokenBook(List.of("measurements name their commit: measure in a git clone"));
        return commit;
    }

    private void capture(Replay replay) throws IOException {
        var words = new ArrayList<>(List.of(replay.command().split(" ")));
        words.subList(0, 2).clear(); // ./jbang check
        words.add("--trace");
        var console = new ArrayList<String>();
        var story = checks.results(words, console).get("runs").get(0).get("story");
        if (story == null || story.isNull()) throw new BrokenBook(List.of("no story was told by " + replay.command()));
        int begin =
                (int) console.stream().takeWhile(line -> !line.contains("  ✗ ")).count();
        var told = console.subList(begin, console.size()).stream()
                .takeWhile(line -> !Transcript.isLine(line))
                .toList();
        var file = root.resolve(FAILURES);
        write(file.resolve(replay.name() + ".txt"), String.join("\n", told).strip());
        write(file.resolve(replay.name() + ".svg"), new SpaceTime(story, Transcript.of(console)).svg());
    }

    private static void write(Path file, String text) throws IOException {
        Files.writeString(file, text.strip() + "\n");
    }
}
