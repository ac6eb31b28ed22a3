package score.plot;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import score.LoadTables;
import score.Sweeps;

/**
 * Shows the wait against the offered rate, with a curve for each design. It ends at the first rate not sustained.
 *
 * @param rateOfInterest the key gives each design's wait at this rate
 */
public record LoadPlot(List<Sweeps.OfAnswer> sweeps, Optional<BigDecimal> rateOfInterest) {
    /** Says what the plot shows, for a reader who cannot see it. */
    public static final String DESCRIPTION = "The 99th percentile of the wait against the offered rate";

    public LoadPlot(List<Sweeps.OfAnswer> sweeps) {
        this(sweeps, Optional.empty());
    }

    public String svg() {
        var chart = new Chart(
                DESCRIPTION, Axis.logarithmic(LoadTables.OFFERED_RATE), Axis.logarithmic(LoadTables.TAIL_WAIT));
        sweeps.forEach(sweep -> add(chart, sweep));
        chart.explainHollowDots("first rate not sustained. The wait there is only a lower bound.");
        rateOfInterest.ifPresent(rate -> {
            var waits = new HashMap<String, String>();
            sweeps.forEach(sweep -> waits.put(sweep.answer(), waitAt(rate, sweep)));
            chart.readAt(rate.doubleValue(), "p99 wait at " + Axis.label(rate.doubleValue()) + " requests/s:", waits);
        });
        return chart.svg();
    }

    private static void add(Chart chart, Sweeps.OfAnswer sweep) {
        String design = sweep.answer();
        String name = design.matches("\\d+") && design.equals(sweep.stage()) ? "stage " + design : design;
        List<Point> curve = LoadTables.sustained(sweep).stream()
                .map(row -> point(row, false))
                .toList();
        Optional<Point> limit = LoadTables.firstNotSustained(sweep).map(row -> point(row, true));
        if (!curve.isEmpty()) {
            chart.curve(design, name, curve, curve.getLast());
            limit.ifPresent(point -> chart.leap(design, curve.getLast(), point));
        }
        limit.ifPresent(point -> chart.mark(design, curve.isEmpty() ? name : "", point));
    }

    /** A sweep skips the rates above one that fails, so its last row stands for them. */
    private static String waitAt(BigDecimal rate, Sweeps.OfAnswer sweep) {
        Optional<Sweeps.Row> measured = sweep.rows().stream()
                .filter(row -> row.value().compareTo(rate) == 0)
                .findFirst();
        if (measured.filter(LoadTables.sustained(sweep)::contains).isPresent()) {
            double millis = measured.get().load().p99WaitMs();
            return String.format(Locale.ROOT, millis < 10 ? "%.1f ms" : "%,.0f ms", millis);
        }
        List<Sweeps.Row> below = sweep.rows().stream()
                .filter(row -> row.value().compareTo(rate) <= 0)
                .toList();
        boolean isPastLimit =
                LoadTables.firstNotSustained(sweep).filter(below::contains).isPresent();
        if (measured.isEmpty() && !isPastLimit) {
            return "not measured";
        }
        return below.getLast().problem().isEmpty() ? below.getLast().load().result() : "fails";
    }

    private static Point point(Sweeps.Row row, boolean fails) {
        return new Point(row.value().doubleValue(), row.load().p99WaitMs(), fails);
    }
}
