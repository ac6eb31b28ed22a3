package score.plot;

import java.util.List;
import score.LoadTables;
import score.Sweeps;
import score.plot.Point.Tone;

/** Shows the wait against the offered rate, with a line for each design. It ends at the first rate not sustained. */
public record LoadPlot(List<Sweeps.OfAnswer> sweeps) {
    /** Says what the plot shows, for a reader who cannot see it. */
    public static final String DESCRIPTION = "The 99th percentile of the wait against the offered rate";

    public String svg() {
        var chart = new Chart(
                DESCRIPTION, Axis.logarithmic(LoadTables.OFFERED_RATE), Axis.logarithmic(LoadTables.TAIL_WAIT));
        for (Sweeps.OfAnswer sweep : sweeps) {
            Tone tone = sweep == sweeps.getFirst() ? Tone.ACCENT : Tone.PLAIN;
            List<Sweeps.Row> sustained = LoadTables.sustained(sweep);
            List<Point> line = sustained.stream().map(row -> point(row, tone)).toList();
            if (!line.isEmpty()) {
                chart.line(sweep.answer(), line);
            }
            if (sustained.size() < sweep.rows().size()) {
                Point overload = point(sweep.rows().get(sustained.size()), Tone.FAULT);
                chart.mark(line.isEmpty() ? sweep.answer() : "", overload);
                if (!line.isEmpty()) {
                    chart.line(List.of(line.getLast(), overload), true);
                }
            }
        }
        return chart.svg();
    }

    private static Point point(Sweeps.Row row, Tone tone) {
        return new Point(row.value().doubleValue(), row.load().p99WaitMs(), tone);
    }
}
