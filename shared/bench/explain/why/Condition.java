package bench.explain.why;

import bench.slice.Fork;
import bench.slice.Slice;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The comparisons that decided a branch. A boolean variable or a helper's result is replaced by the comparisons that gave
 * it its value.
 */
record Condition(List<Step> tests) {
    private static final int MAX_TESTS = 2;

    static Condition of(Step branch) {
        List<Step> all = expand(branch);
        var byOperands = new LinkedHashMap<List<String>, Step>();
        all.forEach(test -> byOperands.putIfAbsent(
                test.operands().stream().map(StepText::expression).toList(), test));
        var tests = new ArrayList<>(byOperands.values());
        if (!tests.stream().allMatch(Condition::isNullCheck)) {
            tests.removeIf(Condition::isNullCheck);
        }
        return new Condition(tests.subList(Math.max(0, tests.size() - MAX_TESTS), tests.size()));
    }

    /** Returns the nearest branch of the same task that a step depended on, apart from those that run a loop. */
    static Optional<Step> guardOf(Step step) {
        return controls(step)
                .filter(control -> control.is(Kind.BRANCH) && !isRoutine(control))
                .findFirst();
    }

    static Stream<Step> controls(Step step) {
        return Stream.iterate(
                        step.control(),
                        Optional::isPresent,
                        each -> each.orElseThrow().control())
                .map(Optional::orElseThrow)
                .takeWhile(control -> control.task() == step.task());
    }

    static boolean isRoutine(Step branch) {
        String condition = StepText.expression(branch);
        return condition.endsWith(".hasNext()") || condition.contains("$") || condition.startsWith("switch");
    }

    private static boolean isNullCheck(Step test) {
        return StepText.expression(test).endsWith("!= null");
    }

    private static List<Step> expand(Step branch) {
        Fork fork = branch.fork().orElseThrow();
        var together = new ArrayList<>(List.of(branch));
        controls(branch)
                .takeWhile(control -> control.is(Kind.BRANCH)
                        && control.fork()
                                .orElseThrow()
                                .precedes(together.getFirst().fork().orElseThrow()))
                .filter(control -> fork.isDecidedWith(control.fork().orElseThrow()) && !isRoutine(control))
                .forEach(together::addFirst);
        return together.stream()
                .flatMap(test -> decider(test).map(Condition::expandWithTie).orElse(List.of(test)).stream())
                .toList();
    }

    /** A helper that compares two versions gets to its second comparison because the first was a tie. */
    private static List<Step> expandWithTie(Step branch) {
        Optional<Step> tie = branch.control()
                .filter(control -> control.fork()
                        .filter(fork -> fork.precedes(branch.fork().orElseThrow()))
                        .isPresent())
                .filter(control -> control.operands().size() == 2
                        && StepText.expression(control).contains(" == "));
        List<Step> tests = expand(branch);
        return tests.size() > 1
                ? tests
                : Stream.concat(tie.stream(), tests.stream()).toList();
    }

    private static Optional<Step> decider(Step test) {
        if (test.operands().size() != 1) {
            return Optional.empty();
        }
        List<Step> copies = test.operands().getFirst().copies();
        Step origin = copies.getLast();
        boolean isLocal = copies.stream().allMatch(copy -> copy.task() == test.task() && !copy.touchesState());
        return isLocal ? chooser(origin) : Optional.empty();
    }

    /** Returns the branch that chose between true and false. */
    static Optional<Step> chooser(Step origin) {
        boolean isLiteral = origin.is(Kind.CONSTANT)
                && origin.scalar().filter(Set.of("true", "false")::contains).isPresent();
        return origin.control().filter(control -> isLiteral && control.is(Kind.BRANCH));
    }

    List<Step> operands() {
        return tests.reversed().stream()
                .flatMap(test -> test.operands().stream())
                .toList();
    }

    /** Returns the tests that depend on the node's state, if there are any. The others only tell requests apart. */
    Optional<Condition> onState() {
        List<Step> onState = tests.stream()
                .filter(test -> Slice.withinTask(List.of(test)).stream().anyMatch(Step::touchesState))
                .toList();
        return onState.isEmpty() ? Optional.empty() : Optional.of(new Condition(onState));
    }

    /** Whether it only tests an earlier attempt of the same cas, which decided nothing and had other operands. */
    boolean isFailedAttemptAt(Step change) {
        return Slice.withinTask(tests).stream()
                .anyMatch(
                        step -> step.method().startsWith("cas") && step.place().equals(change.place()));
    }

    String text(StepWords words) {
        var text = new StringJoiner(" and ");
        for (Step test : tests) {
            boolean sharesLine = test != tests.getLast()
                    && test.place().equals(tests.getLast().place());
            String held = test.operands().isEmpty() ? "of an exception that it caught" : StepWords.withValues(test);
            text.add(held + (sharesLine ? "" : words.at(test)));
        }
        return text.toString();
    }
}
