package bench.world;

import bench.history.Installation;
import bench.source.Guard.NodeEnded;
import bench.source.NodeEnvironment;
import bench.trace.Trace;
import bench.workload.Options;
import bench.world.faults.Act;
import bench.world.faults.Effect;
import bench.world.service.LinKvService;
import bench.world.service.LinTsoService;
import bench.world.service.LwwKvService;
import bench.world.service.SeqKvService;
import bench.world.service.Service;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import node.Loop;
import node.Message;
import node.Node;

/** Everything around the nodes of one run: the network, the services, and the clock they all share. */
public final class World {
    /** The ids of the services. */
    public static final List<String> SERVICES = List.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");

    private static final Instant WORLD_BEGAN = Instant.parse("2026-01-01T00:00:00Z");
    private static final int LOG_LINES_KEPT = 200;
    private static final int INSTALLATIONS_KEPT = 1_000_000;
    private static final long MESSAGES_OF_A_NODE = 20_000;
    private static final long MESSAGES_PER_OP_AND_NODE = 10;
    private static final long MESSAGES_PER_SECOND = 5_000;
    private static final long TIMERS_PER_MESSAGE = 5;
    private static final long WAITING_HANDLERS_OF_A_NODE = 10_000;
    private static final long BRIEF_BACKLOG_NANOS = 2_000_000_000L;
    private static final long CLIENTS_WAIT_NANOS = 5_000_000_000L;

    private final Loop loop;
    private final Randomness randomness;
    private final Trace trace; // null where nobody wants one
    private final Network network;
    private final List<String> nodeIds;
    private final Map<String, NodeHost> hosts = new HashMap<>();
    private final Map<String, ProcessNode> processes = new HashMap<>(); // empty in a simulation
    private final Set<String> disconnectedClients = new HashSet<>();
    private final Map<String, Long> clockOffsetsNanos = new HashMap<>(); // this and the next two outlast a node's life
    private final Map<String, Long> pacesNanos = new HashMap<>();
    private final Set<String> paused = new HashSet<>();
    private final Outages outages = new Outages();
    private final Outages slownesses = new Outages(); // a request may have waited before the node could read it
    private final Set<String> failures = Collections.synchronizedSet(new LinkedHashSet<>()); // nodes may have threads
    private final Set<String> runaways = Collections.synchronizedSet(new HashSet<>());
    private final long beganNanos;
    private final long mostAtOnce;
    private final Map<Warning, Long> warnings = new LinkedHashMap<>();
    private final StackTraces stackTraces = new StackTraces();
    private final List<String> log = new ArrayList<>();
    private final List<Installation> installations = new ArrayList<>();
    private final Map<String, Integer> lives = new HashMap<>(); // how often each node and client was started
    private long clientRequests;

    /** @param loop the clock: virtual time for a simulation, real time for processes */
    public World(Loop loop, Options options, Randomness randomness) {
        this(loop, options, randomness, null);
    }

    /** As above, and notes in {@code trace} what happens. */
    public World(Loop loop, Options options, Randomness randomness, Trace trace) {
        this.trace = trace;
        this.loop = loop;
        this.randomness = randomness;
        var latency = new Latency(
                options.latencyMillis(),
                options.latencyDist(),
                loop instanceof VirtualTime,
                randomness.stream("latency", loop::nanoTime));
        this.beganNanos = loop.nanoTime();
        this.mostAtOnce = mostAtOnce(options);
        this.network = new Network(loop, latency, this::blame, trace);
        this.nodeIds = options.nodeIds();
        for (var id : SERVICES) offer(id);
    }

    private void offer(String id) {
        Service service = switch (id) {
            case "lin-kv" -> new LinKvService();
            case "seq-kv" ->
                loop instanceof Scheduler scheduler
                        ? new SeqKvService(scheduler.choiceOf(id))
                        : new SeqKvService(chanceOfLife(id));
            case "lww-kv" ->
                loop instanceof Scheduler scheduler
                        ? new LwwKvService(scheduler.choiceOf(id))
                        : new LwwKvService(chanceOfLife(id));
            case "lin-tso" -> new LinTsoService();
            default -> throw new IllegalArgumentException("unknown service " + id);
        };
        network.attach(id, new ServiceHost(this, id, service));
    }

