package bench.explain.why;

import bench.explain.finding.Facts;
import bench.explain.graph.Endpoints;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.Words;
import bench.slice.Location;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import bench.slice.TrackedObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows values backwards, breadth first, with one sentence for each that was computed, stored or sent. Copies between
 * variables are passed over. It follows only the operands of a step that it has named, so it leaves out the earlier rounds
 * of a loop or of a counter.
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
        List<Step> stops = step.copies().stream()
                .flatMap(copy -> copy != step && isStop(copy) ? Stream.of(copy) : writeOfRecord(copy).stream())
                .toList();
        if (step.object().filter(TrackedObject::isState).isPresent() && !isStart) {
            return; // It is only the container of what matters.
        }
        // Where the recording lacks a field's write, the trail ends at an earlier read of that same field.
        boolean isSameField = origin.is(Kind.READ) && origin.location().equals(step.location());
        boolean isSameCode = StepText.expression(origin).equals(StepText.expression(step));
        boolean isInline = origin.task() == step.task() && isSameCode;
        int sentencesBefore = sentences;
        if (origin.is(Kind.RECEIVED)
                && origin.place().isEmpty()
                && origin.inputs().isEmpty()) {
            origin.control()
                    .filter(_ -> isStart && !stops.isEmpty())
                    .ifPresent(message -> say(
                            step,
                            " was the sender of "
                                    + Words.quote(words.message(message).text()) + " "
                                    + words.graph().when(origin.event()) + via(stops, step)));
        } else if (origin.is(Kind.SENT)) {
            if (isStart
                    && sentences == 0
                    && !isRelay(origin, step)
                    && (step.is(Kind.SENT)
                                    && Endpoints.isClient(words.message(step).dest())
                            || stops.stream().anyMatch(Step::isChange))) {
                say(
                        step,
                        " came from " + Words.name(words.message(origin)) + " "
                                + words.graph().when(origin.event()) + via(stops, step));
            }
        } else if (origin.is(Kind.CONSTANT)) {
            explainConstant(step, origin, isStart || !stops.isEmpty());
        } else if (isInline) {
            StateNote.of(origin, words)
                    .filter(note -> isStart || !note.changes().isEmpty())
                    .filter(note -> !isOrdinarySize(origin, note))
                    .ifPresent(note -> say(step, " on " + step.node() + ": " + note.text()));
        } else if (origin.place().isPresent()
                && !origin.is(Kind.RECEIVED)
                && !isObvious(origin, step)
                && !isSameField
                && !(isSameCode && origin.node().equals(step.node()))) {
            String verb = origin.is(Kind.REMOVAL) ? " was removed by " : " came from ";
            String note =
                    StateNote.of(origin, words).map(each -> "; " + each.text()).orElse("");
            say(
                    step,
                    verb
                            + StepWords.withValues(origin)
                            + words.at(origin)
                            + on(origin, step)
                            + via(stops, step)
                            + note);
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

    /** A message that given code has built has no recorded source, so its trail ends at itself or at a copy. */
    private boolean isRelay(Step origin, Step use) {
        return use.is(Kind.SENT)
                && words.message(origin).type().equals(words.message(use).type());
    }

    private static boolean isObvious(Step origin, Step use) {
        boolean isOwnCounter = origin.node().equals(use.node())
                && StepText.expression(origin).equals(StepText.expression(use) + " + 1");
        return isOwnCounter || StepText.expression(origin).matches("(new \\w+|\\w+\\.of|id|peers|nodes)\\(\\)");
    }

    /** If a step took its value out of a record, returns the write that had stored that record. */
    private static Optional<Step> writeOfRecord(Step read) {
        boolean isAccessor =
                read.is(Kind.RESULT) && read.location().map(Location::key).equals(Optional.of(read.method()));
        return read.operands().stream()
                .filter(_ -> isAccessor)
                .flatMap(record -> record.copies().stream().takeWhile(copy -> !copy.is(Kind.SENT)))
                .filter(copy -> copy.is(Kind.WRITE) && copy.touchesState())
                .findFirst();
    }

    private boolean isStop(Step copy) {
        return copy.is(Kind.WRITE) && copy.touchesState() && copy.task() != 0
                || copy.is(Kind.SENT) && (words.message(copy).isBetweenNodes() || isPartOfStoredValue(copy))
                || isChoice(copy);
    }

    private boolean isPartOfStoredValue(Step sent) {
        return Endpoints.isService(words.message(sent).dest())
                && StepText.expression(sent).contains("[");
    }

    /** Whether a number was picked from a local list by a computed position, or was the lower of two. */
    private static boolean isChoice(Step copy) {
        boolean isPick = copy.method().equals("get")
                && !copy.touchesState()
                && copy.operands().getLast().origin().is(Kind.OPERATOR)
                && !copy.operands().getLast().is(Kind.VARIABLE);
        return copy.source().isPresent()
                && copy.scalar().isPresent()
                && (isPick || copy.method().equals("min"));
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
        if (step.isChange()) {
            return "The new value " + StepWords.value(step);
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

    private String via(List<Step> stops, Step use) {
        Step origin = use.origin();
        stops.stream()
                .filter(stop -> stop.is(Kind.SENT))
                .limit(1)
                .forEach(stop -> facts.show(words.message(stop).sent()));
        List<String> names = stops.stream()
                .map(stop -> switch (stop.kind()) {
                    case SENT -> Words.name(words.message(stop));
                    case WRITE -> StepWords.target(stop) + (stop.place().equals(origin.place()) ? "" : words.at(stop));
                    default ->
                        StepWords.code(stop)
                                + (stop.method().equals("get")
                                        ? " of "
                                                + StepWords.value(
                                                        stop.operands().getFirst(), stop)
                                        : "")
                                + words.at(stop);
                })
                .distinct()
                .filter(name -> !name.equals(StepWords.code(use)))
                .limit(MAX_STOPS)
                .toList();
        return names.isEmpty() ? "" : ", via " + Phrases.list(names.reversed());
    }

    private void say(Step step, String predicate) {
        Step origin = step.origin();
        String code = origin.place() + StepText.expression(origin);
        boolean isNewCode = described.add(code);
        boolean isNewHere = described.add(step.node() + StepText.expression(step) + code);
        if (isNewCode
                || step.is(Kind.SENT)
                || isNewHere
                        && (origin.touchesState()
                                || origin.is(Kind.CONSTANT)
                                || StepText.isFormula(origin)
                                || step.copies().stream().anyMatch(Derivation::isChoice))) {
            sentences++;
            facts.detail(subject(step) + predicate);
        }
    }
}
