package bench.explain.why;

import bench.explain.finding.Facts;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.Words;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import bench.slice.TrackedObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows values backwards, breadth first, with one sentence for each that was computed. It passes over copies, and follows
 * only the operands of a step that it has named, so it leaves out the earlier rounds of a loop or of a counter.
 */
final class Derivation {
    private static final int MAX_VISITS = 2_000;
    private static final int MAX_STOPS = 3;

    private final StepWords words;
    private final Facts facts;
    private final List<Step> starts;
    private final Deque<Step> pending;
    private final Set<Step> visited = new HashSet<>();
    private final Set<String> described = new HashSet<>();
    private int sentences;

    private Derivation(List<Step> starts, StepWords words, Facts facts) {
        this.starts = starts;
        this.pending = new ArrayDeque<>(starts);
        this.words = words;
        this.facts = facts;
    }

    static void explain(List<Step> values, int maxSentences, StepWords words, Facts facts) {
        var derivation = new Derivation(values, words, facts);
        while (!derivation.pending.isEmpty()
                && derivation.sentences < maxSentences
                && derivation.visited.size() < MAX_VISITS) {
            Step step = derivation.pending.remove();
            boolean isNew = derivation.visited.add(step.origin());
            if (isNew && step.hasData() && !isFromStaticField(step)) {
                derivation.explain(step, values.contains(step));
            }
        }
    }

    /** The simulated nodes share a static field, so whichever node used it first seems to have made its value. */
    private static boolean isFromStaticField(Step step) {
        String maker = step.origin().node();
        return !maker.isEmpty()
                && !maker.equals(step.node())
                && step.copies().stream().noneMatch(copy -> copy.is(Kind.SENT));
    }

    private void explain(Step step, boolean isStart) {
        Step origin = step.origin();
        if (step.object().filter(TrackedObject::isState).isPresent() && !isStart) {
            return; // It is only the container of what matters.
        }
        // Where the recording lacks a field's write, the trail ends at an earlier read of that same field.
        boolean isSameField = origin.is(Kind.READ) && origin.location().equals(step.location());
        boolean isSameCode = StepText.expression(origin).equals(StepText.expression(step));
        boolean isInline = origin.task() == step.task() && isSameCode;
        int sentencesBefore = sentences;
        if (origin.is(Kind.SENT) || origin.is(Kind.RECEIVED)) {
            return; // The trace shows the message, and the code that passed its value on is seldom wrong.
        }
        if (origin.is(Kind.CONSTANT)) {
            explainConstant(step, origin, isStart || step.copies().stream().anyMatch(Derivation::leavesTask));
        } else if (isInline) {
            StateNote.of(origin, words)
                    .filter(note -> isStart || !note.changes().isEmpty())
                    .filter(note -> !isOrdinarySize(origin, note))
                    .ifPresent(note -> say(step, " on " + step.node() + ": " + note.text()));
        } else if (origin.place().isPresent()
                && !isObvious(origin, step)
                && !isSameField
                && !(isSameCode && origin.node().equals(step.node()))) {
            String verb = origin.is(Kind.REMOVAL) ? " was removed by " : " came from ";
            String note =
                    StateNote.of(origin, words).map(each -> "; " + each.text()).orElse("");
            say(step, verb + StepWords.withValues(origin) + words.at(origin) + on(origin, step) + via(step) + note);
        }
        if (sentences > sentencesBefore || isInline) {
            pending.addAll(operandsOf(origin));
        }
    }

    /** That other tasks have added to a collection goes without saying. */
    private static boolean isOrdinarySize(Step read, StateNote note) {
        return read.method().equals("size")
                && note.changes().stream().allMatch(change -> change.is(Kind.WRITE) && change.task() != read.task());
    }

    private static boolean isObvious(Step origin, Step use) {
        boolean isOwnCounter = origin.node().equals(use.node())
                && StepText.expression(origin).equals(StepText.expression(use) + " + 1");
        return isOwnCounter || StepText.expression(origin).matches("(new \\w+|\\w+\\.of|id|peers|nodes)\\(\\)");
    }

