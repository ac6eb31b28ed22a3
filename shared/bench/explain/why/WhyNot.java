package bench.explain.why;

import bench.checker.Evidence;
import bench.explain.finding.Facts;
import bench.explain.graph.Bodies;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.slice.Fork;
import bench.slice.Location;
import bench.slice.Recording;
import bench.slice.Slice;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.event.Place;

/** Answers "why did this value go no further?" from a run's recording. A boolean result says whether it found out. */
public final class WhyNot {

    private final EventGraph graph;
    private final Recording recording;
    private final Facts facts;
    private final StepWords words;
    private final Why why;
    private final Taint taint;
    private final String value;
    private final Map<String, Set<String>> fieldsWithValue = new HashMap<>();

    /**
     * @param graph has a recording
     * @param request the message in which a client wrote {@code number}
     * @param value its name in a sentence
     */
    public WhyNot(EventGraph graph, Facts facts, TracedMessage request, long number, String value) {
        this.graph = graph;
        this.recording = graph.recording().orElseThrow();
        this.facts = facts;
        this.words = new StepWords(graph);
        this.why = new Why(graph, facts);
        this.taint = new Taint(recording, graph.stepAt(request.sent()).orElseThrow(), number, false);
        this.value = value;
    }

    /** Returns the task that got a message's content: a handler, or the sender of the request that it answers. */
    private static TracedTask receiver(TracedTask arrival) {
        return arrival.message()
                .flatMap(TracedMessage::request)
                .flatMap(TracedMessage::sender)
                .orElse(arrival);
    }

    /** Says that the value arrived and did not go into these fields. Returns the comparisons that decided so. */
    public List<Step> applied(TracedTask arrival, Set<String> fields) {
        Optional<Omission> skip = skip(arrival, fields);
        Optional<Condition> condition = skip.flatMap(
                each -> each.condition(taint, recording.stepsOf(each.step().task())));
        String reason = condition
                .map(each -> ", because " + each.text(words))
                .or(() -> skip.map(each -> words.at(each.step())))
                .orElse("");
        facts.detail(arrival.node() + " did not apply " + value + reason);
        return condition.map(Condition::tests).orElse(List.of());
    }

    /** Returns the line that kept the value out of these fields, or else the last one that used it. */
    public Optional<Place> lineOfSkip(TracedTask arrival, Set<String> fields) {
        return skip(arrival, fields)
                .map(Omission::step)
                .or(() -> closestUse(arrival, Integer.MAX_VALUE))
                .flatMap(Step::place);
    }

    /** A batch has a skip for each of its stale writes. The one for this value follows its use most closely. */
    private Optional<Omission> skip(TracedTask arrival, Set<String> fields) {
        Function<Omission, Step> use =
                each -> closestUse(arrival, each.step().id()).orElseThrow();
        return omissions(receiver(arrival), fields::contains)
                .filter(each -> each.skipped().isPresent() || Omission.isRefusedStore(each.step(), taint))
                .filter(each -> closestUse(arrival, each.step().id()).isPresent())
                .min(Comparator.comparing(use.andThen(taint::depthIn))
                        .thenComparing(
                                each -> each.step().id() - use.apply(each).id()));
    }

    /** Returns the last step before another one that had the value itself, or else the smallest thing that holds it. */
    private Optional<Step> closestUse(TracedTask arrival, int before) {
        return recording.stepsOf(receiver(arrival).number()).reversed().stream()
                .filter(step -> step.id() < before && step.event() >= arrival.start())
                .filter(step -> step.is(Kind.VARIABLE) || step.is(Kind.RESULT))
                .filter(taint::isIn)
                .min(Comparator.comparingInt(taint::depthIn));
    }

    /** Looks at the task that got the value. */
    public boolean stored(TracedTask arrival) {
        TracedTask task = receiver(arrival);
        boolean isForwarded = recording.stepsOf(task.number()).stream()
                .anyMatch(step -> step.is(Kind.SENT) && words.message(step).expectsReply() && taint.isIn(step));
        return report(omissions(task, Omission.STORES)
                .filter(each -> each.step().event() >= arrival.start() && mayMatter(each))
                .filter(each -> !isForwarded
                        || each.step()
                                .fork()
                                .flatMap(fork -> fork.takenUse(Omission.SENDS))
                                .isEmpty()));
    }

