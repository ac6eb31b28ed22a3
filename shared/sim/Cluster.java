package sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import node.Node;
import node.Request;
import sim.engine.Engine;
import sim.engine.Latency;
import sim.engine.SimulatedServer;
import sim.engine.TimedTransport;
import sim.engine.VirtualTime;
import sim.event.Event;
import sim.event.NodeTimer;
import sim.event.Trace;
import sim.fault.Act;
import sim.fault.EarlyTimer;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.FaultSchedule;
import sim.fault.NodeChange;
import sim.fault.NodeSelector;
import sim.fault.RandomFaults;
import sim.nemesis.Nemesis;
import sim.runtime.Randomness;
import text.Durations;

/**
 * Simulated nodes that a test drives. Time stands still except during {@link #step}, {@link #runFor}, {@link
 * #runUntil} and calls that await a reply, so a test can read any node's fields in between.
 *
 * <p>A method that runs nodes throws {@link SimulationFailure} if one of them throws an exception other than an
 * {@code RpcError}, fails an assertion or breaks an invariant. That ends the run. A method that names an unknown node
 * throws {@link IllegalArgumentException}. Only one thread may use a cluster.
 *
 * @param <N> the type of the nodes
 */
public final class Cluster<N extends Node> {
    private final VirtualTime time;
    private final Trace trace;
    private final Engine engine;
    private final Monitor monitor;
    private final Stepper stepper;
    private final ClusterNetwork network;
    private final Map<String, SimulatedServer<N>> servers = new LinkedHashMap<>();
    private final Map<String, ClusterClient> clients = new HashMap<>();
    private final Set<String> awaitingInit = new HashSet<>();
    private int clientCount;
    private long startNanos;

    Cluster(Engine.Config config, Latency latency, Trace trace, Function<String, ? extends N> factory) {
        var randomness = new Randomness(config.seed());
        this.trace = trace;
        this.time = new VirtualTime(randomness.stream("ties"), trace);
        this.engine = new Engine(config, time, TimedTransport.simulated(time, latency, randomness), trace);
        this.monitor = new Monitor(engine, trace);
        this.network = new ClusterNetwork(this, engine);
        this.clientCount = config.nodeIds().size(); // the first clients send init
        engine.createServersWith(id -> {
            servers.put(id, new SimulatedServer<>(engine, id, () -> requireNew(factory.apply(id), id)));
            return servers.get(id);
        });
        this.stepper = new Stepper(time, monitor::check);
    }

    private N requireNew(N node, String id) {
        if (node.id() != null) {
            throw new IllegalArgumentException(
                    "the factory returned a node that has run already; it must create a new one for every start of "
                            + id);
        }
        return node;
    }

    void start() {
        execute(() -> engine.startAll(
                (id, error) -> engine.incidents().fail(id + " could not be initialised: " + error.getMessage())));
        startNanos = time.nanoTime();
    }

    // ---- nodes and clients ----

    /** Returns the ids of all nodes so far, retired ones included. */
    public List<String> nodeIds() {
        return engine.nodeIds();
    }

    /**
     * Returns a node's current incarnation. Read its fields freely, but call methods that send or set timers only
     * inside {@link #execute}.
     *
     * @throws IllegalStateException if the node is down
     */
    public N node(String id) {
        return server(id)
                .running()
                .orElseThrow(() -> new IllegalStateException(
                        id + " is down, so it has no state. Check isRunning(\"" + id + "\") first, or use nodes()"));
    }

    /** Returns the nodes that are not down, including paused ones. */
    public List<N> nodes() {
        return servers.values().stream()
                .flatMap(server -> server.running().stream())
                .toList();
    }

    /**
     * As {@link #node(String)}, in a cluster with several kinds of node.
     *
     * @throws IllegalArgumentException if the node has another type
     */
    public <T> T node(String id, Class<T> type) {
        N node = node(id);
        if (!type.isInstance(node)) {
            throw new IllegalArgumentException(id + " is a " + node.getClass().getName() + ", not a " + type.getName());
        }
        return type.cast(node);
    }

