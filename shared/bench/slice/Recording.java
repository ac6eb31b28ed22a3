package bench.slice;

import bench.slice.Step.Context;
import bench.slice.Step.Kind;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import sim.event.Event;
import sim.event.Trace;
import sim.runtime.Probes;

/** The dynamic dependence graph of one run: every {@link Step} of the nodes' own code, in order. */
public final class Recording implements AutoCloseable {
    public static final String UNSUPPORTED = "The judge could not record this node's code";
    private static final String TOO_LONG = "The node's code ran too many steps to record";

    /** A step takes about 150 bytes. */
    private static final int MAX_STEPS = 1_000_000;

    /** Counts instructions, and the elements of collections that the recorder looks at. */
    private static final long MAX_WORK = 20_000_000;

    /** More could make a busy handler look like an endless loop. */
    private static final long MAX_WORK_PER_EVENT = 300_000;

    final Heap heap = new Heap(this);
    final Messages messages = new Messages(this);
    final MethodEntry entries = new MethodEntry(this);
    final Disks disks = new Disks();

    private final RecordedProgram program;
    private final Trace trace;
    private final boolean beganLate;
    private final List<Step> steps = new ArrayList<>();
    private final Map<Integer, TaskState> tasks = new HashMap<>();
    private final Map<Integer, Step> causes = new HashMap<>();
    private final Map<ClassDesc, TrackedObject> statics = new HashMap<>();
    private final TaskState construction = new TaskState(0, "");
    private Map<Integer, List<Step>> byTask;
    private String problem;
    private boolean isBusy;
    private boolean keepsStepsWhenFull;
    private boolean isStopped;
    private int event;
    private long work;
    private long workAtEvent;

    Recording(RecordedProgram program, Trace trace) {
        this.program = program;
        this.trace = trace;
        this.beganLate = !trace.events().isEmpty();
        this.event = trace.events().size() - 1;
        trace.leaveStepsTo(this::takeChange);
        trace.subscribe(next -> attempt(() -> observe(next)));
    }

    @Override
    public void close() {
        program.stopRecording();
    }

    /**
     * Returns a recording that has room for the next steps, and keeps them when it is full. That is this one, or a new one
     * if this one is half full.
     */
    public Recording focusOnWhatFollows() {
        Recording focused = this;
        if (isStopped || steps.size() > MAX_STEPS / 2 || work > MAX_WORK / 2) {
            abandon(TOO_LONG);
            focused = program.record(trace);
        }
        focused.keepsStepsWhenFull = true;
        return focused;
    }

    /** Whether it lacks the beginning or the end of the run. */
    public boolean isPartial() {
        return beganLate || isStopped;
    }

    /** Returns why the recording is incomplete, and so of no use. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    public String mainFile() {
        return program.mainFile();
    }

    /** Whether the node builds on given code whose steps this recording leaves out. */
    public boolean omitsGivenCode() {
        return program.omitsGivenCode();
    }

    /** Whether a call is {@code send()}, or goes to a given method that has such a call. */
    public boolean sends(String call) {
        return program.sends(call);
    }

    public List<Step> steps() {
        return Collections.unmodifiableList(steps);
    }

    public List<Step> stepsOf(int task) {
        if (byTask == null) {
            byTask = steps.stream().collect(Collectors.groupingBy(Step::task));
        }
        return byTask.getOrDefault(task, List.of());
    }

    /** Returns a task's steps outside given code. Only these can be blamed. */
    public List<Step> ownStepsOf(int task) {
        return stepsOf(task).stream()
                .filter(step -> step.place()
                        .filter(place -> program.isGiven(place.file()))
                        .isEmpty())
                .toList();
    }

    /** Returns the step behind an event: a message's body, a change, an exception, or the call that awaits or declares. */
    public Optional<Step> stepAt(int index) {
        return switch (trace.events().get(index)) {
            case Event.Sent sent -> messages.body(sent.message());
            case Event.Changed changed -> changeBehind(changed, index);
            default -> Optional.ofNullable(causes.get(index));
        };
    }

