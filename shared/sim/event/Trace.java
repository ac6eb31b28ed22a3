package sim.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import node.Message;
import node.Node;
import node.RpcError;
import sim.fault.Act;
import sim.runtime.Probes;
import tools.jackson.databind.JsonNode;

/**
 * All that happens in a run, in the order in which it does. Only runs that are to be explained have one; it changes nothing of
 * what happens. Used by tasks of the world's loop, so by one thread at a time.
 */
public final class Trace implements Recorder {
    private record Task(int number, String node) {}

    private final List<Event> events = new ArrayList<>();
    private final TimerLog timerLog = new TimerLog();
    private final ServiceLog serviceLog = new ServiceLog();
    private final List<Consumer<Event>> subscribers = new CopyOnWriteArrayList<>(List.of(timerLog::observe));
    private final Set<String> servers = new HashSet<>(); // those that are objects in this JVM
    /** Values looked at in nodes' states; from then on it notes no more changes, since that would take minutes. */
    private static final long MOST_LOOKED = 30_000_000;

    private final Map<Thread, Task> running = new HashMap<>(); // a task stays on its thread while it awaits
    private final Map<Thread, Task> unwinding = new HashMap<>();
    private final Map<String, State> states = new HashMap<>(); // of the nodes under test
    private final Map<Integer, Place> lastPlaces = new HashMap<>(); // by task
    private final long mostLooked;
    private boolean looksIntoNodes;
    private long looked; // values in their states
    private final Map<Integer, Set<String>> fieldsSeen = new HashMap<>(); // by task
    private final Map<Integer, Set<Place>> linesRun = new HashMap<>(); // by task
    private final Map<Place, Object> toldApart = new LinkedHashMap<>();
    private final List<Event.Changed> initialFields = new ArrayList<>();
    private final List<Timer> timers = new ArrayList<>();
    private final List<LabelChange> labelChanges = new ArrayList<>();
    private LongSupplier clock;
    private BooleanSupplier mayHaveChanged = () -> true;
    private long linesFromNanos;
    private boolean walksStacks = true;
    private int tasks;
    private MemoryBudget wireBudget; // null in the simulator
    private boolean isComplete = true;

    public Trace() {
        this(MOST_LOOKED);
    }

    /** @param mostLooked after so many values in nodes' states it notes no more changes */
    public Trace(long mostLooked) {
        this.mostLooked = mostLooked;
        this.looksIntoNodes = mostLooked > 0;
    }

    /**
     * Returns a trace that covers a longer run. Before this time it compares a node's state only when a task ends or
     * awaits, so those changes have no source line.
     */
    public static Trace withLinesFrom(long nanos) {
        var trace = new Trace();
        trace.linesFromNanos = nanos;
        return trace;
    }

    /** Returns a trace that skips the slow search for the source lines of messages, awaits and timers. */
    public static Trace withoutLines(long maxStateValues) {
        var trace = new Trace(maxStateValues);
        trace.walksStacks = false;
        return trace;
    }

    /** One that notes no change of a node's state, and costs little. */
    public static Trace withoutStates() {
        return new Trace(0);
    }

    /**
     * Returns a trace for a run of processes, of which the judge sees only messages and log lines. It has no states and
     * no source lines. A process's {@code Received} has no {@code Ended}, and its {@code Sent} has no task.
     *
     * @param limitBytes the estimated size at which the trace stops recording
     */
    public static Trace fromWire(long limitBytes) {
        var trace = withoutStates();
        trace.wireBudget = new MemoryBudget(limitBytes);
        return trace;
    }

    /** Whether this is a trace {@linkplain #fromWire from the wire}. */
    public boolean isFromWire() {
        return wireBudget != null;
    }

    /** Whether the trace covers the whole run. If not, it has every event up to its last, and none after that. */
    public boolean isComplete() {
        return isComplete;
    }

