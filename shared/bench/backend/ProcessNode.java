package bench.backend;

import bench.process.Children;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import node.RealTimeLoop;
import sim.engine.Endpoint;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Server;

/**
 * A node that runs as a process, across pauses and restarts. Each incarnation is a {@link ProcessHost}.
 *
 * <p>Programs written for Maelstrom assume that {@code init} and {@code topology} come first. So after a restart, other
 * requests wait here until the node is set up again. A client's request also waits while the node is down, as if the
 * client kept trying to connect.
 */
public final class ProcessNode implements Server, Endpoint {
    private enum Phase {
        /** No process is running. */
        DOWN,
        /** The first process starts when {@code init} arrives, because some programs assume that it comes at once. */
        AWAITING_INIT,
        /** The process has restarted or joined a running cluster, and has not been sent {@code init} yet. */
        RESTARTED,
        /** The process receives set-up messages, and replies to its own requests. */
        SETTING_UP,
        READY
    }

    private final Engine engine;
    private final RealTimeLoop loop;
    private final String id;
    private final List<String> command;
    private final DataDirectories disks;
    private final WireListener listener;
    private final Predicate<String> isWorkloadClient;
    private final List<ProcessHost> incarnations = new ArrayList<>();
    private final List<Envelope> waiting = new ArrayList<>();
    private Phase phase = Phase.DOWN;
    private boolean isStopped;
    private boolean isShutDown;

    /**
     * Puts the node on the network, without starting it.
     *
     * @param isWorkloadClient tells the clients that run operations from those that set up a node
     */
    public ProcessNode(
            Engine engine,
            RealTimeLoop loop,
            String id,
            List<String> command,
            DataDirectories disks,
            WireListener listener,
            Predicate<String> isWorkloadClient) {
        this.engine = engine;
        this.loop = loop;
        this.id = id;
        this.command = command;
        this.disks = disks;
        this.listener = listener;
        this.isWorkloadClient = isWorkloadClient;
        engine.network().attach(id, this);
    }

    @Override
    public void start() {
        if (incarnations.isEmpty() && !engine.wasAdded(id)) {
            phase = Phase.AWAITING_INIT;
        } else {
            startProcess(Phase.RESTARTED);
        }
    }

    private synchronized void startProcess(Phase next) {
        if (isShutDown) {
            return;
        }
        try {
            Path disk = disks.of(engine.nodeIds().indexOf(id));
            incarnations.add(new ProcessHost(engine, loop, id, command, disk, listener));
            phase = next;
        } catch (IOException e) {
            fail("could not be started", e);
        }
    }

    @Override
    public void receive(Envelope envelope) {
        if (phase == Phase.AWAITING_INIT) {
            envelope.toLine(); // The first call loads the JSON writer, which the process should not wait for.
            startProcess(Phase.READY);
        }
        if (phase == Phase.READY && !isStopped) {
            current().receive(envelope);
        } else if (!isSetUpMessage(envelope)) {
            waiting.add(envelope);
            deliverWaiting();
        } else if (isDown()) {
            engine.clients().disconnect(envelope.src(), id);
        } else {
            phase = Phase.SETTING_UP;
            current().receive(envelope);
            deliverWaiting();
        }
    }

    private boolean isSetUpMessage(Envelope envelope) {
        return Envelope.isClient(envelope.src())
                && engine.clients().isWaitingFor(envelope.src(), id)
                && !isWorkloadClient.test(envelope.src());
    }

    private void deliverWaiting() {
        if (isStopped || isDown() || phase == Phase.RESTARTED) {
            return;
        }
        List<Envelope> candidates = List.copyOf(waiting);
        waiting.clear();
        for (Envelope envelope : candidates) {
            if (phase == Phase.READY || envelope.message().inReplyTo() != null) {
                current().receive(envelope);
            } else {
                waiting.add(envelope);
            }
        }
    }

    /** Lets all messages through again after a restart, apart from those of clients that have given up. */
    @Override
    public void finishSetUp() {
        if (!isDown()) {
            phase = Phase.READY;
            waiting.removeIf(envelope -> !engine.network().knows(envelope.src()));
            if (engine.faults().condition(id).isPaused()) {
                pause();
            }
            deliverWaiting();
        }
    }

    /** Sends SIGKILL to the process and to everything that it started. */
    @Override
    public void crash() {
        if (isDown() || !current().process().isAlive()) {
            return; // if it has exited by itself, its host reports that
        }
        phase = Phase.DOWN;
        isStopped = false;
        current().kill();
        waiting.clear();
        engine.clients().disconnectAllFrom(id);
    }

    @Override
    public void wipe() {
        disks.wipe(engine.nodeIds().indexOf(id));
    }

    @Override
    public Map<String, byte[]> files() {
        try {
            return disks.read(engine.nodeIds().indexOf(id));
        } catch (IOException e) {
            fail("has a file that cannot be read", e);
            return Map.of();
        }
    }

    @Override
    public boolean keepsWhileDown(Envelope envelope) {
        return Envelope.isClient(envelope.src());
    }

    /** Sends SIGSTOP to the process and to everything that it started. A restarting node is set up first. */
    @Override
    public void pause() {
        try {
            if (phase == Phase.READY) {
                isStopped = true;
                Children.pause(current().process());
            }
        } catch (IOException e) {
            fail("could not be paused", e);
        }
    }

    /** Sends SIGCONT, and then the messages that arrived during the pause. */
    @Override
    public void resume() {
        try {
            if (isStopped) {
                isStopped = false;
                Children.resume(current().process());
                deliverWaiting();
            }
        } catch (IOException e) {
            fail("could not be resumed", e);
        }
    }

    private void fail(String what, IOException cause) {
        engine.incidents().fail(id + " " + what + ": " + cause.getMessage());
        loop.close();
    }

    @Override
    public boolean isUp() {
        return phase != Phase.DOWN;
    }

    private boolean isDown() {
        return phase == Phase.DOWN || phase == Phase.AWAITING_INIT;
    }

    private ProcessHost current() {
        return incarnations.getLast();
    }

    /** Ends the run if the process seems stuck in a loop. Call it at intervals, from the event loop. */
    public void checkProgress() {
        if (!isDown() && !isStopped) {
            current().look();
        }
    }

    /** Returns the last lines that the latest process wrote to stderr. */
    public List<String> lastLogLines() {
        return current().lastLogLines();
    }

    /** If the run was interrupted, a task of its event loop may still be about to start a process. */
    private synchronized void forbidStarts() {
        isShutDown = true;
    }

    /** Kills the nodes' processes, and waits for the rest of their logs. Call it after the event loop has ended. */
    public static void shutDown(List<ProcessNode> nodes) {
        nodes.forEach(ProcessNode::forbidStarts);
        Children.kill(nodes.stream()
                .filter(node -> !node.isDown())
                .map(node -> node.current().process())
                .toList());
        for (ProcessNode node : nodes) {
            node.incarnations.forEach(ProcessHost::finishLog);
        }
    }
}
