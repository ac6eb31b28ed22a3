package plot;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import score.Figure;
import score.Front;
import score.Interval;
import score.Samples;

/** Answers to a stage by what they cost and how long they take; the table has the same figures for who cannot see it. */
public final class Plot {
    /** A whisker that spans less of its axis would hide behind its point. */
    private static final double VISIBLE_SHARE = 0.03;

    private static final double LEAST_MESSAGES = 0.001;
    private static final String MESSAGES = Figure.SERVERS.label();

    /** What an answer is to the reader, which its colour tells. */
    private enum Kind {
        OURS("--link"),
        RIGHT("--ink"),
        WRONG("--fault");

        @JsonValue // a chart has the colour
        private final String colour;

        Kind(String colour) {
            this.colour = colour;
        }
    }

    /**
     * @param millis NaN where it is not known how long it takes
     * @param offScale a remark for the name if the solution sends fewer messages than the axis can show; else empty
     */
    private record Answer(
            String name,
            Kind kind,
            double millis,
            double most95,
            double slowest,
            double messages,
            String offScale,
            @JsonIgnore Samples samples) {
        boolean isTimed() {
            return millis > 0;
        }

        boolean isRight() {
            return kind != Kind.WRONG;
        }

        boolean isOurs() {
            return kind == Kind.OURS;
        }
    }

    private record Whisker(double x, double xend, double y, double yend, Kind kind) {}

    private final TimeScale scale;
    private final String stage;
    private final boolean isOfLogs;
    private final List<Answer> answers;

    /** @param isOurs whether it is the course's solution */
    public record Design(
            String name, boolean isOurs, boolean isCorrect, Map<Figure, Double> figures, Samples samples) {}

    public Plot(String stage, List<Design> scores) {
        this.stage = stage;
        this.isOfLogs = scores.stream().anyMatch(score -> score.figures().containsKey(Figure.LAG));
        Figure time = isOfLogs ? Figure.LAG : Figure.P50;
        this.scale = TimeScale.of(scores.stream()
                .flatMap(score -> Stream.of(time, Figure.P95, Figure.MAX).map(score.figures()::get))
                .filter(Objects::nonNull)
                .mapToDouble(Math::rint));
        this.answers = scores.stream().map(score -> answer(score, time)).toList();
    }

    /** Returns whether the workload has a latency or a lag, which {@link #front} needs. */
    public boolean hasTimes() {
        return answers.stream().anyMatch(Answer::isTimed);
    }

    private Answer answer(Design score, Figure time) {
        Map<Figure, Double> figures = score.figures();
        Kind ofVariant = score.isCorrect() ? Kind.RIGHT : Kind.WRONG;
        return new Answer(
                score.name(),
                score.isOurs() ? Kind.OURS : ofVariant,
                scale.position(Math.rint(figures.getOrDefault(time, Double.NaN))),
                scale.position(Math.rint(figures.getOrDefault(Figure.P95, 0d))),
                scale.position(Math.rint(figures.getOrDefault(Figure.MAX, 0d))),
                Math.max(LEAST_MESSAGES, figures.get(Figure.SERVERS)),
                offScale(figures.get(Figure.SERVERS)),
                score.samples());
    }

    private static String offScale(double messages) {
        if (messages == 0) {
            return " (0 messages, off the scale)";
        }
        return messages < LEAST_MESSAGES ? " (off the scale)" : "";
    }

    private static List<String> names(List<Answer> answers) {
        return answers.stream().map(Answer::name).toList();
    }

    /** A logarithmic axis has no zero, so the name of a point that was moved onto the axis says so. */
    private static List<String> namesOnMessageAxis(List<Answer> answers) {
        return answers.stream().map(answer -> answer.name() + answer.offScale()).toList();
    }