    /** Looks for a call with which a task tried to store the value, without effect. */
    public boolean kept(TracedTask task) {
        return report(omissions(task, _ -> false).filter(each -> Omission.isRefusedStore(each.step(), taint)));
    }

    /** Looks at the tasks that made a reply, although their node or a store had the value. */
    public boolean returned(List<TracedTask> tasks) {
        return report(tasks.reversed().stream().flatMap(task -> nearValue(task, Omission.STORES)));
    }

    /** Looks at what a task did after a store had told it that a key, which the value reached later, was empty. */
    public boolean awaited(TracedMessage read) {
        Set<Step> answers = read.replies().stream()
                .flatMap(reply -> graph.stepAt(reply.sent()).flatMap(Step::control).stream())
                .collect(Collectors.toSet());
        return report(read.sender().stream()
                .flatMap(task -> omissions(task, Omission.STORES))
                .filter(each -> nearInputs(each).anyMatch(answers::contains))
                .sorted(Comparator.comparingInt(each -> each.step().id())));
    }

    /** Looks for a field that the tasks read instead of a key, and that was set after one of these reads of the key. */
    public boolean remembered(List<TracedTask> tasks, List<TracedMessage> readsOfKey) {
        List<Step> writes = tasks.stream()
                .flatMap(task -> recording.stepsOf(task.number()).stream())
                .flatMap(step -> writeSeenBy(step).stream())
                .sorted(Comparator.comparingInt(Step::id))
                .toList();
        for (TracedMessage read : readsOfKey.reversed()) {
            Optional<Step> copy = writes.stream()
                    .filter(write ->
                            write.event() > read.sent() && words.task(write).equals(read.sender()))
                    .findFirst();
            if (copy.isPresent()) {
                Step write = copy.get();
                facts.detail("It used " + StepWords.target(write) + " instead. " + words.actor(write)
                        + " had read the key "
                        + graph.when(read.deliveries().getFirst().start()) + ", and then " + words.action(write));
                facts.show(read.sent()).showsDecision();
                words.event(write).ifPresent(facts::show);
                return true;
            }
        }
        return false;
    }

    /** If a step read a field or an entry of a node's map, returns the last write to it. */
    private static Optional<Step> writeSeenBy(Step read) {
        return read.location()
                .filter(location -> read.touchesState() && !read.isChange())
                .filter(location -> location.key() != null && !location.owner().isStore())
                .flatMap(location -> location.owner().accesses().reversed().stream()
                        .filter(access -> access.is(Kind.WRITE) && access.id() < read.id())
                        .filter(write -> write.location().equals(read.location()))
                        .findFirst());
    }