    private void add(Event event) {
        isComplete = isComplete && (wireBudget == null || wireBudget.admit(event));
        if (isComplete) {
            events.add(event);
        }
        for (Consumer<Event> subscriber : subscribers) {
            subscriber.accept(event);
        }
    }

    /**
     * Saves work when another recorder follows the nodes' code. The trace then compares a node's state only after the
     * steps at which {@code hasSeenChange} holds.
     */
    public void leaveStepsTo(BooleanSupplier hasSeenChange) {
        mayHaveChanged = hasSeenChange;
    }

    /** Passes each later event to {@code subscriber}, also when the trace itself has stopped recording. */
    public void subscribe(Consumer<Event> subscriber) {
        subscribers.add(subscriber);
    }

    @Override
    public boolean isRecording() {
        return true;
    }

    /** Only the lines of simulated servers are of interest, and only the stack can tell them. */
    private Optional<Place> here(String node) {
        return walksStacks && servers.contains(node) ? Place.here() : Optional.empty();
    }

    /** A message is delivered to a process. */
    @Override
    public void delivered(long message, Message content, String node) {
        tasks++;
        add(new Event.Received(clock.getAsLong(), (int) message, content, tasks, node));
    }

    /** @param nanoTime the world's clock; to be told before anything happens */
    @Override
    public void keepTimeBy(LongSupplier nanoTime) {
        clock = nanoTime;
    }

    /** Everything so far. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** Whether all changes of nodes' states are noted: where not, it says nothing that there is none. */
    public boolean looksIntoNodes() {
        return looksIntoNodes;
    }

    /** The names of the fields that each task looked at, of its node and of its node's own objects. */
    public Map<Integer, Set<String>> fieldsSeen() {
        return Collections.unmodifiableMap(fieldsSeen);
    }

    /**
     * Returns the source lines that a task executed, each once, in the order in which it first reached them. The list is
     * empty unless the task belongs to a node that was loaded with probes.
     */
    public List<Place> linesRun(int task) {
        return List.copyOf(linesRun.getOrDefault(task, Set.of()));
    }

    /** Returns the timers that the nodes set, in order. */
    public List<Timer> timers() {
        return Collections.unmodifiableList(timers);
    }

    /** Returns the lines at which {@code ==} told two equal strings or numbers apart, each with the first such value. */
    public Map<Place, Object> toldApart() {
        return Collections.unmodifiableMap(toldApart);
    }

    @Override
    public void scheduled(String node, Duration delay) {
        if (walksStacks && looksIntoNodes && servers.contains(node) && delay.isPositive() && !Place.isInRpc()) {
            long dueNanos = clock.getAsLong() + Math.min(TimeUnit.NANOSECONDS.convert(delay), Long.MAX_VALUE / 2);
            timers.add(new Timer(events.size(), node, delay, dueNanos, Place.here()));
        }
    }

    /** From now on notes what changes in {@code node}, which is at the beginning of its life. */
    @Override
    public void watch(String id, Node node) {
        boolean isFirstIncarnation = servers.add(id);
        if (looksIntoNodes) states.put(id, new State(node));
        if (looksIntoNodes && isFirstIncarnation) {
            for (State.Change field : states.get(id).values()) {
                initialFields.add(new Event.Changed(0, 0, id, field.field(), null, field.after(), null));
            }
        }
    }

    /** Returns the fields that the nodes' constructors have set. These changes are not among the events. */
    public List<Event.Changed> initialFields() {
        return Collections.unmodifiableList(initialFields);
    }

    public List<LabelChange> labelChanges() {
        return Collections.unmodifiableList(labelChanges);
    }

    @Override
    public void labelled(String node, String name, String value) {
        if (isComplete) {
            labelChanges.add(new LabelChange(clock.getAsLong(), events.size(), node, name, value));
        }
    }

    public TimerLog timerLog() {
        return timerLog;
    }

