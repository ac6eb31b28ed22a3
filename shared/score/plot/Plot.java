package score.plot;

import java.util.List;
import java.util.Map;
import score.Figure;

/** Shows the trade-off between the designs of a table: their server messages against their latency or lag. */
public record Plot(String stage, List<Design> designs, List<Step> steps) {
    /** @param caveat follows the name, as in " (out of date)"; usually empty */
    public record Design(String name, String caveat, boolean isCorrect, Map<Figure, Double> figures) {
        private double messages() {
            return figures.get(Figure.SERVERS);
        }
    }

    /** A design that was derived from another. It is drawn as an arrow. */
    public record Step(Design from, Design to) {}

    /** Returns whether the workload has a latency or a lag, which {@link #tradeOff} needs. */
    public boolean hasTimes() {
        return designs.stream().anyMatch(this::isTimed);
    }

    private Figure time() {
        return designs.stream().anyMatch(design -> design.figures.containsKey(Figure.LAG)) ? Figure.LAG : Figure.P50;
    }

    private boolean isTimed(Design design) {
        return design.figures.containsKey(time()) && time().isKnownIn(design.figures);
    }

    /** Draws messages against time. It leaves out a design that has no time. */
    public String tradeOff() {
        var chart = new Chart(
                "Solutions to " + stage + ": messages against " + time().labelWithoutUnit(),
                Axis.logarithmic(time().label()),
                Axis.logarithmic(Figure.SERVERS.label()));
        designs.stream()
                .filter(this::isTimed)
                .forEach(design -> chart.mark(design.name, design.name + design.caveat, point(design)));
        steps.stream()
                .filter(step -> isTimed(step.from) && isTimed(step.to))
                .forEach(step -> chart.arrow("next step", point(step.from), point(step.to)));
        chart.explainHollowDots("fails");
        return chart.svg();
    }

    /** Times count in whole milliseconds, as in the table. */
    private Point point(Design design) {
        return new Point(Math.rint(design.figures.get(time())), design.messages(), !design.isCorrect);
    }
}
