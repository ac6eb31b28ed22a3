package bench.run;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.checker.Evidence;
import bench.history.History;
import bench.history.Op;
import bench.workload.Client;
import bench.workload.Generator;
import bench.workload.Options;
import bench.workload.Workload;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import node.Json;
import node.RpcError;
import sim.engine.Engine;

/**
 * The client threads. Each does one operation at a time; the generator is asked for the next one whenever the rate allows it and
 * a thread is free. What they do and see becomes the history.
 */
final class Crew<A> {
    private final Engine engine;
    private final Workload<A> workload;
    private final Options options;
    private final int timeoutFactor;
    private final Generator<A> generator;
    private final RandomGenerator random;
    private final List<Op<A>> ops = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();
    private final BitSet free = new BitSet();
    private final long beganNanos;
    private Runnable whenOneIsFree;
    private int nextThread;
    private final int[] clientsOpened; // by each node and each thread
    private int finalPhase = Integer.MAX_VALUE;
    private final Map<String, Long> excused = new TreeMap<>();
    private final Liveness liveness;
    private Anomaly malformed; // the answers that were none, told by the first; null where there was none

    /**
     * What a script wants done.
     *
     * @param starter is given the client's id and a task that begins the operation
     */
    private record Order<A>(A action, BiConsumer<String, Runnable> starter) {}

    /** A thread: a succession of processes. */
    private final class Worker {
        private final int thread;
        private final String server;
        private int process;
        private String clientId;
        private Client<A> client;
        private final ArrayDeque<Order<A>> late = new ArrayDeque<>(); // for when the one before has ended

        Worker(int thread) {
            this.thread = thread;
            this.process = thread;
            this.server = engine.nodeIds().get(thread % engine.nodeIds().size());
            open();
        }

        void open() {
            client = workload.client(options);
            client.multiplyTimeouts(timeoutFactor);
            clientId = join(client, engine.nodeIds().size() + thread);
        }

        Liveness.Attempt attempt(Op<A> invocation, long startNanos) {
            return new Liveness.Attempt(clientId, server, invocation, startNanos);
        }

        void retire() {
            process += options.concurrency();
            if (client.isReusable()) return;
            engine.clients().close(clientId);
            open();
        }
    }

    Crew(Engine engine, Workload<A> workload, Trial trial) {
        this.engine = engine;
        this.workload = workload;
        this.options = trial.options();
        this.timeoutFactor =
                trial.stress().map(stress -> stress.style().timeoutFactor()).orElse(1);
        this.liveness = new Liveness(engine, options.latencyMillis(), timeoutFactor);
        RandomGenerator operations = engine.randomness().stream("generator");
        this.generator = trial.stress()
                .map(stress -> stress.style().generator(workload, options, operations))
                .orElseGet(() -> workload.generator(options, operations));
        this.random = engine.randomness().stream("crew");
        this.clientsOpened = new int[options.nodeCount() + options.concurrency()];
        Arrays.fill(clientsOpened, 0, options.nodeCount(), 1); // these have sent the init messages
        for (int thread = 0; thread < options.concurrency(); thread++) workers.add(new Worker(thread));
        free.set(0, workers.size());
        this.beganNanos = engine.loop().nanoTime();
    }

    /** Of a client that tells {@code node} how to begin. */
    String nextClientId(String node) {
        return nextClientId(engine.nodeIds().indexOf(node));
    }

    /** Each thread, and each node, has numbers of its own: who else needs a new client, and when, makes no difference. */
    private String nextClientId(int owner) {
        return "c" + (clientsOpened[owner]++ * clientsOpened.length + owner);
    }

    private String join(Client<A> client, int owner) {
        var id = nextClientId(owner);
        engine.clients().open(id, client);
        return id;
    }

    /** Tells {@code node}, by a client of its own, what the workload has to say before the first operation. */
    void setUp(String node) {
        var client = workload.client(options);
        var id = join(client, engine.nodeIds().indexOf(node));
        try {
            client.setUp(node);
        } finally {
            engine.clients().close(id);
        }
    }