    @Override
    public void timerSet(String node, NodeTimer timer) {
        if (mostLooked > 0) {
            timerLog.add(node, timer, clock.getAsLong());
        }
    }

    public ServiceLog serviceLog() {
        return serviceLog;
    }

    @Override
    public void served(String service, Supplier<Map<String, JsonNode>> fields) {
        if (looksIntoNodes) {
            serviceLog.update(runningTask().orElseThrow(), service, fields.get());
        }
    }

    @Override
    public void invoked(int op, String client, String server) {
        add(new Event.Invoked(clock.getAsLong(), op, client, server));
    }

    @Override
    public void completed(int op, String client) {
        add(new Event.Completed(clock.getAsLong(), op, client));
    }

    /**
     * @param message its number in the run
     * @param content what it says, which nobody changes
     */
    @Override
    public void sent(long message, Message content) {
        add(new Event.Sent(clock.getAsLong(), (int) message, content, task().map(Task::number), here(content.src())));
    }

    @Override
    public void lost(long message, Act act) {
        add(new Event.Lost(clock.getAsLong(), (int) message, act));
    }

    @Override
    public void befell(long message, Act act) {
        add(new Event.Befell(clock.getAsLong(), (int) message, act));
    }

    @Override
    public void began(Act act) {
        add(new Event.Began(clock.getAsLong(), act));
    }

    @Override
    public void over(Act act) {
        add(new Event.Over(clock.getAsLong(), act));
    }

    /** A task of {@code node} begins because of a message. It is the calling thread's until it {@linkplain #ended ends}. */
    @Override
    public void received(long message, Message content, String node) {
        add(new Event.Received(clock.getAsLong(), (int) message, content, begin(node), node));
    }

    /** A task of {@code node} begins because of a timer, and is the calling thread's. */
    @Override
    public void woke(String node, Optional<Integer> setBy) {
        add(new Event.Woke(clock.getAsLong(), begin(node), node, setBy));
    }

    private int begin(String node) {
        var task = new Task(++tasks, node);
        running.put(Thread.currentThread(), task);
        Probes.listen(new Steps(task));
        return tasks;
    }

    /** What a task does at each of its lines. */
    private final class Steps implements Probes.Listener {
        private final Task task;

        Steps(Task task) {
            this.task = task;
        }

        @Override
        public void stepped(String file, int line) {
            if (!mayHaveChanged.getAsBoolean()) {
                lastPlaces.put(task.number, new Place(file, line));
            } else if (clock.getAsLong() >= linesFromNanos) {
                look(task, new Place(file, line));
            }
        }

        @Override
        public void looked(String field) {
            fieldsSeen.computeIfAbsent(task.number, number -> new HashSet<>()).add(field);
        }

        @Override
        public void toldApart(Object value, String file, int line) {
            toldApart.putIfAbsent(new Place(file, line), value);
        }

        @Override
        public void reached(String file, int line) {
            linesRun.computeIfAbsent(task.number, number -> new LinkedHashSet<>())
                    .add(new Place(file, line));
        }
    }

    private void look(Task task, Place place) {
        if (place != null) lastPlaces.put(task.number, place);
        var state = states.get(task.node);
        if (state == null || !looksIntoNodes) return;
        long before = state.looked();
        // Writing a record as JSON calls its accessors and an enum's values(), whose probes would lead back here.
        for (var change : Probes.unobserved(state::changes))
            add(new Event.Changed(
                    clock.getAsLong(), task.number, task.node, change.field(), change.before(), change.after(), place));
        looked += state.looked() - before;
        if (looked > mostLooked) lookNoMore();
    }

    private void lookNoMore() {
        looksIntoNodes = false;
        add(new Event.Unseen(clock.getAsLong()));
    }

    /** {@code node} writes a line to its log. */
    @Override
    public void logged(String node, String line) {
        add(new Event.Logged(clock.getAsLong(), node, line, isFromWire() ? Optional.empty() : Place.here()));
    }