    /** The trace notices a change right after the instruction, which may have made several. */
    private Optional<Step> changeBehind(Event.Changed changed, int index) {
        List<Step> changes = stepsOf(changed.task()).reversed().stream()
                .filter(step -> step.isChange() && step.touchesState() && step.event() < index)
                .toList();
        return changes.stream()
                .takeWhile(step -> step.event() == changes.getFirst().event())
                .min(Comparator.comparing(step -> !step.location.name().equals(changed.field())));
    }

    private boolean takeChange() {
        boolean hasChanged = heap.hasStateChanged || isPartial() || omitsGivenCode();
        heap.hasStateChanged = false;
        return hasChanged;
    }

    private void observe(Event next) {
        event++;
        workAtEvent = work;
        switch (next) {
            case Event.Received received -> {
                begin(received.task(), received.node()).message =
                        messages.body(received.message()).orElse(null);
                messages.received(received.message(), received.content());
            }
            case Event.Woke woke ->
                begin(woke.task(), woke.node()).parent = woke.setBy().orElse(0);
            case Event.Resumes resumes -> begin(resumes.task(), resumes.node());
            case Event.Sent sent -> messages.sent(sent.message(), sent.content(), runningTask());
            case Event.Awaits _, Event.Declared _ ->
                Optional.ofNullable(runningTask().invocation()).ifPresent(call -> causes.put(event, call.call));
            case Event.Threw _ -> causes.put(event, runningTask().outcome);
            case Event.Ended ended -> tasks.remove(ended.task());
            default -> {}
        }
    }

    private TaskState begin(int number, String node) {
        return tasks.computeIfAbsent(number, _ -> new TaskState(number, node));
    }

    private TaskState runningTask() {
        return trace.runningTask().map(tasks::get).orElse(construction);
    }

    /** Returns null if the call is not recorded, for example because the judge itself makes it. */
    Frame enter(int method, Object[] parameters) {
        TaskState task = runningTask();
        if (isBusy || task != construction && !Probes.isObserved()) {
            return null;
        }
        attempt(() -> entries.enter(program.method(method), parameters, task));
        return isStopped ? null : task.frame;
    }

    /** Passes the result of a lambda that ran in a task of its own to the call that waits for it, as in {@code Parallel}. */
    void returnedTo(Step lambda, Step result) {
        Optional.ofNullable(tasks.get(lambda.task()))
                .map(TaskState::invocation)
                .filter(waiting -> waiting.arguments().contains(lambda))
                .ifPresent(waiting -> waiting.returned.add(result));
    }

    void attempt(Runnable recorderCode) {
        if (isStopped) {
            return;
        }
        isBusy = true;
        try {
            recorderCode.run();
        } catch (RuntimeException | StackOverflowError _) {
            abandon(UNSUPPORTED);
        } finally {
            isBusy = false;
        }
    }

    void abandon(String reason) {
        if (!isStopped) {
            isStopped = true;
            problem = reason;
            steps.clear();
        }
    }

    Step add(Kind kind, Context context, String template, List<Step> operands) {
        spend(1);
        var step = new Step(steps.size(), Math.max(event, 0), kind, context, template, operands);
        steps.add(step);
        return step;
    }

    void spend(int amount) {
        work += amount;
        if (work > MAX_WORK || work - workAtEvent > MAX_WORK_PER_EVENT || steps.size() >= MAX_STEPS) {
            if (keepsStepsWhenFull) {
                isStopped = true;
            } else {
                abandon(TOO_LONG);
            }
            throw new CancellationException();
        }
    }

    /** Returns the id of the latest step. */
    int now() {
        return steps.size() - 1;
    }

    TrackedObject staticsOf(ClassDesc type) {
        return statics.computeIfAbsent(type, _ -> {
            var object = new TrackedObject(type);
            object.variable = type.displayName();
            return object;
        });
    }
}
