package score;

import static bench.support.Grid.number;

import bench.run.Arguments;
import bench.support.Grid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import text.Plural;

/** Describes sweeps of the rate: each design's figures at each rate, and the highest rate that each sustains. */
public record LoadTables(Markup markup) {
    /** The names of a plot's axes. */
    public static final String OFFERED_RATE = "offered rate (requests/s)";

    public static final String TAIL_WAIT = "p99 wait (ms)";

    private static final List<String> FIGURES =
            List.of("median wait (ms)", TAIL_WAIT, "max lag (ms)", "server msgs/op", "busiest");

    /** Returns one design's table under its heading, and any failures. */
    String text(Sweeps.OfAnswer sweep) {
        List<String> failures = sweep.rows().stream()
                .filter(row -> !row.load().failure().isEmpty())
                .map(row -> "At " + rate(row) + " per second: "
                        + markup.sentence(row.load().failure()))
                .toList();
        return Markup.join(List.of(markup.section(rates(sweep)), markup.list(failures)));
    }

    /** Returns a row for each rate of one design. */
    public Grid rates(Sweeps.OfAnswer sweep) {
        List<List<String>> lines = sweep.rows().stream()
                .map(row -> joined(
                        List.of(rate(row), number("%,.0f", row.load().achievedRate()), result(row)), figures(row)))
                .toList();
        List<String> header = joined(List.of("offered/s", "achieved/s", "result"), FIGURES);
        return new Grid(markup.literal(sweep.answer()) + " under load", header, lines);
    }

    /** Returns a row for each design, with its figures at the highest rate that it sustains. */
    public Grid capacities(List<Sweeps.OfAnswer> sweeps) {
        var lines = new ArrayList<List<String>>();
        for (Sweeps.OfAnswer sweep : sweeps) {
            List<Sweeps.Row> sustained = sustained(sweep);
            String limit = sweep.rows().stream()
                    .skip(sustained.size())
                    .findFirst()
                    .map(row -> rate(row) + (result(row).equals("overloaded") ? "" : ": " + result(row)))
                    .orElse("not reached");
            String name = markup.literal(sweep.answer());
            lines.add(
                    sustained.isEmpty()
                            ? joined(
                                    List.of(name, "none", limit),
                                    FIGURES.stream().map(_ -> "").toList())
                            : joined(List.of(name, rate(sustained.getLast()), limit), figures(sustained.getLast())));
        }
        List<String> header = joined(List.of("design", "sustains/s", "but not"), FIGURES);
        return new Grid("The highest rate that each design sustains, and its figures there", header, lines);
    }

    /** Returns the rows below the first rate that the design does not sustain. */
    public static List<Sweeps.Row> sustained(Sweeps.OfAnswer sweep) {
        return sweep.rows().stream().takeWhile(Sweeps.Row::sustainsRate).toList();
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static String rate(Sweeps.Row row) {
        return number(row.value().scale() > 0 ? "%,.1f" : "%,.0f", row.value().doubleValue());
    }

    private static String result(Sweeps.Row row) {
        return row.problem().isEmpty() ? row.load().result() : Row.verdictCell(row.verdict(), row.problem(), "");
    }

    private List<String> figures(Sweeps.Row row) {
        Throughput load = row.load();
        Map<Figure, Double> figures = row.bySeed().figures();
        String bound = load.keptUp() ? "" : "over ";
        String utilisation = load.utilisation() > 0 ? number(" %.0f %%", 100 * load.utilisation()) : "";
        return List.of(
                bound + millis(load.medianWaitMs()),
                bound + millis(load.p99WaitMs()),
                load.keptUp() ? (figures.containsKey(Figure.LAG) ? Figure.LAG : Figure.MAX).cell(figures) : "",
                Figure.SERVERS.cell(figures),
                markup.literal(load.busiest()) + utilisation);
    }

    private static String millis(double millis) {
        return number(millis < 10 ? "%.1f" : "%.0f", millis);
    }

    /** Says how the figures of this sweep were measured. */
    public static String method(int seeds, Sweeps.OfAnswer sweep) {
        boolean isUnlimited =
                sweep.rows().stream().allMatch(row -> row.load().utilisation() == 0) && !sweep.ranAsProcesses();
        return """
            Requests arrive at random times, however slow the replies are, and a wait counts from when its \
            request was due. Each rate has %s. The figures leave out the first fifth of the load, and the final reads.
            A rate is sustained if the results are correct, and at most 2 %% of the requests fail or add to the \
            backlog. A run ends early when it is far from that, or has %s unanswered requests. Higher rates are \
            then skipped.
            %s\
            """.formatted(
                        Plural.count(seeds, "seed"),
                        number("%,d", Arguments.MOST_THREADS),
                        isUnlimited
                                ? "No node or store has a limit here. To give them one, add an option such as"
                                        + " --service-time 0.05."
                                : "Busiest is the node or store that handles the most messages, with the share of the"
                                        + " time that it is busy.");
    }
}