    /** Lets no store show an old state: each is what lin-kv is. To be told before anything happens. */
    public void keepStoresCurrent() {
        for (var id : List.of("seq-kv", "lww-kv")) network.attach(id, new ServiceHost(this, id, new LinKvService()));
    }

    /**
     * What {@code id} draws in the life that begins now. That may be the very moment in which the last one ended, and what that
     * one drew must not be drawn again. The life is known by its first moment and not by its number: if one of several crashes
     * is left out, the lives after it are what they were, see {@link MomentaryRandom}.
     */
    RandomGenerator chanceOfLife(String id) {
        boolean isFirst = lives.getOrDefault(id, 1) == 1;
        return randomness.stream("node " + id + (isFirst ? "" : " from " + loop.nanoTime()), loop::nanoTime);
    }

    /**
     * Maelstrom never again hears a node that answers a client which has gone; we warn of it, unless we have held the node up, or
     * it may have waited for a message that got lost by itself: neither happens there.
     */
    private void blame(Envelope lost) {
        long sinceNanos = loop.nanoTime() - CLIENTS_WAIT_NANOS;
        if (!wasOnceClient(lost.dest()))
            fail(lost.src() + " sent a message to " + lost.dest() + ", which does not exist");
        else if (!wasOut(lost.src(), sinceNanos)
                && !wasDisconnected(lost.dest())
                && !slownesses.since(lost.src(), sinceNanos)
                && !network.wasStruck(lost.src(), sinceNanos))
            warn(new Warning(
                    "late answer",
                    lost.src()
                            + " replied to a client that had already closed; Maelstrom would no longer accept"
                            + " the reply"));
    }

    /** Whether {@code id}, who is not on the network, is a client that has gone: nobody else goes. */
    boolean wasOnceClient(String id) {
        return lives.containsKey(id);
    }

    private static long mostAtOnce(Options options) {
        double operations = options.rate() * options.timeLimit().toSeconds();
        return MESSAGES_OF_A_NODE + (long) (MESSAGES_PER_OP_AND_NODE * options.nodeCount() * operations);
    }

    /** Puts {@code node} on the network: a node under test in a simulation, after a crash once more, or a client. */
    public void settle(String id, Node node) {
        start(id, () -> node);
    }

    /** As {@link #settle}, but constructs the node too, so that its field initialisers see its clock and randomness. */
    public void start(String id, Supplier<? extends Node> constructor) {
        countIncarnation(id);
        InstantSource wallClock = () -> WORLD_BEGAN.plusNanos(loop.nanoTime() + clockOffsetNanos(id));
        var environment = new NodeEnvironment(wallClock, loop::nanoTime, chanceOfLife(id));
        Node node = environment.construct(constructor);
        if (trace != null && nodeIds.contains(id)) trace.watch(id, node);
        var host = new NodeHost(this, id, node, environment);
        hosts.put(id, host);
        network.attach(id, host);
    }

    /** Puts a node that runs as a process on the network. */
    void add(String id, ProcessNode process) {
        processes.put(id, process);
        network.attach(id, process);
    }

    void countIncarnation(String id) {
        lives.merge(id, 1, Integer::sum);
    }

    /** Whether {@code id} is a process that has been killed and not restarted yet. */
    public boolean isKilled(String id) {
        return processes.containsKey(id) && processes.get(id).isDown();
    }

    /** Whether the latest request of {@code client} went to {@code server} and has had no reply. */
    public boolean isWaitingFor(String client, String server) {
        return hosts.containsKey(client) && hosts.get(client).isWaitingFor(server);
    }

    /** Tells the clients that are waiting for {@code server} that its process is gone. */
    void disconnectClientsOf(String server) {
        hosts.keySet().stream()
                .filter(client -> isWaitingFor(client, server))
                .toList()
                .forEach(client -> disconnect(client, server));
    }

