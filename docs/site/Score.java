package site;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * What was measured for one solution.
 *
 * @param name {@link #ANSWER} for the stage's own solution; otherwise the variant's name without the stage
 * @param verdict {@code pass}, {@code fail} or {@code vacuous}
 * @param problem the anomaly that it fails with or is warned about; empty if there is none
 * @param failedUnder the faults that break it
 * @param durability the crashes that an acknowledged write survives; empty if that was not measured
 */
public record Score(
        String name,
        String verdict,
        String problem,
        Map<Figure, Double> figures,
        List<String> failedUnder,
        String durability) {
    /** The name by which pages refer to the stage's own solution, as in {@code {answer-servers}}. */
    public static final String ANSWER = "answer";

    /** @param row a row of {@code score --json} */
    static Score of(JsonNode row) {
        var figures = new EnumMap<Figure, Double>(Figure.class);
        for (Figure figure : Figure.values()) {
            figure.read(row).ifPresent(value -> figures.put(figure, value));
        }
        return new Score(
                nameOf(row.path("name").asString("")),
                row.path("verdict").asString(""),
                row.path("problem").asString(""),
                figures,
                row.path("failed_under").valueStream().map(JsonNode::asString).toList(),
                row.path("durability").asString(""));
    }

    /** Returns {@code tree4} for {@code 3d-tree4}, and {@link #ANSWER} for {@code 3d}. */
    static String nameOf(String fileWithoutExtension) {
        int dash = fileWithoutExtension.indexOf('-');
        return dash < 0 ? ANSWER : fileWithoutExtension.substring(dash + 1);
    }

    boolean isAnswer() {
        return name.equals(ANSWER);
    }

    boolean passes() {
        return verdict.equals("pass");
    }

    /** Returns whether it passes with no warning and no known bug. */
    boolean isCorrect() {
        return passes() && problem.isEmpty();
    }

    /** Returns the name of its problem, without the words on which runs showed it. */
    String anomaly() {
        return problem.replaceAll("^warned: | in another run$| within \\d+ seeds$", "");
    }

    /** Returns whether a node's failure ended the measured runs, so that their figures cannot be compared. */
    boolean stoppedEarly() {
        return problem.equals("node failure");
    }

    /** Returns its name in a plot. */
    String label() {
        return isAnswer() ? "solution" : name;
    }

    /** Returns the rounded figure, or an empty string if the workload does not have it. */
    String formatted(Figure figure) {
        return figures.containsKey(figure) ? figure.format(figures.get(figure)) : "";
    }
}