    @Override
    public void declared(String node, String name, JsonNode value) {
        add(new Event.Declared(clock.getAsLong(), node, name, value, here(node)));
    }

    @Override
    public void synced(String node) {
        add(new Event.Synced(clock.getAsLong(), node));
    }

    /** Records that the calling thread's task ends with {@code exception}. */
    @Override
    public void threw(Throwable exception) {
        task().ifPresent(task -> threw(task, exception));
    }

    private void threw(Task task, Throwable exception) {
        List<Place> frames = Place.framesOf(exception);
        if (!frames.isEmpty()) {
            lastPlaces.put(task.number, frames.getFirst());
        } else if (lastPlaces.containsKey(task.number) && exception instanceof RpcError) {
            frames = List.of(lastPlaces.get(task.number));
        }
        Optional<Integer> code = exception instanceof RpcError error ? Optional.of(error.code()) : Optional.empty();
        Throwable root =
                code.isPresent() ? exception : Place.causesOf(exception).getLast();
        String type = root.getClass().getName();
        add(new Event.Threw(clock.getAsLong(), task.number, task.node, type, messageOf(root), code, frames));
    }

    private static String messageOf(Throwable exception) {
        try {
            // A ClassCastException names class loaders by identity hashes, which differ from run to run.
            return Objects.toString(exception.getMessage(), "").replaceAll("(loader '[^']*') @\\p{XDigit}+", "$1");
        } catch (RuntimeException | StackOverflowError _) {
            return ""; // the node's own exception class may override getMessage
        }
    }

    /**
     * Records that the calling thread's task ends the wait of the task on {@code waiter}. It does so even for a task that
     * is being unwound, because in a deadlock only that shows which task held a {@code Mutex}.
     */
    @Override
    public void signals(Thread waiter) {
        Task waiting = running.get(waiter);
        Task task = running.getOrDefault(Thread.currentThread(), unwinding.get(Thread.currentThread()));
        if (waiting != null && task != null && task.node.equals(waiting.node)) {
            add(new Event.Signalled(clock.getAsLong(), task.number, task.node, waiting.number));
        }
    }

    @Override
    public void unwinds() {
        task().ifPresent(task -> {
            end(task);
            unwinding.put(Thread.currentThread(), task);
        });
    }

    @Override
    public void ended() {
        var task = running.get(Thread.currentThread());
        if (task == null) {
            unwinding.remove(Thread.currentThread());
            return;
        }
        // What changed since its last line: a task may be a method of a collection, and have no line of the node's at
        // all.
        look(task, clock.getAsLong() < linesFromNanos ? null : lastPlaces.get(task.number));
        end(task);
    }

    private void end(Task task) {
        running.remove(Thread.currentThread());
        Probes.forget();
        var place = Optional.ofNullable(lastPlaces.remove(task.number));
        add(new Event.Ended(clock.getAsLong(), task.number, task.node, place));
    }

    /** The calling thread's task, if it has one that is traced, awaits something. */
    @Override
    public void awaits() {
        task().ifPresent(task -> {
            if (!linesRun.containsKey(task.number) || clock.getAsLong() < linesFromNanos) {
                look(task, null); // No probe has recorded the task's changes so far.
            }
            Optional<Place> place = here(task.node);
            place.ifPresent(line -> lastPlaces.put(task.number, line)); // where a timeout would be thrown
            add(new Event.Awaits(clock.getAsLong(), task.number, task.node, place));
        });
    }

    /** The calling thread's task goes on. */
    @Override
    public void resumes() {
        task().ifPresent(task -> add(new Event.Resumes(clock.getAsLong(), task.number, task.node)));
    }

    /** The number of the calling thread's task. */
    @Override
    public Optional<Integer> runningTask() {
        return task().map(Task::number);
    }

    private Optional<Task> task() {
        return Optional.ofNullable(running.get(Thread.currentThread()));
    }
}
