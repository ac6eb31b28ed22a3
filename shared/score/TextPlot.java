package score;

import bench.support.Grid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Draws the wait against the offered rate in characters, with a letter for each design, on logarithmic scales. */
final class TextPlot {
    private static final int WIDTH = 72;
    private static final int HEIGHT = 17;
    private static final int LABEL_WIDTH = 8;
    private static final int LETTERS = 26;
    private static final double MIN_WAIT_MILLIS = 0.1;
    private static final char LINE = '.';
    private static final char OVERLAP = '*';

    /** Maps the values between two powers of ten to the cells from 0 to {@code last}. */
    private record Scale(int lowPower, int highPower, int last) {
        static Scale fittedTo(DoubleSummaryStatistics values, int cells) {
            int low = (int) Math.floor(Math.log10(values.getMin()));
            int high = (int) Math.ceil(Math.log10(values.getMax()));
            return new Scale(low, Math.max(high, low + 1), cells - 1);
        }

        int cell(double value) {
            return (int) Math.round(last * (Math.log10(value) - lowPower) / (highPower - lowPower));
        }

        double[] ticks() {
            return IntStream.rangeClosed(lowPower, highPower)
                    .mapToDouble(power -> Math.pow(10, power))
                    .toArray();
        }
    }

    private final List<Sweeps.OfAnswer> sweeps;
    private final Scale across;
    private final Scale up;
    private final char[][] cells = new char[HEIGHT][WIDTH];

    TextPlot(List<Sweeps.OfAnswer> sweeps) {
        this.sweeps = sweeps;
        this.across = Scale.fittedTo(range(TextPlot::rate), WIDTH);
        this.up = Scale.fittedTo(range(TextPlot::waitMillis), HEIGHT);
        Arrays.stream(cells).forEach(row -> Arrays.fill(row, ' '));
        sweeps.forEach(this::drawLine);
        IntStream.range(0, sweeps.size()).forEach(this::drawPoints);
    }

    private DoubleSummaryStatistics range(ToDoubleFunction<Sweeps.Row> figure) {
        return sweeps.stream()
                .flatMap(sweep -> sweep.rows().stream())
                .mapToDouble(figure)
                .summaryStatistics();
    }

    private static double rate(Sweeps.Row row) {
        return row.value().doubleValue();
    }

    private static double waitMillis(Sweeps.Row row) {
        return Math.max(MIN_WAIT_MILLIS, row.load().p99WaitMs());
    }

    private void drawLine(Sweeps.OfAnswer sweep) {
        for (int i = 1; i < sweep.rows().size(); i++) {
            Sweeps.Row from = sweep.rows().get(i - 1);
            Sweeps.Row to = sweep.rows().get(i);
            int x = across.cell(rate(from));
            int y = up.cell(waitMillis(from));
            int width = across.cell(rate(to)) - x;
            int height = up.cell(waitMillis(to)) - y;
            float length = Math.max(width, Math.abs(height));
            for (int step = 1; step < length; step++) {
                cells[y + Math.round(height * step / length)][x + Math.round(width * step / length)] = LINE;
            }
        }
    }

    private void drawPoints(int design) {
        for (Sweeps.Row row : sweeps.get(design).rows()) {
            char[] line = cells[up.cell(waitMillis(row))];
            int x = across.cell(rate(row));
            char letter = row.sustainsRate() ? letter(design) : Character.toLowerCase(letter(design));
            line[x] = line[x] == ' ' || line[x] == LINE ? letter : OVERLAP;
        }
    }

    private static char letter(int design) {
        return (char) ('A' + design % LETTERS);
    }

    List<String> lines() {
        var labels = new String[HEIGHT];
        Arrays.fill(labels, "");
        Arrays.stream(up.ticks()).forEach(tick -> labels[up.cell(tick)] = label(tick));
        var lines = new ArrayList<>(List.of(LoadTables.TAIL_WAIT + " against the " + LoadTables.OFFERED_RATE));
        for (int y = HEIGHT - 1; y >= 0; y--) {
            lines.add(padded(labels[y], LABEL_WIDTH) + " |" + new String(cells[y]));
        }
        lines.add(" ".repeat(LABEL_WIDTH) + " +" + "-".repeat(WIDTH));
        var ticks = new StringBuilder();
        for (double tick : across.ticks()) {
            int end = LABEL_WIDTH
                    + " |".length()
                    + across.cell(tick)
                    + 1
                    + label(tick).length() / 2;
            ticks.append(padded(label(tick), end - ticks.length()));
        }
        lines.add(ticks.toString());
        for (int design = 0; design < sweeps.size(); design++) {
            lines.add("  " + letter(design) + "  "
                    + Markup.TERMINAL.literal(sweeps.get(design).answer()));
        }
        lines.add("  A small letter is a rate that is not sustained, and " + OVERLAP + " stands for several points.");
        return lines;
    }

    private static String label(double tick) {
        return Grid.number(tick < 1 ? "%.1f" : "%,.0f", tick);
    }

    private static String padded(String text, int width) {
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }
}