    /** Returns those of the {@link #nodes()} that have this type. */
    public <T> List<T> nodes(Class<T> type) {
        return nodes().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns the contents of a node's files by name, synced or not. The node may be down. */
    public Map<String, byte[]> files(String id) {
        return server(id).files();
    }

    /** Labels a node, as it can itself with {@link node.SimulatorHints#label}. An empty value removes the label. */
    public void label(String id, String name, String value) {
        server(id);
        execute(() -> engine.labels().set(id, name, value));
    }

    /** Returns the ids of the nodes that match now, which may be none. Retired nodes never match. */
    public List<String> select(NodeSelector selector) {
        return engine.labels().select(selector);
    }

    /** Whether a node is up and initialised. A paused node is. */
    public boolean isRunning(String id) {
        return server(id).running().isPresent();
    }

    /** Returns the client that talks to a node or a service. Partitions and random faults do not affect clients. */
    public ClusterClient client(String serverId) {
        network.requireServer(serverId);
        if (!clients.containsKey(serverId)) {
            clients.put(serverId, new ClusterClient(this, addClient(new Node() {}), serverId));
        }
        return clients.get(serverId);
    }

    /** Connects a client of the test's own, which gets the next free id. Use it inside {@link #execute}. */
    public <C extends Node> C addClient(C client) {
        return evaluate(() -> engine.clients().open(nextClientId(), client));
    }

    /**
     * Starts to send requests to all nodes, including those that are added later, while time passes.
     *
     * @param perSecond the average rate of all requests together, which {@link Load#setRate} can change
     * @param source returns the request with a given number, from 0. The requests may have different types.
     */
    public Load startLoad(double perSecond, IntFunction<? extends Request<?>> source) {
        return new Load(this, monitor, engine::nodeIds, perSecond, source);
    }

    /** As {@link #startLoad(double, IntFunction)}, for a cluster in which only these nodes serve clients. */
    public Load startLoad(List<String> ids, double perSecond, IntFunction<? extends Request<?>> source) {
        if (ids.isEmpty()) {
            throw new IllegalArgumentException("a load needs at least one node; the nodes are " + nodeIds());
        }
        ids.forEach(this::server);
        List<String> servers = List.copyOf(ids);
        return new Load(this, monitor, () -> servers, perSecond, source);
    }

    private String nextClientId() {
        clientCount++;
        return "c" + (clientCount - 1);
    }

    // ---- changes of the nodes ----

    /**
     * Starts a new node from the cluster's factory, and runs until it has replied to {@code init}, which lists all ids
     * so far. The other nodes are not told, not even when they restart. Existing partitions do not affect the new node.
     *
     * @throws IllegalArgumentException if a node has or had this id
     */
    public void add(String id) {
        if (engine.isRetired(id)) {
            throw new IllegalArgumentException(id + " is retired, so it cannot be added again. Choose a new id");
        }
        requireUnused(List.of(id));
        change(NodeChange.Kind.ADD, id);
    }

    /** Crashes a node for good. Messages to it are dropped, and random faults go to the other nodes. */
    public void retire(String id) {
        server(id);
        change(NodeChange.Kind.RETIRE, id);
    }

    /** Deletes a node's files. A node that is up crashes first and then restarts, and one that is down stays down. */
    public void wipe(String id) {
        resume(id);
        change(NodeChange.Kind.WIPE, id);
    }

    private void requireUnused(List<String> ids) {
        Simulator.requireValidIds(
                Stream.concat(nodeIds().stream(), ids.stream()).toList());
    }

    private void change(NodeChange.Kind kind, String id) {
        var effect = new NodeChange(kind, id);
        begin(Fault.CRASH, effect);
        endAll(effect::equals);
    }

    // ---- time ----

    /** Returns the simulated time since the cluster was created. */
    public Duration elapsed() {
        return Duration.ofNanos(time.nanoTime());
    }

    /**
     * Takes one step: a message moves on or a timer fires, and any handler runs until it ends or awaits.
     *
     * @return false if no message or timer is left
     */
    public boolean step() {
        return evaluate(() -> {
            long before = time.steps();
            return time.hasStepUntil(Long.MAX_VALUE) && stepper.await(() -> time.steps() > before, Long.MAX_VALUE);
        });
    }

    /** Takes all steps that are due within {@code duration}. */
    public void runFor(Duration duration) {
        long deadlineNanos = deadlineAfter(duration);
        execute(() -> stepper.await(() -> false, deadlineNanos));
    }

    /**
     * Takes steps until {@code condition} holds, and no further one.
     *
     * @throws SimulationFailure if it does not hold within {@code limit}. The run can go on after that.
     */
    public void runUntil(BooleanSupplier condition, Duration limit) {
        long deadlineNanos = deadlineAfter(limit);
        if (!evaluate(() -> stepper.await(condition, deadlineNanos))) {
            throw monitor.failure("the condition did not hold within " + Durations.seconds(limit.toNanos()), null);
        }
    }

    private long deadlineAfter(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("time cannot run for a negative duration: " + duration);
        }
        return Math.addExact(time.nanoTime(), duration.toNanos());
    }