    private static boolean leavesTask(Step copy) {
        return copy.is(Kind.WRITE) && copy.touchesState() && copy.task() != 0 || copy.is(Kind.SENT);
    }

    /** A constant says little. What matters is why the line with it ran. */
    private void explainConstant(Step step, Step origin, boolean matters) {
        if (!matters
                || origin.task() == 0
                || origin.task() == step.task() && origin.place().equals(step.place()) && !step.is(Kind.VARIABLE)) {
            return;
        }
        Optional<Condition> guard = Condition.guardOf(origin)
                .filter(branch -> !Condition.controls(step).toList().contains(branch))
                .map(Condition::of)
                .flatMap(Condition::onState);
        String actor = origin.task() == step.task() ? "" : " by " + words.actor(origin);
        say(
                step,
                " was set" + words.at(origin) + actor
                        + guard.map(each -> ", because " + each.text(words)).orElse(""));
        guard.ifPresent(each -> pending.addAll(each.operands()));
    }

    private static List<Step> operandsOf(Step origin) {
        boolean isMadeByCall = origin.is(Kind.PART) || origin.isChange();
        Stream<Step> operands =
                origin.operands().stream().flatMap(each -> isMadeByCall ? each.operands().stream() : Stream.of(each));
        return Stream.concat(operands, origin.inputs().stream().filter(input -> input.is(Kind.RETURN)))
                .toList();
    }

    private String subject(Step step) {
        if (step.is(Kind.SENT)) {
            TracedMessage message = words.message(step);
            return StepWords.value(step) + " in " + Words.name(message) + " to " + message.dest();
        }
        boolean isElsewhere = !step.node().isEmpty()
                && starts.stream().noneMatch(start -> start.node().equals(step.node()));
        // A variable's step is its assignment. A collection that is filled after that had other contents at its use.
        boolean isOutdated = step.is(Kind.VARIABLE)
                && step.object().stream()
                        .flatMap(object -> object.accesses().stream())
                        .anyMatch(access -> access.isChange() && access.id() > step.id());
        return (isElsewhere ? step.node() + "'s " : "")
                + StepWords.code(step)
                + (isOutdated ? "" : " (" + StepWords.value(step) + ")");
    }

    private static String on(Step origin, Step use) {
        boolean isClear = origin.node().equals(use.node()) && !StepText.isFormula(origin);
        return isClear || origin.node().isEmpty() ? "" : " on " + origin.node();
    }

    /** Names the fields and the messages between nodes that a value went through. */
    private String via(Step use) {
        var names = new LinkedHashSet<String>();
        for (Step copy : use.copies()) {
            if (copy != use && copy.is(Kind.WRITE) && leavesTask(copy)) {
                names.add(StepWords.target(copy)
                        + (copy.place().equals(use.origin().place()) ? "" : words.at(copy)));
            } else if (copy != use && copy.is(Kind.SENT) && words.message(copy).isBetweenNodes()) {
                names.add(Words.name(words.message(copy)));
                facts.show(words.message(copy).sent());
            }
        }
        names.remove(StepWords.code(use));
        List<String> latest = names.stream().limit(MAX_STOPS).toList();
        return latest.isEmpty() ? "" : ", via " + Phrases.list(latest.reversed());
    }

    private void say(Step step, String predicate) {
        Step origin = step.origin();
        String code = origin.place() + StepText.expression(origin);
        boolean isNewCode = described.add(code);
        boolean isNewHere = described.add(step.node() + StepText.expression(step) + code);
        if (isNewCode
                || step.is(Kind.SENT)
                || isNewHere && (origin.touchesState() || origin.is(Kind.CONSTANT) || StepText.isFormula(origin))) {
            sentences++;
            facts.detail(subject(step) + predicate);
        }
    }
}