    /** Messages against time. The line is the Pareto front: right answers beat whatever is above it. */
    public String front() {
        var time = isOfLogs ? "max lag" : "median latency";
        var timed = answers.stream()
                .filter(Answer::isTimed)
                .sorted(Comparator.comparing(Answer::isOurs)) // what comes last is on top
                .toList();
        List<Whisker> whiskers = timed.stream().flatMap(this::whiskers).toList();
        double[] xs = whiskers.stream()
                .flatMapToDouble(each -> DoubleStream.of(each.x, each.xend))
                .toArray();
        double[] ys = whiskers.stream()
                .flatMapToDouble(each -> DoubleStream.of(each.y, each.yend))
                .toArray();
        var chart = new Chart(
                "Solutions to " + stage + ": messages against " + time,
                scale.axis(time + " (ms)", xs),
                Chart.Axis.logarithmic(MESSAGES, DoubleStream.of(ys)));
        List<Whisker> visible = whiskers.stream()
                .filter(each -> isVisible(each.xend / each.x, xs) || isVisible(each.yend / each.y, ys))
                .toList();
        if (!visible.isEmpty()) {
            chart.add(
                    "geom: 'segment', mapping: {x: 'x', xend: 'xend', y: 'y', yend: 'yend', color: 'kind'}, size: 0.4",
                    visible);
        }
        var right = timed.stream().filter(Answer::isRight).toList();
        var front = Front.of(right, answer -> List.of(answer.millis, answer.messages)).stream()
                .sorted(Comparator.comparingDouble(Answer::millis).reversed())
                .toList();
        chart.add("geom: 'step', mapping: {x: 'millis', y: 'messages'}, color: '--link', linetype: 'dashed'", front);
        chart.add("geom: 'point', mapping: {x: 'millis', y: 'messages', color: 'kind'}, size: 3.5", timed);
        return chart.svg(namesOnMessageAxis(timed));
    }

    /** Returns a whisker along each axis. It has no length if the figure has no standard error. */
    private Stream<Whisker> whiskers(Answer answer) {
        double x = answer.millis;
        double y = answer.messages;
        Interval time = answer.samples
                .uncertainty(isOfLogs ? Figure.LAG : Figure.P50)
                .filter(_ -> x > scale.position(0))
                .orElse(new Interval(x, x));
        Interval messages = answer.samples.uncertainty(Figure.SERVERS).orElse(new Interval(y, y));
        return Stream.of(
                new Whisker(scale.position(time.low()), scale.position(time.high()), y, y, answer.kind),
                new Whisker(
                        x,
                        x,
                        Math.max(LEAST_MESSAGES, messages.low()),
                        Math.max(LEAST_MESSAGES, messages.high()),
                        answer.kind));
    }

    private static boolean isVisible(double ratio, double[] axis) {
        DoubleSummaryStatistics range = DoubleStream.of(axis).summaryStatistics();
        return Math.log(ratio) > VISIBLE_SHARE * Math.log(range.getMax() / range.getMin());
    }

    /** The median as a dot, a thick line to the 95th percentile and a thin one to the slowest. */
    public String durations() {
        var slowestFirst = answers.stream() // they are drawn from the bottom up
                .filter(Answer::isTimed)
                .sorted(Comparator.comparingDouble(Answer::millis).reversed().thenComparing(Answer::isOurs))
                .toList();
        var times = slowestFirst.stream().flatMapToDouble(answer -> DoubleStream.of(answer.millis, answer.slowest));
        var chart = new Chart(
                "Solutions to " + stage + ": latency",
                scale.axis("latency (ms): dot = median, thick line = p95, thin line = max", times.toArray()),
                new Chart.Axis("", "breaks: []"));
        var line = "geom: 'segment', mapping: {x: 'millis', xend: '%s', y: 'name', yend: 'name', color: 'kind'}, size:"
                + " %s";
        chart.add(line.formatted("slowest", 0.6), slowestFirst);
        chart.add(line.formatted("most95", 2.0), slowestFirst);
        var point = "geom: 'point', mapping: {x: '%s', y: 'name', color: 'kind'}, size: %s";
        chart.add(point.formatted("millis", 3.5), slowestFirst);
        chart.add(point.formatted("slowest", 0.0), slowestFirst); // names stand there
        return chart.svg(names(slowestFirst));
    }

    /** Messages alone, of answers that take no time worth telling. */
    public String messages() {
        var dearestFirst = answers.stream() // they are drawn from the bottom up
                .sorted(Comparator.comparingDouble(Answer::messages).reversed())
                .toList();
        var chart = new Chart(
                "Solutions to " + stage + ": messages per operation",
                Chart.Axis.logarithmic(MESSAGES, dearestFirst.stream().mapToDouble(Answer::messages)),
                new Chart.Axis("", "breaks: []"));
        chart.add("geom: 'point', mapping: {x: 'messages', y: 'name', color: 'kind'}, size: 3.5", dearestFirst);
        return chart.svg(namesOnMessageAxis(dearestFirst));
    }
}
