package site;

import java.util.ArrayList;
import java.util.List;
import plot.Chart;

/** Which answers to a stage survive which faults, of those that pass its official run. */
public final class Survival {
    /** The first column, where the names stand. */
    private static final String NAMES = " ";

    private record Cell(String fault, String answer, String colour) {}

    private final String stage;
    private final List<Score> answers;

    public Survival(String stage, List<Score> scores) {
        this.stage = stage;
        this.answers = scores.stream().filter(Score::passes).toList().reversed(); // they are drawn from the bottom up
    }

    /** A ring where an answer fails. Faults that all survive are left out. */
    public String svg() {
        var faults = answers.stream()
                .flatMap(answer -> answer.failedUnder().stream())
                .distinct()
                .sorted()
                .toList();
        var cells = new ArrayList<Cell>();
        var names = new ArrayList<Cell>();
        for (var answer : answers) {
            var name = answer.label();
            var colour = answer.isAnswer() ? "--link" : "--ink";
            for (var fault : faults) {
                boolean fails = answer.failedUnder().contains(fault);
                cells.add(new Cell(fault, name, fails ? "--fault" : colour));
            }
            names.add(new Cell(NAMES, name, colour));
        }
        var chart = new Chart(
                "Solutions to " + stage + ": the faults that they survive",
                new Chart.Axis(
                        "fault (dot = survives, red ring = fails)",
                        "discrete: true, breaks: ['%1$s'], limits: ['%2$s', '%1$s']"
                                .formatted(String.join("','", faults), NAMES)),
                new Chart.Axis("", "breaks: []"));
        var point = "geom: 'point', mapping: {x: 'fault', y: 'answer', color: 'colour'}, size: ";
        chart.add(point + 3.5, cells);
        chart.add(point + 0.0, names);
        return chart.svg(names.stream().map(Cell::answer).toList());
    }
}