    /** Runs a task inside the simulation, where it may use a node's or a client's methods, and may await. */
    public void execute(Runnable task) {
        evaluate(() -> {
            task.run();
            return null;
        });
    }

    /** As {@link #execute}, for a task with a result. */
    public <T> T evaluate(Supplier<T> task) {
        try {
            T result = stepper.evaluate(task);
            monitor.requireNoFailure();
            return result;
        } catch (Stepper.Ended e) {
            monitor.requireNoFailure();
            throw monitor.endedEarly(e.getCause());
        }
    }

    // ---- faults ----

    public ClusterNetwork network() {
        return network;
    }

    /** Stops a node without its noticing, as a long garbage collection does. Its messages and timers wait. */
    public void pause(String id) {
        server(id);
        begin(Fault.PAUSE, new Effect.Pause(id));
    }

    /** Lets a paused node go on. */
    public void resume(String id) {
        server(id);
        endAll(effect -> effect.equals(new Effect.Pause(id)));
    }

    /** Ends a node. It loses its memory and some of its unsynced writes, and messages to it are dropped. */
    public void crash(String id) {
        server(id);
        begin(Fault.CRASH, new Effect.Crash(id));
    }

    /** Crashes all nodes at once. Each stays down until it is restarted. */
    public void powerLoss() {
        execute(() -> nodeIds().forEach(this::crash));
    }

    /**
     * Creates a new incarnation of a node on the same disk, and runs until it has replied to {@code init}. A node that
     * is up crashes first.
     *
     * @throws SimulationFailure if the node does not reply within ten seconds. The run can go on after that.
     */
    public void restart(String id) {
        server(id);
        if (engine.isRetired(id)) {
            throw new IllegalStateException(id + " is retired, so it cannot restart. Add a node with a new id");
        }
        awaitingInit.add(id);
        execute(() -> {
            if (server(id).isUp()) {
                crash(id);
            }
            resume(id);
            endAll(effect -> effect.equals(new Effect.Crash(id)));
        });
        if (awaitingInit.contains(id)) {
            throw monitor.failure(
                    id + " did not reply to init after its restart. Check that whenInitialised does not await, and that"
                            + " no injected fault keeps the node down",
                    null);
        }
    }

    /** Sets a node's wall clock ahead by {@code offset}, or behind if that is negative. Zero corrects it. */
    public void skewClock(String id, Duration offset) {
        server(id);
        endAll(effect -> effect instanceof Effect.Clock clock && clock.node().equals(id));
        if (!offset.isZero()) {
            begin(Fault.CLOCK, new Effect.Clock(id, offset.toNanos()));
        }
    }

