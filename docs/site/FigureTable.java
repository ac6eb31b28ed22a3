package site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import score.Figure;

/**
 * The metrics table of a chapter. It has a row for each design in the chapter's {@code :compare:} attribute, and a
 * column for each key in {@code :columns:}, which names the trade-offs that the chapter's text discusses.
 * An attribute such as {@code :wrong-in-turn: half a transaction} says what is wrong with that design, where its score
 * has no anomaly, or another one than the chapter teaches. {@code score} reads it, so measure the stage after a change.
 */
final class FigureTable {
    private static final Pattern IDEA = Pattern.compile("^// idea: (.+)$", Pattern.MULTILINE);

    private record Column(String heading, boolean isNumber, Function<Score, String> cell) {}

    private static final Map<String, Column> COLUMNS = columnsByKey();

    private final Path root;
    private final StageScores compared;
    private final List<Column> columns = new ArrayList<>();
    private final String chapter;

    /** @throws BrokenBook if the chapter names an unknown column */
    FigureTable(Path root, StageScores compared, String chapter) {
        this.root = root;
        this.compared = compared;
        this.chapter = chapter;
        List<String> chosen = StageScores.wordsOf("columns", chapter);
        List<String> keys = chosen.isEmpty() ? List.of(Figure.SERVERS.word()) : chosen;
        if (!COLUMNS.keySet().containsAll(keys)) {
            throw new BrokenBook(List.of("challenges/" + compared.stage() + ".adoc: :columns: is " + keys
                    + ". Choose the table's columns from " + String.join(", ", COLUMNS.keySet()) + "."));
        }
        keys.forEach(key -> columns.add(COLUMNS.get(key)));
    }

    private static Map<String, Column> columnsByKey() {
        var columns = new LinkedHashMap<String, Column>();
        for (Figure figure : Figure.values()) {
            columns.put(figure.word(), new Column(figure.label(), true, score -> score.formatted(figure)));
        }
        columns.put("lines", new Column("lines of code", true, score -> String.valueOf(score.codeLines())));
        columns.put("durability", new Column("a write survives a crash", false, FigureTable::durability));
        columns.put("faults", new Column("faults that break it", false, FigureTable::faults));
        return columns;
    }

    /** Returns the solution's figure in the first column, with its name. */
    String headline() {
        Column first = columns.getFirst();
        return first.heading + ": " + first.cell.apply(compared.scores().getFirst());
    }

    /** @param isForPress whether a cell may take two lines, because nobody reads this text raw */
    String adoc(boolean isForPress) throws IOException {
        boolean hasOfficialRun = chapter.contains("https://fly.io/dist-sys/" + compared.stage());
        String run = hasOfficialRun ? "the official run" : "`+" + compared.arguments() + "+`";
        var table =
                new StringBuilder(".Figures are from %s, simulated with %d seeds.".formatted(run, compared.seeds()));
        for (Score score : compared.scores()) {
            int seeds = score.samples().seeds();
            if (seeds > 0 && seeds < compared.seeds() && !score.stoppedEarly()) {
                table.append(" The design `%s` has only the first %d.".formatted(score.name(), seeds));
            }
        }
        table.append(" A verdict may rest on more runs.");
        table.append(" The xref:../docs/measured/scores.adoc#stage-%s[full scores]".formatted(compared.stage()));
        table.append(" have more figures, every variant, and the faults that break it.\n");
        table.append("[caption=\"\",cols=\"<8,<3");
        columns.forEach(column -> table.append(column.isNumber ? ",>2" : ",<3"));
        table.append("\",options=\"header\"]\n");
        table.append("|===\n|design |verdict");
        columns.forEach(column -> table.append(" |").append(column.heading()));
        for (Score score : compared.scores()) {
            table.append("\n|").append(design(score, isForPress)).append(" |").append(verdict(score));
            for (Column column : columns) {
                table.append(" |").append(score.stoppedEarly() ? "-" : column.cell.apply(score));
            }
        }
        return Columns.aligned(table + "\n|===\n");
    }

    private String design(Score score, boolean isForPress) throws IOException {
        String file = compared.stage() + (score.isAnswer() ? "" : "-" + score.name()) + ".java";
        String path = score.isAnswer() ? file : "variants/" + file;
        String label =
                score.isAnswer() ? "*This chapter's solution*" : idea(path).orElse(score.name());
        return isForPress ? label + " +\n`" + file + "`" : label + " (link:" + path + "[])";
    }

    /** Returns a variant's {@code // idea:} line. */
    private Optional<String> idea(String path) throws IOException {
        String code = Files.readString(root.resolve("challenges").resolve(path));
        return IDEA.matcher(code)
                .results()
                .findFirst()
                .map(idea -> idea.group(1).replace("|", "\\|"));
    }

    private static String verdict(Score score) {
        return score.isCorrect() ? score.verdictCell() : score.verdictCell().replaceFirst("^[^(]*[^( ]", "_$0_");
    }

    private static String durability(Score score) {
        return switch (score.durability()) {
            case "one crash" -> "of one node";
            case "all crash" -> "of all nodes";
            default -> score.durability();
        };
    }

    private static String faults(Score score) {
        return score.failedUnder().isEmpty() ? "none seen" : String.join(", ", score.failedUnder());
    }
}
