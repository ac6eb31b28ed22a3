package bench.explain.why;

import bench.checker.Evidence;
import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.Words;
import bench.slice.Slice;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sim.event.Event;

/** Answers "why did this happen?" from a run's recording. Without a recording, it says nothing. */
public final class Why {
    private static final int MAX_SLICE = 1_500;
    private static final int MAX_SENTENCES = 5;
    private static final int MAX_GUARDS = 2;

    /** Further away in a slice, a race is as likely to be harmless. */
    private static final int MAX_RACE_DISTANCE = 4;

    /** A request failed, or the simulator stopped the node. */
    private static final Set<String> NOT_FROM_OPERANDS = Set.of("RpcError", "NodeEnded");

    private final EventGraph graph;
    private final Facts facts;
    private final StepWords words;

    public Why(EventGraph graph, Facts facts) {
        this.graph = graph;
        this.facts = facts;
        this.words = new StepWords(graph);
    }

    /** Explains those values of the replies that the evidence is about. */
    public void replied(List<TracedMessage> replies, Evidence evidence) {
        explain(replies.stream()
                .flatMap(reply -> valuesOf(reply, evidence).stream())
                .toList());
    }

    List<Step> valuesOf(TracedMessage reply, Evidence evidence) {
        int request = reply.request().orElse(reply).sent();
        return graph.stepAt(reply.sent())
                .map(body -> ReplyValues.of(body, request, evidence))
                .orElse(List.of());
    }

    /** Reports the race that a change of a field or a request to a store ended, and returns whether there was one. */
    public boolean raced(int event) {
        Optional<Race> race = change(event).flatMap(step -> Race.around(step, graph));
        race.ifPresent(each -> each.report(words, facts));
        return race.isPresent();
    }

    /** Explains a change of a field, or a request that changed a store, by a shared object or by its condition. */
    public void changed(int event) {
        change(event).filter(Step::isChange).ifPresent(change -> {
            boolean isShared = reportAlias(change);
            if (!isShared) {
                explain(reportGuard(change, "made that change"));
            }
        });
    }

    /** Says which tests of the node's state a task passed on its way to a change of a field, the earliest first. */
    public void admitted(int event) {
        change(event).filter(Step::isChange).ifPresent(change -> {
            List<String> guards = Condition.controls(change)
                    .filter(control -> control.is(Kind.BRANCH) && !Condition.isRoutine(control))
                    .flatMap(branch -> Condition.of(branch).onState().stream())
                    .limit(MAX_GUARDS)
                    .map(guard -> guard.text(words))
                    .distinct()
                    .toList();
            if (!guards.isEmpty()) {
                facts.detail(change.node() + " made that change because " + String.join(", and ", guards.reversed()));
            }
        });
    }

    /** Says where a change of a field replaced a value. Returns the comparisons that let it. */
    public List<Step> replaced(int event, String value) {
        Optional<Condition> guard =
                change(event).flatMap(Condition::guardOf).map(Condition::of).flatMap(Condition::onState);
        Event.Changed change = (Event.Changed) graph.event(event);
        facts.detail(change.node()
                + (change.after() == null ? " removed " : " replaced ")
                + value
                + graph.where(event)
                + guard.map(each -> ", because " + each.text(words)).orElse(""));
        return guard.map(Condition::tests).orElse(List.of());
    }

    /** Says where the operands of these comparisons came from. */
    public void compared(List<Step> tests) {
        boolean isExplained = tests.stream().anyMatch(this::reportIndependence);
        if (!isExplained) {
            Derivation.explain(
                    tests.stream().flatMap(test -> test.operands().stream()).toList(), 2, words, facts);
        }
    }

    private Optional<Step> change(int event) {
        return graph.messageOf(event)
                .map(request -> request.replies().stream()
                        .flatMap(reply -> graph.stepAt(reply.sent()).flatMap(Step::control).stream())
                        .filter(Step::isChange)
                        .findFirst())
                .orElseGet(() -> graph.stepAt(event));
    }

    /**
     * Explains why the code came to these events, and the values that it had there.
     *
     * @param action what each event is, such as {@code declared it}
     */
    public void reached(List<Integer> events, String action) {
        var operands = new ArrayList<Step>();
        List<Step> steps =
                events.stream().flatMap(event -> graph.stepAt(event).stream()).toList();
        steps.forEach(step -> operands.addAll(reportGuard(step, action)));
        steps.stream()
                .filter(step -> step.is(Kind.CALL))
                .forEach(call -> operands.add(call.operands().getLast()));
        derive(operands);
    }

    /** Returns the operands of the condition. */
    private List<Step> reportGuard(Step step, String action) {
        Optional<Condition> guard = Condition.guardOf(step)
                .map(Condition::of)
                .filter(each -> !each.isFailedAttemptAt(step))
                .flatMap(each -> step.isChange() ? each.onState() : Optional.of(each));
        guard.ifPresent(each -> facts.decide(step.node() + " " + action + " because " + each.text(words)));
        return guard.map(Condition::operands).orElse(List.of());
    }

