package site;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import score.plot.Plot;

/**
 * The trade-off plots of a chapter. Each has the designs of one ladder, with its steps as arrows, and is drawn if the
 * chapter shows its file in {@code docs/measured/stages}: {@code 3d-steps-main.svg} for {@code :ladder-main:}.
 *
 * <p>An attribute such as {@code :name-flat-tree: star} gives a design the name that the text uses.
 *
 * @param chapter the chapter's text
 */
record TradeOffs(StageScores measured, String chapter) {
    /** Returns the plots by their file names. */
    Map<String, Supplier<String>> svgs() {
        var svgs = new LinkedHashMap<String, Supplier<String>>();
        for (Ladder ladder : Ladder.in(measured.stage(), chapter)) {
            svgs.put(measured.stage() + "-steps-" + ladder.name() + ".svg", () -> steps(ladder));
        }
        return svgs;
    }

    private String steps(Ladder ladder) {
        List<Plot.Step> steps = ladder.steps().stream()
                .map(step -> new Plot.Step(design(step.baseline()), design(step.design())))
                .toList();
        List<Plot.Design> designs = ladder.designs().stream().map(this::design).toList();
        return new Plot(measured.stage(), designs, steps).tradeOff();
    }

    private Plot.Design design(String design) {
        Score score = measured.named(design);
        String name = String.join(" ", StageScores.wordsOf("name-" + design, chapter));
        return new Plot.Design(name.isEmpty() ? score.label() : name, "", score.isCorrect(), score.figures());
    }
}
