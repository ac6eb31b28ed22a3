package tools.score;

import bench.report.Cost;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import workshop.judge.Figure;

/** The columns of figures in a comparison or a sweep: those of the main figures that some row has. */
record FigureColumns(List<Figure> figures) {
    private static final List<Figure> MAIN = List.of(
            Figure.SERVER_MESSAGES, Figure.SUCCEEDED, Figure.MEDIAN_LATENCY, Figure.MAX_LATENCY, Figure.WORST_LAG);

    static FigureColumns of(Stream<Cost> costs) {
        List<Figure> measured =
                costs.flatMap(cost -> Figure.of(cost).keySet().stream()).toList();
        return new FigureColumns(MAIN.stream().filter(measured::contains).toList());
    }

    List<String> headings() {
        return figures.stream()
                .map(figure -> switch (figure) {
                    case SERVER_MESSAGES -> "Server msgs/op";
                    case SUCCEEDED -> "Availability (%)";
                    default -> figure.label();
                })
                .toList();
    }

    List<String> cells(Cost cost) {
        Map<Figure, Double> values = Figure.of(cost);
        return figures.stream()
                .map(figure -> values.containsKey(figure) ? figure.format(values.get(figure)) : "")
                .toList();
    }
}
