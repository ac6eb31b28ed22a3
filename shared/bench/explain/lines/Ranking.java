package bench.explain.lines;

import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.FailedRun;
import bench.explain.limits.MissedLimit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import sim.event.Place;

/** Merges lists of suspect lines by reciprocal rank fusion: a line that several lists name rises. */
final class Ranking {
    private static final double ANALYSIS_WEIGHT = 3;
    private static final double CAUSE_WEIGHT = 1.5;
    private static final double CONSTANT_WEIGHT = 1.5;
    private static final double DEPENDENCE_WEIGHT = 1;
    private static final double COVERAGE_POINT = 0.5;
    private static final double RANK_DAMPING = 3;
    private static final int LINES_WITH_DEPENDENCES = 3;

    /** The analysis' first lines count even without logic: a bare acknowledgement can come too early. */
    private static final int TRUSTED_LINES = 2;

    /** A node misses a limit when it is badly tuned. The compiler inlines constants, so only the text shows them. */
    private static final Pattern CONSTANT = Pattern.compile(".*\\bstatic final (int|long|double|Duration) \\w+ *=.*");

    /** The trace has no line for a periodic task that a constructor schedules. */
    private static final Pattern SCHEDULE = Pattern.compile(".*\\b(every|atMostEvery)\\(.*");

    private static final Pattern NO_CODE = Pattern.compile("\\W*(else|try|finally|do)?\\W*");

    private final Program program;
    private final Map<Place, Integer> points;
    private final Map<Place, Double> votes = new LinkedHashMap<>();

    Ranking(Program program, FailedRun run, Finding finding) {
        this.program = program;
        points = Coverage.points(run, program);
        points.keySet().removeIf(line -> matches(line, NO_CODE));
        List<Place> named = finding.lines();
        for (int rank = 0; rank < named.size(); rank++) {
            Place line = named.get(rank);
            if (points.containsKey(line) || rank < TRUSTED_LINES && !matches(line, NO_CODE)) {
                votes.put(line, damped(ANALYSIS_WEIGHT, rank));
            }
        }
        if (finding.cause().isPresent()) {
            vote(named.stream().limit(1).toList(), CAUSE_WEIGHT);
        }
        if (finding.cause().equals(Optional.of(Cause.LATE_TIMER))) {
            vote(linesLike(SCHEDULE), CAUSE_WEIGHT);
        }
        if (MissedLimit.isLimit(run.anomaly().type())) {
            vote(linesLike(CONSTANT), CONSTANT_WEIGHT);
        }
    }

    /** The first of {@code lines} gains {@code weight}, and each further one less. */
    private void vote(List<Place> lines, double weight) {
        List<Place> distinct = lines.stream().distinct().toList();
        for (int rank = 0; rank < distinct.size(); rank++) {
            votes.merge(distinct.get(rank), damped(weight, rank), Double::sum);
        }
    }

    /** Returns the lines that have a score, most suspect first. */
    List<Place> lines() {
        Map<Place, Double> scores = new LinkedHashMap<>();
        List<Place> leaders = sorted(votes);
        for (int rank = 0; rank < Math.min(LINES_WITH_DEPENDENCES, leaders.size()); rank++) {
            double score = damped(DEPENDENCE_WEIGHT, rank);
            program.dependences(leaders.get(rank)).forEach(line -> scores.putIfAbsent(line, score));
        }
        points.forEach((line, count) -> scores.merge(line, count * COVERAGE_POINT, Double::sum));
        scores.entrySet().removeIf(score -> score.getValue() == 0 || !points.containsKey(score.getKey()));
        Map<Place, Double> totals = new LinkedHashMap<>(votes);
        scores.forEach((line, score) -> totals.merge(line, score, Double::sum));
        return sorted(totals);
    }

    private List<Place> linesLike(Pattern pattern) {
        return program.lines.keySet().stream()
                .filter(line -> matches(line, pattern))
                .toList();
    }

    private boolean matches(Place line, Pattern pattern) {
        return pattern.matcher(program.text(line)).matches();
    }

    private static double damped(double weight, int rank) {
        return weight * RANK_DAMPING / (RANK_DAMPING + rank);
    }

    private static List<Place> sorted(Map<Place, Double> scores) {
        return scores.keySet().stream()
                .sorted(Comparator.comparingDouble(line -> -scores.get(line)))
                .toList();
    }
}