    /** Runs operations at the rate asked for until {@code limit} has passed and all have ended. */
    void work(Duration limit) {
        var done = engine.loop().<Void>await(this);
        dispatch(elapsedNanos() + limit.toNanos(), () -> done.complete(null));
        done.get();
    }

    /** Does what {@code script} says until {@code limit} has passed and all have ended. */
    void follow(Script script, Duration limit) {
        var done = engine.loop().<Void>await(this);
        follow(script, 0, elapsedNanos() + limit.toNanos(), () -> done.complete(null));
        done.get();
    }

    /** Gives each operation to {@code starter} when its thread is free: the client's id, and a task that begins it. */
    void begin(List<Script.Cue> cues, BiConsumer<String, Runnable> starter) {
        for (var cue : cues) take(cue, starter);
    }

    /** Whether there are operations that have been given to threads and have not ended. */
    boolean isBusy() {
        return free.cardinality() < workers.size();
    }

    private void follow(Script script, int begun, long endNanos, Runnable whenDone) {
        int next = begun;
        for (; next < script.cues().size(); next++) {
            var cue = script.cues().get(next);
            if (cue.timeNanos() > elapsedNanos()) break;
            take(cue, (_, start) -> start.run());
        }
        int rest = next;
        if (rest == script.cues().size())
            engine.loop().after(endNanos - elapsedNanos(), () -> whenAllAreFree(whenDone));
        else
            engine.loop()
                    .after(
                            script.cues().get(rest).timeNanos() - elapsedNanos(),
                            () -> follow(script, rest, endNanos, whenDone));
    }

    private void take(Script.Cue cue, BiConsumer<String, Runnable> starter) {
        var worker = workers.get(cue.thread());
        @SuppressWarnings("unchecked") // the script is of this workload
        var order = new Order<>((A) cue.action(), starter);
        if (free.get(worker.thread)) begin(worker, order);
        else worker.late.add(order);
    }

    private void goOn(Worker worker) {
        if (worker.late.isEmpty()) release(worker);
        else begin(worker, worker.late.poll());
    }

    private void begin(Worker worker, Order<A> order) {
        free.clear(worker.thread);
        order.starter.accept(worker.clientId, () -> start(worker, order.action, () -> goOn(worker)));
    }

    private void dispatch(long endNanos, Runnable whenDone) {
        if (options.rate() == 0) {
            engine.loop().after(endNanos - elapsedNanos(), whenDone);
        } else if (elapsedNanos() >= endNanos) {
            whenAllAreFree(whenDone);
        } else if (free.isEmpty()) {
            whenOneIsFree = () -> dispatch(endNanos, whenDone);
        } else {
            var worker = workers.get(pickFree());
            var action = generator.next(worker.process, elapsedNanos());
            start(worker, action, () -> release(worker));
            long pauseNanos = (long) (random.nextDouble() * 2e9 / options.rate());
            engine.loop().after(pauseNanos, () -> dispatch(endNanos, whenDone));
        }
    }

    /** In turn, as Jepsen does where it can. */
    private int pickFree() {
        if (generator.drawsThreads())
            return free.stream()
                    .skip(random.nextInt(free.cardinality()))
                    .findFirst()
                    .orElseThrow();
        int picked = free.nextSetBit(nextThread);
        nextThread = (nextThread + 1) % workers.size();
        return picked >= 0 ? picked : free.nextSetBit(0);
    }

    private void release(Worker worker) {
        free.set(worker.thread);
        var waiting = whenOneIsFree;
        whenOneIsFree = null;
        if (waiting != null) waiting.run();
    }

    private void whenAllAreFree(Runnable whenDone) {
        if (free.cardinality() == workers.size()) whenDone.run();
        else whenOneIsFree = () -> whenAllAreFree(whenDone);
    }

    boolean hasFinalPhase() {
        return generator.hasFinalPhase();
    }