    /** Looks for a call or a branch that chose what a reply had, instead of this value. */
    public boolean read(TracedMessage reply, Evidence evidence) {
        for (Step wrong : why.valuesOf(reply, evidence)) {
            for (Step copy : wrong.copies()) {
                if (copy.is(Kind.RESULT)
                        && copy.touchesState()
                        && copy.task() == wrong.task()
                        && !taint.isIn(copy)
                        && copy.operands().stream().skip(1).anyMatch(taint::isIn)) {
                    facts.decide(StepWords.code(copy) + words.at(copy) + " was given " + value + ", but returned "
                            + StepWords.value(copy) + " from " + StepWords.target(copy));
                    facts.blame(copy.place());
                    why.explain(List.of(wrong));
                    return true;
                }
                Optional<Step> branch =
                        copy.control().filter(control -> control.is(Kind.BRANCH) && control.task() == wrong.task());
                if (branch.filter(each -> reportBypass(each, wrong)).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean reportBypass(Step branch, Step wrong) {
        Fork fork = branch.fork().orElseThrow();
        for (Step write : recording.steps().subList(0, branch.id()).reversed()) {
            boolean isInReach = write.task() == branch.task()
                    || write.touchesState() && write.node().equals(branch.node());
            if (write.is(Kind.WRITE) && isInReach && write.location().isPresent() && taint.isIn(write)) {
                String name = variableOf(write);
                Optional<Fork.Use> use = fork.skippedUse(name::equals)
                        .filter(_ -> fork.takenUse(name::equals).isEmpty());
                if (use.isPresent() && !Condition.isRoutine(branch)) {
                    Condition condition = Condition.of(branch);
                    facts.decide(
                            write.node() + " returned " + StepWords.value(wrong) + " because " + condition.text(words)
                                    + ", so the code" + graph.where(use.get().place()) + " that uses "
                                    + Words.quote(name) + " did not run");
                    facts.detail("It had " + words.action(write));
                    why.explain(List.of(wrong));
                    return true;
                }
            }
        }
        return false;
    }

    /** Looks at what {@code sender} did between two events: when the value first arrived, and in the background. */
    public boolean sent(String sender, Optional<TracedTask> arrival, String target, int after, int before) {

        Stream<Omission> onArrival = arrival.stream()
                .flatMap(task -> Stream.concat(
                        omissions(task, Omission.SENDS).filter(each -> !storedInstead(each)),
                        omissions(task, Omission.STORES).filter(this::testsValue)));
        Stream<Omission> later = background(sender).flatMap(task -> nearValue(task, Omission.SENDS));
        return report(Stream.concat(onArrival, later)
                        .filter(each ->
                                after <= each.step().event() && each.step().event() < before)
                        .filter(each -> !isAboutAnotherNode(each, target))
                        .filter(each -> testsValue(each) || !wasMadeUpFor(each)))
                || new LateTimers(graph, this::hadValue, facts).report(sender, after, before);
    }

    /** Looks at tasks that read a field with the value in it, but did not send the value to {@code target}. */
    public boolean resent(List<TracedTask> readers, String target) {
        return report(readers.stream()
                .flatMap(task -> omissions(task, Omission.SENDS))
                .filter(each -> !isAboutAnotherNode(each, target) && (testsValue(each) || !wasMadeUpFor(each))));
    }

    /** Looks for a test of the value that kept a node from forwarding it when it first arrived. */
    public boolean forwarded(TracedTask arrival) {
        return report(omissions(arrival, Omission.SENDS).filter(each -> testsValue(each) && !storedInstead(each)));
    }

    /** Looks at a handler on a node that had the value, for a message from a node that lacked it. */
    public boolean sentBack(TracedTask handler) {
        TracedMessage message = handler.message().orElseThrow();
        Stream<Omission> fromReply = omissions(handler, fieldsWithValue(handler.node())::contains)
                .filter(_ -> message.replies().stream()
                        .anyMatch(reply -> !Bodies.payload(reply.body()).isEmpty()));
        boolean isExplained = report(Stream.concat(nearValue(handler, Omission.SENDS), fromReply)
                .filter(each -> !storedInstead(each) && nearInputs(each).anyMatch(Step::touchesState))
                .filter(each -> !wasMadeUpFor(each)));
        if (isExplained) {
            facts.observe(handler.node() + " had " + value + " when it received " + message.src() + "'s "
                    + Words.quote(message.text()) + " " + graph.when(handler.start()));
            facts.show(message.sent());
        }
        return isExplained;
    }

    /** Whether the branch chose to keep the value, as the owner of a key does. */
    private static boolean storedInstead(Omission omission) {
        return omission.step()
                .fork()
                .flatMap(fork -> fork.takenUse(Omission.STORES))
                .isPresent();
    }

    private static String variableOf(Step write) {
        return write.location().orElseThrow().name().split("\\W")[0];
    }

    private Stream<TracedTask> background(String node) {
        return graph.tasks().stream()
                .filter(task -> task.node().equals(node) && task.message().isEmpty());
    }

    private Stream<Omission> omissions(TracedTask task, Predicate<String> wanted) {
        return Omission.among(recording.stepsOf(task.number()), taint, wanted).stream();
    }

    /** Returns the omissions of a task that had the value, or else those that skipped a use of a field with the value. */
    private Stream<Omission> nearValue(TracedTask task, Predicate<String> wanted) {
        if (hadValue(task)) {
            return omissions(task, wanted);
        }
        Set<String> fields = fieldsWithValue(task.node());
        return omissions(task, wanted)
                .filter(each -> each.step()
                        .fork()
                        .flatMap(fork -> fork.skippedUse(fields::contains))
                        .isPresent())
                .sorted(Comparator.comparing(each -> nearInputs(each).noneMatch(this::isFromSameTask)));
    }

    private Set<String> fieldsWithValue(String owner) {
        return fieldsWithValue.computeIfAbsent(
                owner,
                node -> recording.steps().stream()
                        .filter(step -> step.is(Kind.WRITE)
                                && step.touchesState()
                                && step.node().equals(node)
                                && taint.isIn(step))
                        .map(WhyNot::variableOf)
                        .collect(Collectors.toSet()));
    }

    /** Whether a step read something that a task wrote when it had the value, such as an index. */
    private boolean isFromSameTask(Step read) {
        return read.touchesState()
                && read.inputs().stream()
                        .filter(Step::isChange)
                        .anyMatch(change ->
                                words.task(change).filter(this::hadValue).isPresent());
    }

    /** A skipped store does not matter if it goes to a field that nothing in the run reads. */
    private boolean mayMatter(Omission omission) {
        Set<String> used = recording.steps().stream()
                .filter(step -> step.task() != 0 && step.hasData())
                .filter(step -> step.is(Kind.READ) && step.touchesState()
                        || step.is(Kind.VARIABLE)
                                && step.task() == omission.step().task()
                                && step.object()
                                        .filter(object -> object.isState()
                                                || object.partsAt(step.id()).isEmpty()
                                                || object.accesses().stream().anyMatch(Step::isChange))
                                        .isPresent())
                .map(step -> step.location().map(Location::key).orElseGet(() -> StepText.expression(step)))
                .collect(Collectors.toSet());
        return omission.step()
                .fork()
                .map(fork -> fork.skippedUse(used::contains).isPresent())
                .orElse(true);
    }

    private boolean hadValue(TracedTask task) {
        return recording.stepsOf(task.number()).stream().anyMatch(taint::isIn);
    }

    private boolean testsValue(Omission omission) {
        return nearInputs(omission).anyMatch(step -> taint.depthIn(step) == 0);
    }

    /** Returns the steps of the same task whose values went into the omission. */
    private static Stream<Step> nearInputs(Omission omission) {
        Step step = omission.step();
        return Slice.withinTask(step.is(Kind.BRANCH) ? Condition.of(step).tests() : List.of(step)).stream();
    }

    private static boolean isAboutAnotherNode(Omission omission, String target) {
        List<String> nodes = nearInputs(omission)
                .flatMap(step -> step.scalar().stream())
                .filter(text ->
                        text.matches("n\\d+") && !text.equals(omission.step().node()))
                .toList();
        return !nodes.isEmpty() && !nodes.contains(target);
    }

    /** Whether the node later went the other way at the same branch, so that the branch only delayed the send. */
    private boolean wasMadeUpFor(Omission omission) {
        Step branch = omission.step();
        return branch.fork()
                .filter(fork -> recording
                        .steps()
                        .subList(branch.id(), recording.steps().size())
                        .stream()
                        .anyMatch(later -> later.task() != branch.task()
                                && later.node().equals(branch.node())
                                && later.fork().filter(fork::isOppositeOf).isPresent()))
                .isPresent();
    }

    private static boolean isStoredMessage(Step value) {
        return (value.origin().is(Kind.SENT) || value.origin().is(Kind.RECEIVED))
                && value.copies().stream().anyMatch(copy -> copy.isChange() && copy.touchesState());
    }

    private boolean report(Stream<Omission> candidates) {
        Optional<Omission> first = candidates.findFirst();
        first.ifPresent(omission -> {
            Optional<Condition> condition =
                    omission.condition(taint, recording.stepsOf(omission.step().task()));
            List<Step> tests = condition.map(Condition::tests).orElse(List.of());
            facts.decide(omission.sentence(words, taint, value)
                    + condition.map(each -> ", because " + each.text(words)).orElse(""));
            int details = facts.detailCount();
            List<Step> operands = condition.map(Condition::operands).orElseGet(omission::arguments);
            boolean isExplained = tests.stream().anyMatch(why::reportIndependence);
            if (!isExplained) {
                why.explain(operands);
            }
            // The branch may well be right if it stored the value instead, or if its operands came from elsewhere.
            boolean isLocal =
                    facts.detailCount() == details && operands.stream().noneMatch(WhyNot::isStoredMessage);
            if (!storedInstead(omission) && isLocal) {
                facts.blame(tests.stream().findFirst().orElse(omission.step()).place());
            }
        });
        return first.isPresent();
    }
}
