package bench.world;

import bench.source.Guard;
import bench.source.Guard.NodeEnded;
import bench.source.NodeEnvironment;
import bench.source.NodeOutput;
import bench.source.Thrashing;
import bench.trace.Trace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import node.Driver;
import node.Json;
import node.Loop;
import node.Message;
import node.Node;
import node.RealTimeLoop;
import node.RpcError;

/** A {@link Node} that lives on the world's own loop: a node under test in the simulation, or a client. */
final class NodeHost implements Driver, Inhabitant {
    private final World world;
    private final String id;
    private final Node node;
    private final NodeEnvironment environment;
    private final Correspondence correspondence; // a client's; null for others
    private final NodeOutput.Lines printed = new NodeOutput.Lines(this::note);
    private final ArrayDeque<Runnable> held = new ArrayDeque<>(); // in the order they came, while slow or paused
    private final WaitingHandlers waitingHandlers = new WaitingHandlers();
    private long timersSet;
    private boolean willRunHeld;
    private boolean stopped;

    NodeHost(World world, String id, Node node, NodeEnvironment environment) {
        this.world = world;
        this.id = id;
        this.node = node;
        this.environment = environment;
        this.correspondence = Envelope.isClient(id) ? new Correspondence() : null;
        if (correspondence != null && world.loop() instanceof RealTimeLoop) {
            node.start(this, 1); // as Maelstrom's clients do; only a process can see the numbers
        } else {
            node.start(this);
        }
    }

    @Override
    public void receive(Envelope envelope) {
        come(traced(trace -> trace.received(envelope, id), () -> receive(envelope.message())));
    }

    /** The same task, whose begin and end are noted where anybody wants to know. */
    private Runnable traced(Consumer<Trace> begin, Runnable task) {
        var trace = world.trace();
        if (trace == null) return task;
        return () -> {
            begin.accept(trace);
            try {
                task.run();
            } catch (Loop.Stopped e) {
                throw e;
            } catch (RuntimeException | Error e) {
                trace.threw(e);
                throw e;
            } finally {
                trace.ended();
            }
        };
    }

    /** Whatever a node does begins here, with a message or a timer. */
    private void come(Runnable task) {
        if (stopped) return;
        if (!world.isPaused(id) && world.paceNanos(id) == 0 && held.isEmpty()) {
            run(task);
        } else {
            held.add(task);
            runHeldSoon();
        }
    }

    private void runHeldSoon() {
        if (willRunHeld || world.isPaused(id) || held.isEmpty()) return;
        willRunHeld = true;
        world.loop().after(world.paceNanos(id), this::runHeld);
    }

    private void runHeld() {
        willRunHeld = false;
        if (stopped || world.isPaused(id)) return;
        var task = held.poll();
        runHeldSoon(); // the next one: this one may await
        run(task);
    }

    /** After a pause: what has come is done, as fast as the node can. */
    void resume() {
        runHeldSoon();
    }

    /** Whether this is a client whose latest request went to {@code server} and has had no reply. */
    boolean isWaitingFor(String server) {
        return correspondence != null && correspondence.openRequestTo(server).isPresent();
    }

    /** Ends this client's open request to {@code server} with an indefinite error, as a broken connection would. */
    void disconnect(String server) {
        var error = Json.MAPPER
                .createObjectNode()
                .put("type", "error")
                .put("in_reply_to", correspondence.openRequestTo(server).orElseThrow())
                .put("code", RpcError.CRASH)
                .put("text", "the judge killed " + server + " before it replied");
        node.receive(new Message(server, id, error));
    }

    /** A client answers nobody. */
    private void receive(Message message) {
        if (correspondence == null && isRequest(message) && !Envelope.isClient(message.src())) {
            waitingHandlers.run(() -> node.receive(message), world.loop().nanoTime());
        } else if (correspondence == null) {
            node.receive(message);
        } else {
            correspondence.received(message).ifPresent(world::warn);
            if (message.inReplyTo() != null) node.receive(correspondence.asAsked(message));
        }
    }

    private static boolean isRequest(Message message) {
        return message.msgId() != null && message.inReplyTo() == null;
    }

    /**
     * A node under test may do anything: what it throws past its own handling ends the run, not the bench. A client is the
     * bench's own.
     */
    private void run(Runnable task) {
        try {
            NodeOutput.into(printed, () -> environment.run(task));
        } catch (Loop.Stopped e) {
            throw e;
        } catch (Throwable e) {
            if (correspondence != null) throw e;
            Guard.ended();
            if (e instanceof OutOfMemoryError && Thrashing.isFull()) throw e; // it hits whoever asks next
            var what = e instanceof NodeEnded ? e.getMessage() : "threw " + Guard.told(e);
            world.fail(id + " " + what + where(e), e);
            world.loop().close();
        }
    }

    private static String where(Throwable e) {
        return Guard.place(e.getStackTrace())
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }

    /** Ends all that the node does. */
    void stop() {
        stopped = true;
        world.loop().stop(node);
        endLine();
    }

    /** Puts into the log what the node has printed of a line. */
    void endLine() {
        printed.endBegun();
    }

    @Override
    public Loop loop() {
        return world.loop();
    }

    @Override
    public void send(Message message) {
        requireOwnTurn();
        if (stopped) return;
        if (correspondence != null) correspondence.sent(message);
        if (isRequest(message) && world.nodeIds().contains(message.dest())) {
            world.requireNoForwardingLoop(waitingHandlers, message);
        }
        world.send(Envelope.seal(message));
    }

    @Override
    public void after(Duration delay, Runnable task) {
        requireOwnTurn();
        world.requireTame(++timersSet);
        var setBy = world.trace() == null ? null : world.trace().runningTask();
        var traced = traced(trace -> trace.woke(id, setBy), task);
        world.loop().after(TimeUnit.NANOSECONDS.convert(delay), () -> come(traced));
    }

    /** Where a node has threads of its own, their doings are not for the seed to decide, and nothing here could stand them. */
    private void requireOwnTurn() {
        if (world.loop().isRunBy(Thread.currentThread())) return;
        var what = "used a thread of its own; use every(), go() and sleep() instead";
        world.fail(id + " " + what);
        throw new NodeEnded(what);
    }

    @Override
    public Instant now() {
        return environment.now();
    }

    @Override
    public RandomGenerator random() {
        return environment.random();
    }

    @Override
    public void log(String line) {
        requireOwnTurn();
        note(line);
    }

    @Override
    public void threw(Throwable exception) {
        if (world.trace() != null) {
            world.trace().threw(exception);
        }
    }

    private void note(String line) {
        world.log(id, line.replace(Guard.LOADER + "//", ""));
    }
}
