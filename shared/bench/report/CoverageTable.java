package bench.report;

import bench.search.Coverage;
import bench.world.Scheduler;
import java.io.PrintWriter;
import java.util.Locale;

/** What a search has seen, and what not, for a person. */
final class CoverageTable {
    private static final String HEADER =
            "    nodes  operations  what goes wrong      cases      seen wholly      orders   at random   bound";

    private final PrintWriter out;

    CoverageTable(PrintWriter out) {
        this.out = out;
    }

    void print(SearchResult result) {
        if (result.failed() && result.coverage().isEmpty()) return; // the smallest size failed
        out.println(HEADER);
        for (var row : result.coverage()) out.println(line(row));
        long orders = result.coverage().stream().mapToLong(Coverage::orders).sum();
        boolean isWhole = result.coverage().stream().allMatch(Coverage::isWhole) && result.endlessRuns() == 0;
        out.printf(Locale.ROOT, isWhole ? "    all %,d orders%n" : "    %,d orders%n", orders);
        printUnjudged(result);
        if (!result.failed()) out.print(Coverage.LIMITS.indent(4));
        if (isWhole) return;
        if (result.rowsNotBegun() > 0)
            out.println("    not begun: their turn did not come; --time SECONDS lets the search take longer");
        out.println(
                "    bound: the chance, at least, that a bug which needs two steps in their order was met at random");
        if (result.coverage().stream().anyMatch(Coverage::isRestrained))
            out.println("    left out: orders of messages that timers sent, while no operation's were under way");
    }

    private void printUnjudged(SearchResult result) {
        if (result.vacuousRuns() > 0)
            out.printf(Locale.ROOT, "    %,d of the runs show nothing%n", result.vacuousRuns());
        if (result.endlessRuns() > 0)
            out.printf(
                    Locale.ROOT,
                    "    %,d of the runs never went quiet: given up after %,d steps, and not judged%n",
                    result.endlessRuns(),
                    Scheduler.MOST_STEPS);
    }

    private static String line(Coverage row) {
        var seen = row.isWhole() ? "all" : row.wholeCases() + " of " + row.cases();
        if (row.begunCases() == 0) seen = row.isEndless() ? "never quiet" : "not begun";
        var bound = row.isWhole() || row.missed() == 1
                ? ""
                : String.format(Locale.ROOT, "%6.2f %%", 100 * (1 - row.missed()));
        return String.format(
                Locale.ROOT,
                "    %5d  %10d  %-19s %6d  %15s  %,10d  %,10d  %s",
                row.nodes(),
                row.operations(),
                row.mishap(),
                row.cases(),
                seen,
                row.orders(),
                row.gambles(),
                bound);
    }
}