    /** Runs each thread's last operations. Which one begins last matters: what it does not read is lost. */
    void finish(Optional<Integer> lastThread) {
        long quietEndNanos = elapsedNanos();
        finalPhase = ops.size();
        var done = engine.loop().<Void>await(this);
        free.clear();
        var order = new ArrayList<>(inSomeOrder());
        lastThread.ifPresent(last -> order.sort(Comparator.comparing(worker -> worker.thread == last)));
        for (var worker : order) finish(worker, quietEndNanos);
        whenAllAreFree(() -> done.complete(null));
        done.get();
    }

    /** One that stays when threads are added or left out. */
    private List<Worker> inSomeOrder() {
        var places = engine.randomness().stream("final order");
        var byPlace = new TreeMap<Long, Worker>();
        for (var worker : workers) byPlace.put(places.nextLong(), worker);
        return List.copyOf(byPlace.values());
    }

    private void finish(Worker worker, long quietEndNanos) {
        var action = generator.nextFinal(worker.process, elapsedNanos() - quietEndNanos);
        if (action == null) release(worker);
        else
            start(
                    worker,
                    action,
                    () -> engine.loop()
                            .after(
                                    generator.finalPause(worker.process).toNanos(),
                                    () -> finish(worker, quietEndNanos)));
    }

    private void start(Worker worker, A action, Runnable whenEnded) {
        free.clear(worker.thread);
        var invocation = record(worker, Op.Type.INVOKE, action, null);
        engine.recorder().invoked(invocation.index(), worker.clientId, worker.server);
        engine.loop().after(0, () -> {
            invoke(worker, invocation);
            whenEnded.run();
        });
    }

    /** The answers that were none, told by the first. */
    Optional<Anomaly> malformed() {
        return Optional.ofNullable(malformed);
    }

    /** How many operations, by kind, were not answered with ok because their node was down or paused. */
    Map<String, Long> excused() {
        return excused;
    }

    Liveness liveness() {
        return liveness;
    }

    /** Whether {@code clientId} runs operations at present, as opposed to setting up a node. */
    boolean isWorker(String clientId) {
        return workers.stream().anyMatch(worker -> worker.clientId.equals(clientId));
    }

    private void invoke(Worker worker, Op<A> invocation) {
        var action = invocation.action();
        long begunNanos = engine.loop().nanoTime();
        try {
            record(worker, Op.Type.OK, worker.client.invoke(worker.server, action), null);
            liveness.succeeded(worker.attempt(invocation, begunNanos));
        } catch (RpcError e) {
            liveness.failed(worker.attempt(invocation, begunNanos), e, worker.client.isExpectedRefusal(e));
            if (e.isMalformedReply())
                malformed = malformed != null ? malformed.again() : malformed(worker.server, invocation, e);
            boolean failed = e.isDefinite() && worker.client.believesErrors() || worker.client.changesNothing(action);
            record(worker, failed ? Op.Type.FAIL : Op.Type.INFO, action, Op.error(e));
            if (engine.faults().log().wasOut(worker.server, begunNanos))
                excused.merge(Json.typeOf(action.getClass()), 1L, Long::sum);
            if (!failed) worker.retire();
        }
    }

    private static Anomaly malformed(String server, Op<?> invocation, RpcError problem) {
        var text = server + " sent a malformed reply to " + invocation.f() + ": " + problem.getMessage();
        return new Anomaly("malformed answer", 1, text, Severity.FAILS, Evidence.of(invocation));
    }

    private Op<A> record(Worker worker, Op.Type type, A action, String error) {
        var op = new Op<>(ops.size(), elapsedNanos(), worker.process, type, action, error, worker.clientId);
        ops.add(op);
        generator.observe(op);
        if (type != Op.Type.INVOKE) engine.recorder().completed(op.index(), worker.clientId);
        return op;
    }

    private long elapsedNanos() {
        return engine.loop().nanoTime() - beganNanos;
    }

    History<A> history() {
        return new History<>(List.copyOf(ops), Math.min(finalPhase, ops.size()), List.of());
    }
}