    /** Reports the nearest race that the values depended on, or else where they came from. */
    void explain(List<Step> values) {
        Optional<Race> race = Slice.of(values, MAX_SLICE).stream()
                .takeWhile(reached -> reached.distance() <= MAX_RACE_DISTANCE)
                .flatMap(reached -> Race.around(reached.step(), graph).stream())
                .findFirst();
        if (race.isEmpty()) {
            derive(values);
        } else if (!race.get().after().isChange()) {
            Derivation.explain(values, 1, words, facts); // It says what became of the late read.
        }
        race.ifPresent(each -> each.report(words, facts));
    }

    private void derive(List<Step> values) {
        Derivation.explain(values, MAX_SENTENCES, words, facts);
    }

    /** Reports it if the changed collection had two names at the time. */
    private boolean reportAlias(Step change) {
        List<Step> holders = change.location().orElseThrow().owner().holders().stream()
                .filter(holder -> holder.touchesState()
                        && holder.location()
                                .orElseThrow()
                                .owner()
                                .partsAt(change.id())
                                .contains(holder))
                .toList();
        if (holders.size() > 1) {
            Step created = holders.getFirst().origin();
            facts.decide(Words.some(holders.stream().map(StepWords::target)) + " are the same object, created once"
                    + words.at(created) + " and stored" + words.at(holders.getLast()));
            facts.blame(holders.getLast().place());
        }
        return holders.size() > 1;
    }

    /** Reports it if one line computed both sides of a comparison, once, or without regard to the other side. */
    boolean reportIndependence(Step test) {
        List<Step> sides = test.operands().stream()
                .map(Step::origin)
                .sorted(Comparator.comparingInt(Step::id))
                .toList();
        if (sides.size() != 2 || sides.stream().anyMatch(side -> !side.is(Kind.OPERATOR))) {
            return false;
        }
        Step earlier = sides.getFirst();
        Step later = sides.getLast();
        if (earlier == later && !earlier.node().equals(test.node())) {
            facts.detail("Both sides of " + StepWords.code(test) + " are copies of one value, which " + later.node()
                    + " computed once, with " + StepWords.code(later) + words.at(later));
            facts.blame(later.place());
            return true;
        }
        List<Slice.Reached> slice = Slice.of(List.of(later), MAX_SLICE);
        if (!earlier.place().equals(later.place())
                || slice.size() == MAX_SLICE
                || slice.stream().anyMatch(reached -> reached.step() == earlier)) {
            return false;
        }
        Optional<Step> received = graph.recording().orElseThrow().steps().subList(earlier.id(), later.id()).stream()
                .filter(step -> step.is(Kind.RECEIVED) && step.node().equals(later.node()) && step.origin() == earlier)
                .findFirst();
        received.ifPresent(step -> {
            facts.blame(later.place());
            facts.detail("Both sides of " + StepWords.withValues(test) + " came from " + StepWords.code(later)
                    + words.at(later));
            facts.detail(later.node() + "'s " + StepWords.value(later) + " did not depend on the "
                    + StepWords.value(earlier) + " that it had already received in "
                    + Words.name(words.message(step.source().orElseThrow())));
        });
        return received.isPresent();
    }

    /** Explains an exception: the condition for a {@code throw}, or else the operands of what failed. */
    public void threw(int event) {
        graph.stepAt(event)
                .flatMap(step -> step.is(Kind.SENT) ? step.control() : Optional.of(step))
                .filter(step -> step.is(Kind.EXCEPTION))
                .ifPresent(exception -> {
                    if (exception.source().isPresent()) {
                        derive(reportGuard(exception, "threw that"));
                    } else if (!NOT_FROM_OPERANDS.contains(StepText.expression(exception))) {
                        explain(operandsOf(exception));
                    }
                });
    }

    /** Reports it if a task behind these replies tested a key of a store, and wrote it after another task had. */
    public boolean checkedThenActed(List<TracedMessage> replies) {
        Optional<Race> race =
                Slice.of(
                                replies.stream()
                                        .flatMap(reply -> graph.stepAt(reply.sent()).stream())
                                        .toList(),
                                MAX_SLICE)
                        .stream()
                        .map(reached -> reached.step().task())
                        .distinct()
                        .flatMap(task -> graph.recording().orElseThrow().stepsOf(task).stream())
                        .filter(step -> step.is(Kind.BRANCH))
                        .flatMap(branch -> Slice.withinTask(List.of(branch)).stream())
                        .filter(step -> step.is(Kind.READ) && step.method().equals("read"))
                        .flatMap(read -> Race.around(read, graph).stream())
                        .filter(each ->
                                each.after().isChange() && !each.before().isChange())
                        .findFirst();
        race.ifPresent(each -> each.report(words, facts));
        return race.isPresent();
    }

    private static List<Step> operandsOf(Step step) {
        return step.operands().stream()
                .flatMap(operand -> operand.is(Kind.CALL) ? operand.operands().stream() : Stream.of(operand))
                .toList();
    }
}
