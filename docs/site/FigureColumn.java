package site;

import bench.run.Limits;
import bench.run.Stage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import score.Bar;
import score.BarTable;
import score.Change.Direction;
import score.Experiments;
import score.Figure;
import score.Samples;
import sim.fault.Fault;

/**
 * A column of a {@link FigureTable}.
 *
 * @param key its name in a chapter's attributes
 * @param figure what it shows, if that is a figure of the official run
 * @param content returns a design's cell
 * @param change returns the cell of its first design, compared with its second
 */
record FigureColumn(
        String key,
        BarTable.Column head,
        Optional<Figure> figure,
        Function<Score, Bar> content,
        BiFunction<Score, Score, Bar> change) {
    static final FigureColumn VERDICT = ranked(
            "verdict", "verdict", score -> Bar.ofWords(score.verdictCell()), Comparator.comparing(Score::verdictRank));

    static final String NO_VERDICT = "no-verdict";

    private static final List<String> DURABILITIES = List.of("no", "one crash", "all crash");

    /** @param order from worse to better */
    private static FigureColumn ranked(
            String key, String heading, Function<Score, Bar> content, Comparator<Score> order) {
        return new FigureColumn(
                key, BarTable.Column.withoutLimit(heading), Optional.empty(), content, (score, baseline) -> {
                    int sign = order.compare(score, baseline);
                    Direction change = sign > 0 ? Direction.BETTER : Direction.WORSE;
                    return content.apply(score).with(sign == 0 ? Direction.SAME : change, "");
                });
    }

    private static FigureColumn ofFigure(Figure figure, Limits limits) {
        return new FigureColumn(
                figure.word(),
                BarTable.Column.of(figure, limits),
                Optional.of(figure),
                score -> Bar.of(figure, score.samples()),
                (score, baseline) -> Bar.of(figure, score.samples(), baseline.samples()));
    }

    private static FigureColumn ofExperiment(String key, Experiments.Measured measured, StageScores scores) {
        Function<Score, Samples> samples = score -> scores.resultOf(score, key, measured.byDesign());
        return new FigureColumn(
                key,
                BarTable.Column.withoutLimit(measured.heading()),
                Optional.empty(),
                score -> Bar.of(measured.figure(), samples.apply(score)),
                (score, baseline) -> Bar.of(measured.figure(), samples.apply(score), samples.apply(baseline)));
    }

    private static FigureColumn ofGuarantee(String key, Experiments.Guarantee guarantee, StageScores scores) {
        return yesOrNo(key, guarantee.heading(), score -> scores.resultOf(score, key, guarantee.byDesign()));
    }

    private static FigureColumn ofObservation(String key, Experiments.Observation observation, StageScores scores) {
        Function<Score, Bar> content = score -> Bar.ofWords(scores.resultOf(score, key, observation.byDesign()));
        return new FigureColumn(
                key,
                BarTable.Column.withoutLimit(observation.heading()),
                Optional.empty(),
                content,
                (score, _) -> content.apply(score));
    }

    private static FigureColumn yesOrNo(String key, String heading, Function<Score, Boolean> holds) {
        return ranked(
                key, heading, score -> Bar.ofWords(holds.apply(score) ? "yes" : "no"), Comparator.comparing(holds));
    }

    /** Returns every column that the stage's tables can have, by key. */
    static Map<String, FigureColumn> all(StageScores scores) {
        Limits limits =
                Stage.find(scores.stage()).orElseThrow().runs().getFirst().limits();
        var columns = new LinkedHashMap<String, FigureColumn>();
        Stream.of(Figure.values()).forEach(figure -> columns.put(figure.word(), ofFigure(figure, limits)));
        Stream.of(
                        VERDICT,
                        ranked(
                                "lines",
                                "lines of code",
                                FigureColumn::lines,
                                Comparator.comparing(score -> -score.codeLines())),
                        ranked(
                                "durability",
                                "survives a crash of",
                                score -> Bar.ofWords(durability(score)),
                                Comparator.comparing(score -> DURABILITIES.indexOf(score.durability()))),
                        ranked(
                                "breaks",
                                "what breaks it",
                                score -> Bar.ofWords(FaultWords.whatBreaks(score)),
                                Comparator.comparing(Score::isCorrect)
                                        .thenComparing(
                                                score -> -score.failedUnder().size())),
                        ranked(
                                "loss",
                                "survives lost messages",
                                FigureColumn::lossCell,
                                Comparator.comparing(FigureColumn::survivesLoss)))
                .forEach(column -> columns.put(column.key, column));
        scores.experiments().figures().forEach((key, each) -> columns.put(key, ofExperiment(key, each, scores)));
        scores.experiments().guarantees().forEach((key, each) -> columns.put(key, ofGuarantee(key, each, scores)));
        scores.experiments().observations().forEach((key, each) -> columns.put(key, ofObservation(key, each, scores)));
        return columns;
    }

    /** Returns the columns in a chapter's {@code :columns:}, of which the first is the stage's headline figure. */
    static List<FigureColumn> of(StageScores scores, String chapter) {
        return listedIn("columns", scores, chapter).orElse(List.of(all(scores).get(Figure.SERVERS.word())));
    }

    /** @throws BrokenBook if the attribute names an unknown column */
    static Optional<List<FigureColumn>> listedIn(String attribute, StageScores scores, String chapter) {
        Map<String, FigureColumn> all = all(scores);
        var keys = new ArrayList<>(StageScores.wordsOf(attribute, chapter));
        keys.remove(NO_VERDICT);
        if (!all.keySet().containsAll(keys)) {
            throw new BrokenBook(List.of("challenges/" + scores.stage() + ".adoc: :" + attribute + ": is " + keys
                    + ". Choose the table's columns from " + String.join(", ", all.keySet()) + "."));
        }
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(keys.stream().map(all::get).toList());
    }

    String heading() {
        return head.heading();
    }

    Bar bar(Score score) {
        return isMeaningless(score) ? Bar.ofWords("-") : content.apply(score);
    }

    Bar bar(Score score, Score baseline) {
        return isMeaningless(score) || isMeaningless(baseline) ? bar(score) : change.apply(score, baseline);
    }

    private boolean isMeaningless(Score score) {
        return score.stoppedEarly() && this != VERDICT;
    }

    String cell(Score score) {
        return bar(score).text();
    }

    private static Bar lines(Score score) {
        return new Bar(String.valueOf(score.codeLines()), score.codeLines(), Optional.empty(), "", false);
    }

    private static String durability(Score score) {
        return switch (score.durability()) {
            case "no" -> "no node";
            case "one crash" -> "one node";
            case "all crash" -> "all nodes";
            default -> score.durability();
        };
    }

    /** A design that fails without faults is not run with any. */
    private static Bar lossCell(Score score) {
        if (!score.passes()) {
            return Bar.ofWords("");
        }
        return Bar.ofWords(survivesLoss(score) ? "yes" : "no");
    }

    private static boolean survivesLoss(Score score) {
        return score.passes() && !score.failedUnder().contains(Fault.LOSS.word());
    }
}
