package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import score.plot.BarPicture;
import score.plot.Palette;
import score.plot.PictureStyle;

/** Draws the pictures that need no run: those made from stored scores, and the lattice of models. */
public final class Pictures {
    private static final Path DOCS = Path.of("docs");

    private final Path root;

    /** @param root the repository's top folder */
    public Pictures(Path root) {
        this.root = root;
    }

    /**
     * Writes everything, and embeds the style sheet in every picture.
     *
     * @throws BrokenBook if some chapters lack their scores; the others have still been drawn
     */
    void draw() throws IOException {
        var problems = new ArrayList<String>();
        for (Course.Entry page : Course.written(root)) {
            try {
                for (Map.Entry<Path, String> file : drawn(page).entrySet()) {
                    Files.writeString(root.resolve(file.getKey()), file.getValue());
                }
                paintPlots(page);
            } catch (BrokenBook e) {
                problems.addAll(e.problems());
            }
        }
        embedStyle();
        if (!problems.isEmpty()) {
            throw new BrokenBook(problems);
        }
    }

    /** Returns the contents of the derived files that a page shows, without the style sheet, by their paths. */
    public Map<Path, String> drawn(Course.Entry page) throws IOException {
        String text = Files.readString(root.resolve(page.source()));
        if (page.name().equals(Lattice.PAGE)) {
            return Map.of(DOCS.resolve(Lattice.PICTURE), new Lattice(text).svg());
        }
        if (page.stage().isEmpty() || page.name().equals(Course.CAPSTONE)) {
            return Map.of();
        }
        String stage = page.stage().get();
        StageScores scores = StageScores.of(root, stage);
        Map<String, Supplier<String>> byName = new TradeOffs(scores, text).svgs();
        Set<Path> shown = Orphans.referencedBy(root, page.source());
        var files = new TreeMap<Path, String>();
        byName.forEach((name, content) -> {
            Path file = Measurement.STAGES.resolve(name);
            if (shown.contains(file)) {
                files.put(file, content.get());
            }
        });
        for (Ladder ladder : Ladder.in(stage, text)) {
            var table = FigureTable.ladder(root, scores, text, ladder.name());
            files.put(
                    table.picture(), BarPicture.svg(table.bars(), "The designs of stage " + stage + ", step by step"));
        }
        return files;
    }

    /** Gives each design the same look in all the plots of a page. */
    private void paintPlots(Course.Entry page) throws IOException {
        var palette = new Palette();
        for (Path shown : new TreeSet<>(Orphans.referencedBy(root, page.source()))) {
            Path file = root.resolve(shown);
            if (shown.startsWith(Measurement.STAGES) && shown.toString().endsWith(".svg") && Files.exists(file)) {
                Files.writeString(file, palette.paint(Files.readString(file)));
            }
        }
    }

    /** A forge shows each picture by itself, without the site's style sheets. */
    private void embedStyle() throws IOException {
        PictureStyle style = PictureStyle.read(root);
        List<Path> pictures;
        try (Stream<Path> files = Files.walk(root.resolve(DOCS))) {
            pictures = files.filter(file -> file.toString().endsWith(".svg")).toList();
        }
        for (Path picture : pictures) {
            String svg = Files.readString(picture);
            Files.writeString(picture, style.embedIn(svg));
        }
    }
}
