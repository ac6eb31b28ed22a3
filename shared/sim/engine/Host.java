package sim.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import node.Driver;
import node.Loop;
import node.Message;
import node.Node;
import sim.event.Recorder;
import sim.runtime.NodeCode;
import sim.runtime.NodeEnded;
import sim.runtime.NodeEnvironment;

/** Drives a {@link Node} object on the engine's loop. Nodes under test and clients each have their own subclass. */
abstract sealed class Host implements Driver, Endpoint permits NodeHost, ClientHost {
    final Engine engine;
    final String id;
    final Node node;
    final NodeEnvironment environment;
    private final Recorder recorder;
    private boolean isStopped;

    Host(Engine engine, String id, Node node, NodeEnvironment environment) {
        this.engine = engine;
        this.id = id;
        this.node = node;
        this.environment = environment;
        this.recorder = engine.recorder();
    }

    /** Runs a task that a message or a timer has started, now or later. */
    abstract void dispatch(Runnable task);

    /** Passes a message to the node. */
    abstract void handle(Envelope envelope);

    /** Called before a message leaves. */
    abstract void sending(Message message);

    @Override
    public final void receive(Envelope envelope) {
        if (isStopped) {
            return;
        }
        Runnable task = () -> handle(envelope);
        if (recorder.isRecording()) {
            dispatch(recorded(() -> recorder.received(envelope.id(), envelope.message(), id), task));
        } else {
            dispatch(task);
        }
    }

    @Override
    public void after(Duration delay, Runnable task) {
        requireOwnThread();
        if (!isDead()) {
            loop().after(TimeUnit.NANOSECONDS.convert(delay), prepareTimer(delay, task));
        }
    }

    /** Records that a timer is set, and returns what to run when it fires. */
    Runnable prepareTimer(Duration delay, Runnable task) {
        recorder.scheduled(id, delay);
        Optional<Integer> setBy = recorder.runningTask();
        Runnable timerTask = recorder.isRecording() ? recorded(() -> recorder.woke(id, setBy), task) : task;
        return () -> {
            if (!isStopped) {
                dispatch(timerTask);
            }
        };
    }

    private Runnable recorded(Runnable recordStart, Runnable task) {
        return () -> {
            recordStart.run();
            try {
                task.run();
            } catch (Loop.Stopped e) {
                throw e;
            } catch (RuntimeException | Error e) {
                recorder.threw(e);
                throw e;
            } finally {
                recorder.ended();
            }
        };
    }

    @Override
    public final void send(Message message) {
        requireOwnThread();
        if (!isDead()) {
            sending(message);
            engine.send(Envelope.sealInPlace(message));
        }
    }

    /** Ends the node's tasks, and ignores its messages and timers from now on. */
    void stop() {
        isStopped = true;
        loop().stop(node);
    }

    final boolean isStopped() {
        return isStopped;
    }

    /**
     * Whether the node has crashed or the run is over. A killed process runs no more code, but here the node's tasks
     * must be unwound, which runs their {@code catch} and {@code finally} blocks. Nothing that those do may be seen.
     */
    final boolean isDead() {
        return isStopped || loop().isEnding();
    }

    /** The seed cannot decide what another thread does, and the engine is not thread-safe. */
    final void requireOwnThread() {
        if (!loop().isRunBy(Thread.currentThread())) {
            String what = "used a thread of its own; use every(), go() and sleep() instead";
            engine.incidents().fail(id + " " + what);
            throw new NodeEnded(what);
        }
    }

    @Override
    public final Loop loop() {
        return engine.loop();
    }

    @Override
    public final Instant now() {
        return environment.now();
    }

    @Override
    public final RandomGenerator random() {
        return environment.random();
    }

    @Override
    public final void log(String line) {
        requireOwnThread();
        if (!isDead()) {
            logOutput(line);
        }
    }

    final void logOutput(String line) {
        engine.log(id, line.replace(NodeCode.LOADER + "//", ""));
    }

    @Override
    public void threw(Throwable exception) {
        recorder.threw(exception);
    }
}
