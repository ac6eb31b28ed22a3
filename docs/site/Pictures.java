package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The pictures and tables that take no run: they are drawn from what was measured, and the lattice from its page. */
public final class Pictures {
    /** The colours of the book, and how pictures look. */
    static final String STYLE = "docs/theme/pictures.css";

    /** Where {@code score --keep} leaves its data. */
    static final Path SCORES = Path.of("docs", "measured", "score");

    private static final String END = "(<style>[^<]*</style>\n)?</svg>\\s*$";

    private final Path root;

    /** @param root the clone's top folder */
    public Pictures(Path root) {
        this.root = root;
    }

    void draw() throws IOException {
        for (var picture : drawn().entrySet()) Files.writeString(root.resolve(picture.getKey()), picture.getValue());
        for (var folder : List.of(Measurement.STAGES, Measurement.FAILURES, Path.of("docs/images"))) dress(folder);
    }

    /** They as the data of now have them, pictures without their style, by the files that they belong to. */
    public Map<Path, String> drawn() throws IOException {
        var docs = Path.of("docs");
        var lattice = new Lattice(Files.readString(root.resolve(docs).resolve(Lattice.PAGE + ".adoc")));
        var pictures = new TreeMap<>(Map.of(docs.resolve(Lattice.PICTURE), lattice.svg()));
        for (var figures : files(Measurement.STAGES, ".json")) {
            var stage = figures.getFileName().toString().replace(".json", "");
            pictures.putAll(plots(stage));
            var table =
                    new FigureTable(stage, read(Measurement.STAGES, stage, ""), read(SCORES, stage, "/stages/0/rows"));
            pictures.put(Measurement.STAGES.resolve(stage + ".adoc"), table.adoc());
        }
        return pictures;
    }

    /** The plots that the stage's chapter shows: each says something of some stages only. */
    private Map<Path, String> plots(String stage) throws IOException {
        var chapter = Files.readString(root.resolve("challenges").resolve(stage + ".adoc"));
        var plot = new Plot(stage, read(Measurement.STAGES, stage, "/rows"));
        var survival = new Survival(stage, read(SCORES, stage, "/stages/0/rows"));
        Map<String, Supplier<String>> known = Map.of(
                ".svg", plot::front,
                "-durations.svg", plot::durations,
                "-messages.svg", plot::messages,
                "-survival.svg", survival::svg);
        var plots = new TreeMap<Path, String>();
        for (var each : known.entrySet()) {
            var name = stage + each.getKey();
            if (chapter.contains("/" + name + "["))
                plots.put(Measurement.STAGES.resolve(name), each.getValue().get());
        }
        return plots;
    }

    private JsonNode read(Path folder, String name, String place) throws IOException {
        return Measured.read(root.resolve(folder).resolve(name + ".json"), place);
    }

    /** On a forge a picture stands by itself, so each has the style in it. */
    private void dress(Path folder) throws IOException {
        var end = "<style>\n" + Files.readString(root.resolve(STYLE)) + "</style>\n</svg>\n";
        for (var picture : files(folder, ".svg"))
            Files.writeString(picture, Files.readString(picture).replaceFirst(END, Matcher.quoteReplacement(end)));
    }

    private List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