    /**
     * Makes a node's next timer of this name due now. A {@code ResettableTimer} has the name of its field in the node.
     *
     * @throws IllegalArgumentException if no such timer is running. The message lists those that are.
     */
    public void fireTimer(String id, String timer) {
        List<String> running = server(id).runningTimers().stream()
                .map(NodeTimer::name)
                .distinct()
                .toList();
        if (!running.contains(timer)) {
            throw new IllegalArgumentException(id + " has no running timer \"" + timer + "\"; it has " + running);
        }
        var effect = new EarlyTimer(id, timer);
        begin(Fault.CLOCK, effect);
        endAll(effect::equals);
    }

    /** Applies the faults of a schedule as time passes. Its times count from now. */
    public void inject(FaultSchedule schedule) {
        List<String> added = schedule.addedNodes();
        requireUnused(added);
        schedule.endpoints().stream().filter(id -> !added.contains(id)).forEach(network::requireEndpoint);
        execute(() -> new Nemesis(engine, this::restartCrashed).start(schedule));
    }

    /** Applies random faults as time passes. After {@code duration} they all end, and crashed nodes restart. */
    public void inject(RandomFaults faults, Duration duration) {
        inject(new Nemesis(engine, this::restartCrashed), faults, duration);
    }

    /**
     * As {@link #inject(RandomFaults, Duration)}, but each partition, one-way cut and fault of a node hits all the nodes
     * that {@code targets} selects at that moment. Power losses and the other faults of the network stay as they are.
     */
    public void inject(RandomFaults faults, Duration duration, NodeSelector targets) {
        inject(new Nemesis(engine, this::restartCrashed, Optional.of(targets)), faults, duration);
    }

    private void inject(Nemesis nemesis, RandomFaults faults, Duration duration) {
        if (!duration.isPositive()) {
            throw new IllegalArgumentException("random faults need a positive duration, not " + duration);
        }
        execute(() -> {
            nemesis.start(faults, duration);
            time.after(duration.toNanos(), nemesis::stop);
        });
    }

    /** Returns the faults that have had an effect so far. Injected into a new cluster, they occur at the same times. */
    public FaultSchedule faults() {
        return engine.faults().log().schedule(startNanos);
    }

    Act begin(Fault kind, Effect effect) {
        var act = new Act(kind, time.nanoTime(), effect);
        execute(() -> engine.faults().begin(act));
        return act;
    }

    void endAll(Predicate<Effect> which) {
        execute(() -> {
            var toRestart = new ArrayList<String>();
            for (Act act : engine.faults().active()) {
                if (which.test(act.effect())) {
                    toRestart.addAll(engine.faults().end(act));
                }
            }
            toRestart.forEach(this::restartCrashed);
        });
    }

    private void restartCrashed(String id) {
        engine.restart(id, nextClientId(), () -> awaitingInit.remove(id));
    }

    // ---- invariants and events ----

    /** Checks now and after every step that {@code invariant} holds for the {@link #nodes}. It must not change them. */
    public void always(String name, Predicate<List<N>> invariant) {
        execute(() -> monitor.add(name, () -> invariant.test(nodes())));
    }

    /** Returns everything that has happened so far. */
    public List<Event> events() {
        return trace.events();
    }

    /** Calls {@code listener} with each later event, as it happens. The listener must not call the cluster's verbs. */
    public void onEvent(Consumer<Event> listener) {
        trace.subscribe(listener);
    }

    public Trace trace() {
        return trace;
    }

    /** Returns the nodes' log lines, each with its node's id in front: {@code n0: elected}. */
    public List<String> log() {
        return events().stream()
                .filter(Event.Logged.class::isInstance)
                .map(Event.Logged.class::cast)
                .map(logged -> logged.node() + ": " + logged.line())
                .toList();
    }

    /** Returns the engine under this cluster, for what the verbs do not cover, such as counts of messages. */
    public Engine engine() {
        return engine;
    }

    private SimulatedServer<N> server(String id) {
        SimulatedServer<N> server = servers.get(id);
        if (server == null) {
            throw new IllegalArgumentException("there is no node \"" + id + "\"; the nodes are " + nodeIds());
        }
        return server;
    }

    void close() {
        stepper.close();
    }
}
