package bench.slice;

import bench.slice.Step.Kind;
import java.time.Duration;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import text.Durations;
import tools.jackson.databind.JsonNode;

/** Writes a step's expression, and the value that it had at the time. */
public final class StepText {
    private static final int MAX_DEPTH = 4;
    private static final int MAX_PARTS = 12;
    private static final int MAX_EXPRESSION_DEPTH = 12;

    private StepText() {}

    /** Returns Java such as {@code next + step}. */
    public static String expression(Step step) {
        return expression(step, 0);
    }

    private static String expression(Step step, int depth) {
        if (depth > MAX_EXPRESSION_DEPTH) {
            return "…";
        }
        if (step.template.isEmpty()) {
            return step.source == null ? value(step) : expression(step.source, depth + 1);
        }
        return fill(step, operand -> {
                    String text = expression(operand, depth + 1);
                    boolean needsParentheses =
                            isInfix(operand.is(Kind.OPERATOR) && operand.source != null ? operand.source : operand)
                                    && (isInfix(step) || step.template.matches("[!(-].*"));
                    return needsParentheses ? "(" + text + ")" : text;
                })
                .replaceAll("\\bthis(\\$\\d)?\\.|\\bval\\$", "");
    }

    private static boolean isInfix(Step step) {
        return step.is(Kind.OPERATOR) && step.template.contains(Step.HOLE + " ");
    }

    /** Returns the expression with values for its operands, such as {@code 0 + 2}. Objects keep their names. */
    public static String evaluated(Step step) {
        boolean isWrapper = step.template.equals(Step.HOLE) || step.template.equals("!" + Step.HOLE);
        if (step.operands.isEmpty() || step.is(Kind.READ)) {
            return expression(step);
        }
        return fill(step, operand -> {
                    if (isWrapper) {
                        return evaluated(operand);
                    }
                    if (isInfix(step) && isInfix(operand)) {
                        return "(" + evaluated(operand) + ")";
                    }
                    boolean isTime = operand.value instanceof Duration || operand.value instanceof Temporal;
                    return operand.object == null && !isTime ? value(operand) : expression(operand);
                })
                .replaceAll("\\bthis\\.", "");
    }

    /** Whether a step computes a value with several operators, as in {@code time << 13 | node}. */
    public static boolean isFormula(Step step) {
        return isInfix(step) && step.operands.stream().anyMatch(StepText::isInfix);
    }

    private static String fill(Step step, Function<Step, String> operandText) {
        String[] pieces = step.template.split(Step.HOLE, -1);
        int first = step.operands.size() - (pieces.length - 1); // A constructor's receiver has no hole.
        if (first < 0) {
            return step.template;
        }
        var text = new StringBuilder(pieces[0]);
        for (int i = 1; i < pieces.length; i++) {
            text.append(operandText.apply(step.operands.get(first + i - 1))).append(pieces[i]);
        }
        return text.toString();
    }

    public static String value(Step step) {
        return value(step, step);
    }

    /** Returns what the step's object held at another step. */
    public static String value(Step step, Step moment) {
        return value(step, moment.id(), 0);
    }

    private static String value(Step step, int time, int depth) {
        if (step.object == null) {
            return switch (step.value) {
                case String text -> '"' + text + '"';
                case Character letter -> "'" + letter + "'";
                case JsonNode json -> json.toString();
                case Duration duration -> Durations.plain(duration);
                case null, default -> Contents.flatten(step.value);
            };
        }
        if (!step.hasData() || depth == MAX_DEPTH) {
            return "…";
        }
        List<Step> parts = step.object.partsAt(time);
        if (Contents.isBox(step.value)) {
            return parts.isEmpty() ? "empty" : value(parts.getFirst(), time, depth + 1);
        }
        boolean hasKeys = step.value instanceof JsonNode json
                ? json.isObject()
                : !(step.value instanceof Collection<?>)
                        && !step.value.getClass().isArray();
        String text = parts.stream()
                .limit(MAX_PARTS)
                .map(part -> (hasKeys ? key(part) + ": " : "") + value(part, time, depth + 1))
                .collect(Collectors.joining(", ", "", parts.size() > MAX_PARTS ? ", …" : ""));
        return hasKeys ? "{" + text + "}" : "[" + text + "]";
    }

    private static String key(Step part) {
        return part.key != null && part.key.object == null ? value(part.key) : part.location.key();
    }
}
