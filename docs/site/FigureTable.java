package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The metrics table of a chapter: one row for each solution that the chapter compares. */
final class FigureTable {
    private static final Pattern IDEA = Pattern.compile("^// idea: (.+)$", Pattern.MULTILINE);

    /** A client that waits less than this has waited for nothing but the network between it and its node. */
    private static final double NOTABLE_WAIT_MILLIS = 10;

    private static final double NOTABLE_SUCCESS_PERCENT = 99.95;

    private final Path root;
    private final StageScores compared;

    FigureTable(Path root, StageScores compared) {
        this.root = root;
        this.compared = compared;
    }

    String adoc() throws IOException {
        List<Figure> columns = Stream.of(Figure.values()).filter(this::isShown).toList();
        var table = new StringBuilder("// written by ./jbang book --measure\n");
        table.append(".Figures are from the official run, simulated with %d seeds. A verdict may rest on more runs."
                .formatted(compared.seeds()));
        table.append(" The xref:../docs/measured/scores.adoc#stage-%s[full scores]".formatted(compared.stage()));
        table.append(" include every variant and the faults that break it.\n");
        table.append("[caption=\"\",cols=\"<8,<3%s\",options=\"header\"]\n".formatted(",>2".repeat(columns.size())));
        table.append("|===\n|design |verdict");
        columns.forEach(column -> table.append(" |").append(column.heading()));
        for (Score score : compared.scores()) {
            table.append("\n\n|").append(design(score)).append("\n|").append(verdict(score));
            columns.forEach(column -> table.append("\n|").append(score.formatted(column)));
        }
        return table.append("\n|===\n").toString();
    }

    /** Some columns appear only where they show a difference between the rows. */
    private boolean isShown(Figure figure) {
        DoubleSummaryStatistics values = compared.scores().stream()
                .filter(score -> score.figures().containsKey(figure))
                .mapToDouble(score -> score.figures().get(figure))
                .summaryStatistics();
        if (values.getCount() == 0) {
            return false;
        }
        return switch (figure) {
            case SERVERS, ALL, LINES -> true;
            case P50, MAX, LAG -> values.getMax() >= 1;
            case WAIT -> values.getMax() > NOTABLE_WAIT_MILLIS;
            case OK -> values.getMin() < NOTABLE_SUCCESS_PERCENT;
            case OPS -> values.getMin() < values.getMax() / 2;
            case BUSIEST, P95 -> false;
        };
    }

    /** Returns the variant's {@code // idea:} line, with the file's name below it. */
    private String design(Score score) throws IOException {
        if (score.isAnswer()) {
            return "*This chapter's solution* +\n`" + compared.stage() + ".java`";
        }
        String file = compared.stage() + "-" + score.name() + ".java";
        Matcher idea = IDEA.matcher(
                Files.readString(root.resolve("challenges/variants").resolve(file)));
        String label = idea.find() ? idea.group(1).replace("|", "\\|") : score.name();
        return label + " +\n`" + file + "`";
    }

    private static String verdict(Score score) {
        if (score.problem().isEmpty()) {
            return score.verdict();
        }
        return score.verdict() + " (_" + score.problem() + "_)";
    }
}
