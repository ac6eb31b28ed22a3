package site;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import text.MarkupTable;

/** The tables of {@code challenges/variants/README.adoc}: every design of every stage. */
record VariantIndex(Path root) {
    String adoc() throws IOException {
        var tables = new StringBuilder();
        for (Course.Entry chapter : Course.written(root)) {
            if (chapter.isSimulated()) {
                tables.append(section(chapter));
            }
        }
        return Columns.aligned(tables.toString());
    }

    private String section(Course.Entry chapter) throws IOException {
        String stage = chapter.name();
        String text = pagesOf(stage);
        StageScores measured = StageScores.of(root, stage);
        FigureColumn headline = FigureColumn.of(measured, text).getFirst();
        var rows = new ArrayList<List<String>>();
        for (Score score : measured.scores()) {
            DesignFile file = DesignFile.of(root, stage, score.name());
            rows.add(List.of(
                    link(file),
                    score.isAnswer() ? "*The chapter's solution*" : file.idea(),
                    baseline(stage, score.name(), text).map(VariantIndex::link).orElse(""),
                    score.emphasisedVerdict(),
                    headline.cell(score)));
        }
        List<String> header = List.of("design", "idea", "baseline", "verdict", headline.heading());
        return "\n== xref:../%s.adoc[Stage %s, %s]\n\n".formatted(stage, stage, Course.fullTitle(chapter))
                + new MarkupTable(header, rows).asciiDoc("%autowidth");
    }

    /** Returns the text of a stage's chapter, followed by that of any page that continues it. */
    private String pagesOf(String stage) throws IOException {
        var text = new StringBuilder();
        for (Course.Entry page : Course.written(root)) {
            if (page.stage().equals(Optional.of(stage))) {
                text.append(Page.read(root, page.source()).text());
            }
        }
        return text.toString();
    }

    private Optional<DesignFile> baseline(String stage, String design, String chapter) throws IOException {
        List<Ladder> ladders = Ladder.in(stage, chapter).stream()
                .filter(ladder -> ladder.designs().contains(design))
                .toList();
        if (ladders.isEmpty()) {
            return DesignFile.of(root, stage, design).parent().filter(DesignFile::isDesign);
        }
        return ladders.stream()
                .flatMap(ladder -> ladder.stepTo(design).stream())
                .findFirst()
                .map(step -> DesignFile.of(root, stage, step.baseline()));
    }

    private static String link(DesignFile file) {
        return file.linkFrom(DesignFile.VARIANTS, file.name());
    }
}
