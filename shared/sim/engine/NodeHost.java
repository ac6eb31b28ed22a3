package sim.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import node.Json;
import node.Loop;
import node.Message;
import node.Node;
import node.Storage;
import node.TimerPurpose;
import sim.event.NodeTimer;
import sim.fault.Aim;
import sim.runtime.NodeEnded;
import sim.runtime.NodeEnvironment;
import sim.runtime.NodeOutput;

/** Drives one incarnation of a node under test. Whatever the node throws past the kernel fails the run. */
final class NodeHost extends Host {
    private final NodeCondition condition;
    private final Storage disk;
    private final NodeOutput.Lines output = new NodeOutput.Lines(this::logOutput, this::isDead);
    private final ScopedValue.Carrier bindings = environment.printingTo(output);
    private final WaitingHandlers waitingHandlers = new WaitingHandlers();
    private final RunningTimers timers = new RunningTimers();

    /** The tasks that wait while the node is paused or slow, in the order of their arrival. */
    private final Deque<Runnable> backlog = new ArrayDeque<>();

    private boolean isBacklogScheduled;
    private long timersSet;

    NodeHost(Engine engine, String id, Node node, NodeEnvironment environment, Storage disk) {
        super(engine, id, node, environment);
        this.condition = engine.faults().condition(id);
        this.disk = disk;
        node.start(this);
    }

    @Override
    void dispatch(Runnable task) {
        if (runsTasksAtOnce()) {
            run(task);
        } else {
            backlog.add(task);
            scheduleBacklog();
        }
    }

    private boolean runsTasksAtOnce() {
        return !condition.isPaused() && condition.paceNanos() == 0 && backlog.isEmpty();
    }

    /** Works through the backlog as fast as the node can, unless it is paused. */
    void scheduleBacklog() {
        if (!isBacklogScheduled && !condition.isPaused() && !backlog.isEmpty()) {
            isBacklogScheduled = true;
            loop().after(condition.paceNanos(), this::runNextOfBacklog);
        }
    }

    private void runNextOfBacklog() {
        isBacklogScheduled = false;
        if (!isStopped() && !condition.isPaused()) {
            Runnable task = backlog.poll();
            scheduleBacklog(); // first, because the task may await
            run(task);
        }
    }

    private void run(Runnable task) {
        try {
            bindings.run(task);
        } catch (Loop.Stopped e) {
            throw e;
        } catch (Throwable e) {
            engine.supervise(e);
            if (!isDead()) {
                engine.nodeFailed(id, e);
            }
        }
    }

    @Override
    Runnable prepareTimer(Duration delay, Runnable task) {
        return super.prepareTimer(delay, () -> engine.observer().run(id, Optional.empty(), task));
    }

    @Override
    void handle(Envelope envelope) {
        engine.observer().run(id, Optional.of(envelope), () -> runHandler(envelope));
    }

    private void runHandler(Envelope envelope) {
        Message message = envelope.message();
        if (Envelope.isClient(message.src())) {
            engine.clients()
                    .unanswered()
                    .run(message, () -> engine.retryLoops().run(envelope, () -> node.receive(message)));
        } else if (isRequest(message)) {
            waitingHandlers.run(() -> node.receive(message), loop().nanoTime());
        } else {
            node.receive(message);
        }
    }

    @Override
    void sending(Message message) {
        if (!message.src().equals(id)) {
            throw new NodeEnded(OwnName.brokenBy(message));
        }
        engine.retryLoops().check(message);
        engine.clients().unanswered().sent(message);
        if (isRequest(message) && engine.nodeIds().contains(message.dest())) {
            engine.limits().checkForwarding(waitingHandlers, message);
        }
    }

    private static boolean isRequest(Message message) {
        return message.msgId() != null && message.inReplyTo() == null;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        countTimer();
        super.after(delay, task);
    }

    @Override
    public void after(Duration delay, TimerPurpose purpose, Runnable task) {
        requireOwnThread();
        if (isDead() || !delay.isPositive()) {
            after(delay, task);
            return;
        }
        countTimer();
        long delayNanos = TimeUnit.NANOSECONDS.convert(delay);
        long dueNanos = loop().nanoTime() + Math.min(delayNanos, Long.MAX_VALUE / 2);
        var timer = new NodeTimer(node, purpose, dueNanos, prepareTimer(delay, task));
        timers.add(timer);
        engine.recorder().timerSet(id, timer);
        loop().after(delayNanos, () -> fire(timer, purpose));
    }

    /** Each heartbeat and each reply leaves an obsolete timer. It matters only to a trace, or as a slow node's work. */
    private void fire(NodeTimer timer, TimerPurpose purpose) {
        boolean wakesOtherWaiters = purpose instanceof TimerPurpose.ConditionTimeout;
        if (timer.isRunning() || wakesOtherWaiters || engine.recorder().isRecording() || !runsTasksAtOnce()) {
            timer.fire();
        }
    }

    private void countTimer() {
        timersSet++;
        engine.limits().checkTimers(timersSet);
    }

    List<NodeTimer> runningTimers() {
        return timers.byDeadline().toList();
    }

    /** The kernel would log a failed assertion and carry on, as it does with any exception. */
    @Override
    public void threw(Throwable exception) {
        if (exception instanceof AssertionError failed) {
            throw failed;
        }
        super.threw(exception);
    }

    /** A dead node gets a scratch disk. */
    @Override
    public Storage storage() {
        requireOwnThread();
        return isDead() ? new SimulatedDisk(random(), this::after, DiskQuota.NONE, id, () -> NodeObserver.NONE) : disk;
    }

    @Override
    public void agree(String name, Object value) {
        requireOwnThread();
        if (!isDead()) {
            engine.observer().declaring(name, value);
            String json = Json.toText(value);
            if (engine.recorder().isRecording()) {
                engine.recorder().declared(id, name, Json.MAPPER.readTree(json));
            }
            engine.agreements().declare(id, name, json, loop().nanoTime());
        }
    }

    @Override
    public void mark(String moment) {
        requireOwnThread();
        if (!isDead()) {
            engine.hints().moment(Aim.MARK, id);
        }
    }

    @Override
    public void label(String name, String value) {
        requireOwnThread();
        if (!isDead()) {
            engine.labels().setByNode(id, name, value);
        }
    }

    @Override
    public int vary(String name, int usual, int[] others) {
        requireOwnThread();
        return isDead() ? usual : engine.hints().constant(id, name, usual, others);
    }

    @Override
    void stop() {
        super.stop();
        flushLog();
    }

    void flushLog() {
        output.endBegun();
    }
}