    void disconnect(String client, String server) {
        disconnectedClients.add(client);
        hosts.get(client).disconnect(server);
    }

    /** Such a client gave up early, so a node that still replies to it is not late. */
    boolean wasDisconnected(String client) {
        return disconnectedClients.contains(client);
    }

    /** Takes {@code id} off the network and ends all that it does. */
    public void remove(String id) {
        network.detach(id);
        hosts.remove(id).stop();
    }

    /** Lets {@code act} do what it does, to messages or to a node, until it {@linkplain #end ends}. */
    public void begin(Act act) {
        network.begin(act);
        switch (act.effect()) {
            case Effect.Slow(var id, long paceNanos) -> {
                slownesses.begin(id);
                pacesNanos.put(id, paceNanos);
            }
            case Effect.Pause(var id) -> {
                outages.begin(id);
                paused.add(id);
                if (processes.containsKey(id)) {
                    processes.get(id).pause();
                }
            }
            case Effect.Crash(var id) -> {
                outages.begin(id);
                if (processes.containsKey(id)) {
                    processes.get(id).kill();
                } else {
                    hosts.get(id).stop();
                }
            }
            case Effect.Clock(var id, long offsetNanos) -> clockOffsetsNanos.put(id, offsetNanos);
            default -> {}
        }
    }

    /** Undoes what {@code act} did. A node that crashed is there again, but somebody has to {@linkplain #settle start} it. */
    public void end(Act act) {
        network.end(act);
        switch (act.effect()) {
            case Effect.Slow(var id, long pace) -> {
                pacesNanos.remove(id);
                slownesses.end(id, loop.nanoTime());
            }
            case Effect.Pause(var id) -> {
                paused.remove(id);
                if (processes.containsKey(id)) {
                    processes.get(id).resume();
                } else {
                    hosts.get(id).resume();
                }
                outages.end(id, loop.nanoTime());
            }
            case Effect.Crash(var id)
            when processes.containsKey(id) -> processes.get(id).allowRestart();
            case Effect.Clock(var id, long offset) -> clockOffsetsNanos.remove(id);
            default -> {}
        }
    }

    /** Notes that a node which has crashed is itself again. */
    public void isBack(String id) {
        outages.end(id, loop.nanoTime());
        if (processes.containsKey(id)) {
            processes.get(id).finishSetUp();
        }
    }

    /** Whether a fault may have held up any message or node at any time from {@code sinceNanos} on. */
    public boolean wasDisturbedSince(long sinceNanos) {
        return network.wasDisturbedSince(sinceNanos) || nodeIds.stream().anyMatch(id -> wasOut(id, sinceNanos));
    }

    /** Whether {@code id} was down or paused at any time from {@code sinceNanos} on. */
    public boolean wasOut(String id, long sinceNanos) {
        return outages.since(id, sinceNanos);
    }

    /** By how much the clock of {@code id} is ahead of the time. */
    long clockOffsetNanos(String id) {
        return clockOffsetsNanos.getOrDefault(id, 0L);
    }

    /** How long {@code id} takes over each message and each timer; 0 for as quick as usual. */
    long paceNanos(String id) {
        return pacesNanos.getOrDefault(id, 0L);
    }

    /** Whether all that comes to {@code id} has to wait. */
    boolean isPaused(String id) {
        return paused.contains(id);
    }

    public Loop loop() {
        return loop;
    }

    /** Where what happens is noted; null where nobody wants to know. */
    public Trace trace() {
        return trace;
    }

    public Randomness randomness() {
        return randomness;
    }

    public Network network() {
        return network;
    }

    /** The ids of the nodes under test. */
    public List<String> nodeIds() {
        return nodeIds;
    }

    /**
     * Puts a message of a node or a client on the network. A service only answers, so it may send as much as it is asked.
     *
     * @throws NodeEnded where the sender has gone wild
     */
    void send(Envelope envelope) {
        network.send(envelope);
        if (Envelope.isClient(envelope.src())) {
            clientRequests++;
        }
        long sent = network.traffic().of(envelope.src());
        boolean isWild = sent > mostAtOnce && sent > mostMessages(); // of most nodes the clock need not be asked
        if (isWild)
            throw NodeEnded.runaway("floods the network: it has sent more than " + mostMessages()
                    + " messages, the last one " + envelope.message().type() + " to " + envelope.dest());
    }

