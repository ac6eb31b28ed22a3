package bench.explain.why;

import bench.explain.graph.Words;
import bench.slice.Fork;
import bench.slice.Step;
import bench.slice.Step.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The step at which a task had a value, or a collection with the value in it, and did not pass it on: a branch that skipped
 * some code, or a library call that left the value out.
 *
 * @param skipped empty for a library call
 */
record Omission(Step step, Optional<Fork.Use> skipped) {
    static final Predicate<String> STORES = Pattern.compile(
                    "((add|put|offer|compute).*|merge|push|set|replace)\\(\\)|" + Fork.ASSIGNMENT)
            .asMatchPredicate();
    static final Predicate<String> SENDS =
            Pattern.compile("(send|rpc|cas.*|write)\\(\\)").asMatchPredicate();

    /** Returns the omissions among a task's steps: first those after it came closest to the value, then those before. */
    static List<Omission> among(List<Step> steps, Taint taint, Predicate<String> wanted) {
        Optional<Step> closest = steps.reversed().stream()
                .min(Comparator.comparingInt(taint::depthIn))
                .filter(taint::isIn);
        boolean hadValueItself =
                closest.filter(step -> taint.depthIn(step) == 0).isPresent();
        int anchor = closest.map(Step::id).orElse(Integer.MAX_VALUE);
        return steps.stream()
                .flatMap(step -> atBranch(step, wanted).or(() -> atCall(step, taint)).stream())
                .filter(each -> !each.endsLoop()
                        || !hadValueItself && each.step.operands().size() == 2)
                .sorted(Comparator.comparing((Omission each) -> !isRefusedStore(each.step, taint))
                        .thenComparing(each -> each.step.id() < anchor)
                        .thenComparingInt(each -> Math.abs(each.step.id() - anchor)))
                .toList();
    }

    static Optional<Omission> atBranch(Step step, Predicate<String> wanted) {
        return step.fork()
                .filter(fork -> !Condition.isRoutine(step)
                        && (fork.leavesLoop() || fork.takenUse(wanted).isEmpty()))
                .flatMap(fork -> fork.skippedUse(wanted))
                .map(use -> new Omission(step, Optional.of(use)));
    }

    private static Optional<Omission> atCall(Step step, Taint taint) {
        return Optional.of(new Omission(step, Optional.empty()))
                .filter(_ -> isRefusedStore(step, taint) || isSelection(step, taint));
    }

    /** For example, {@code putIfAbsent} or {@code merge} kept what the map had. */
    static boolean isRefusedStore(Step step, Taint taint) {
        return step.is(Kind.RESULT)
                && step.location().isPresent()
                && STORES.test(step.method() + "()")
                && step.operands().stream().skip(1).anyMatch(taint::isIn)
                && !taint.isIn(step.operands().getFirst(), step);
    }

    /** For example, {@code subList}, {@code tailMap} or a stream returned a part of a collection. */
    private static boolean isSelection(Step step, Taint taint) {
        if (!step.is(Kind.RESULT) || step.source().isPresent() || step.object().isEmpty() || !step.hasData()) {
            return false;
        }
        boolean isOfWhole =
                step.location().filter(location -> location.key() == null).isPresent();
        return isOfWhole
                && !Set.of("keySet", "next").contains(step.method())
                && !taint.isIn(step)
                && taint.isIn(collection(step), step);
    }

    /** Returns the receiver of a call, or the collection at the start of its stream. */
    private static Step collection(Step result) {
        Step receiver = result.operands().getFirst();
        return receiver.hasData() || receiver.origin().operands().isEmpty() ? receiver : collection(receiver.origin());
    }

    /** Returns the condition of the branch, or the one in the lambda that the library call ran for the value. */
    Optional<Condition> condition(Taint taint, List<Step> stepsOfTask) {
        if (skipped.isPresent()) {
            return Optional.of(Condition.of(step));
        }
        return stepsOfTask.stream()
                .dropWhile(each -> !each.is(Kind.VARIABLE) || !each.control().equals(step.call()) || !taint.isIn(each))
                .takeWhile(each -> each.id() < step.id())
                .filter(step.inputs()::contains)
                .findFirst()
                .flatMap(returned -> stepsOfTask.reversed().stream()
                        .filter(each -> each.is(Kind.BRANCH)
                                && each.id() < returned.id()
                                && each.id() > step.call().orElseThrow().id())
                        .filter(_ -> !returned.scalar().equals(Optional.of("true")))
                        .findFirst())
                .map(Condition::of);
    }

    /** Returns the arguments of a library call, and of the stages of its stream. */
    List<Step> arguments() {
        var arguments = new ArrayList<Step>();
        Step collection = collection(step).origin();
        for (Step call = step;
                call != collection && !call.operands().isEmpty();
                call = call.operands().getFirst().origin()) {
            call.operands().stream().skip(1).forEach(arguments::add);
        }
        return arguments;
    }

    boolean endsLoop() {
        return step.fork().filter(Fork::leavesLoop).isPresent();
    }

    String skip(StepWords words) {
        Fork.Use use = skipped.orElseThrow();
        return step.node()
                + (endsLoop()
                        ? " ended a loop"
                        : " skipped " + Words.quote(use.name()) + words.graph().where(use.place()));
    }

    String sentence(StepWords words, Taint taint, String value) {
        if (skipped.isPresent()) {
            return skip(words);
        }
        String call = "On " + step.node() + ", " + StepWords.withValues(step) + words.at(step);
        if (isRefusedStore(step, taint)) {
            return call + " did not store " + value + ": " + StepWords.target(step) + " kept " + StepWords.value(step);
        }
        // Content that is cut short may end before the value, and so suggest the wrong place for it.
        String content = StepWords.value(collection(step), step);
        return call + " left out " + value + ", which was in "
                + (content.contains("…") ? StepWords.code(collection(step)) : content);
    }
}