    /** A node that has sent more by now has gone wild. One that gossips all the time may go on as long as the run does. */
    private long mostMessages() {
        return mostAtOnce + MESSAGES_PER_SECOND * (loop.nanoTime() - beganNanos) / 1_000_000_000;
    }

    /**
     * Stops nodes that forward a request in a loop. Every hop leaves a handler waiting, and the stacks of those
     * handlers overwhelm the garbage collector long before the limit on messages is reached.
     *
     * <p>A correct node may hold a request from each node for each client request so far, so the limit grows with
     * those. It may also forward in a loop for a moment, while nodes disagree about a leader, so a backlog counts only
     * when it has lasted a while.
     *
     * @throws NodeEnded if the sender of {@code request} has such a backlog
     */
    void requireNoForwardingLoop(WaitingHandlers handlers, Message request) {
        long limit = WAITING_HANDLERS_OF_A_NODE + nodeIds.size() * clientRequests;
        if (handlers.count() > limit && loop.nanoTime() - handlers.sinceNanos() > BRIEF_BACKLOG_NANOS) {
            throw NodeEnded.runaway("floods the network, probably by forwarding requests in a loop: "
                    + handlers.count() + " requests from nodes are waiting for its reply, and it sends another "
                    + request.type() + " to " + request.dest());
        }
    }

    /** @throws NodeEnded where a node that has set so many timers by now has gone wild */
    void requireTame(long timersSet) {
        if (timersSet > TIMERS_PER_MESSAGE * mostAtOnce && timersSet > TIMERS_PER_MESSAGE * mostMessages())
            throw NodeEnded.runaway(
                    "sets timers without end: it has set more than " + TIMERS_PER_MESSAGE * mostMessages());
    }

    /** Notes that a node did what no node may do, which no history would show. */
    public void fail(String what) {
        failures.add(what);
    }

    /** Notes a failure that {@code cause} ended the run with. */
    public void fail(String what, Throwable cause) {
        fail(what);
        if (cause instanceof OutOfMemoryError || cause instanceof NodeEnded ended && ended.isRunaway()) {
            runaways.add(what);
        }
    }

    /** Whether this one of the {@link #failures} is a node that exhausted time, messages or memory. */
    public boolean isRunaway(String failure) {
        return runaways.contains(failure);
    }

    /** What nodes did that no node may do, each once. */
    public Set<String> failures() {
        synchronized (failures) {
            return new LinkedHashSet<>(failures);
        }
    }

    /** Notes that a node did what the protocol does not foresee and Maelstrom does not mind. */
    void warn(Warning warning) {
        warnings.merge(warning, 1L, Long::sum);
    }

    /** What nodes did that the protocol does not foresee, and how many times. */
    public Map<Warning, Long> warnings() {
        return warnings;
    }

    public void log(String id, String line) {
        if (trace != null) trace.logged(id, line);
        logUntraced(id, line);
    }

    /** As {@link #log(String, String)}, but leaves the trace to the caller. */
    void logUntraced(String id, String line) {
        if (nodeIds.contains(id)) stackTraces.read(id, line).forEach(this::warn);
        int life = lives.getOrDefault(id, 1);
        var installation = Installation.in(life == 1 ? id : id + " in incarnation " + life, line);
        if (installation.isPresent()) {
            if (installations.size() < INSTALLATIONS_KEPT) installations.add(installation.get());
        } else if (log.size() < LOG_LINES_KEPT) log.add(id + ": " + line);
    }

    /** What nodes said in their logs of the values that they installed. */
    public List<Installation> installations() {
        return installations;
    }

    /** The first lines that nodes wrote to their logs. What they have not ended ends here. */
    public List<String> log() {
        for (var id : nodeIds) if (hosts.containsKey(id)) hosts.get(id).endLine();
        return log;
    }
}
