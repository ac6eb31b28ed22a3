package sim.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import node.Node;
import sim.event.NodeTimer;
import sim.fault.Aim;
import sim.runtime.NodeEnded;
import sim.runtime.NodeEnvironment;
import sim.runtime.NodeOutput;

/** A node under test that is an object in this JVM. Each incarnation is a new object on the same disk. */
public final class SimulatedServer<N extends Node> implements Server {
    private final Engine engine;
    private final String id;
    private final Supplier<? extends N> factory;
    private final SimulatedDisk disk;
    private NodeHost host;
    private N node;

    public SimulatedServer(Engine engine, String id, Supplier<? extends N> factory) {
        this(engine, id, factory, DiskQuota.NONE);
    }

    public SimulatedServer(Engine engine, String id, Supplier<? extends N> factory, DiskQuota quota) {
        this.engine = engine;
        this.id = id;
        this.factory = factory;
        this.disk = new SimulatedDisk(
                engine.randomness().stream("disk " + id, engine.loop()::nanoTime),
                this::finishSyncAfter,
                quota,
                id,
                engine::observer);
    }

    private void finishSyncAfter(Duration delay, Runnable finish) {
        host.after(delay, () -> {
            engine.recorder().synced(id);
            engine.hints().moment(Aim.SYNC, id);
            finish.run();
        });
    }

    @Override
    public void start() {
        NodeEnvironment environment = engine.newEnvironment(id);
        var output = new NodeOutput.Lines(line -> engine.log(id, line));
        try {
            node = NodeOutput.<N, RuntimeException>into(output, () -> environment.construct(factory));
        } catch (NodeEnded e) {
            engine.incidents().fail(id + " could not be constructed: " + e.getMessage());
            engine.loop().close();
            return;
        }
        engine.recorder().watch(id, node);
        engine.observer().started(id, node);
        host = new NodeHost(engine, id, node, environment, disk);
        engine.network().attach(id, host);
        output.endBegun();
    }

    /** Returns the current incarnation, if it is up and has been initialised. */
    public Optional<N> running() {
        return isUp() && node.id() != null ? Optional.of(node) : Optional.empty();
    }

    @Override
    public boolean isUp() {
        return host != null && !host.isStopped();
    }

    @Override
    public void crash() {
        if (isUp()) {
            engine.observer().crashed(id);
            host.stop();
            disk.crash();
            engine.clients().crashed(id);
        }
    }

    @Override
    public void wipe() {
        disk.wipe();
    }

    @Override
    public Map<String, byte[]> files() {
        return disk.contents();
    }

    @Override
    public void resume() {
        if (host != null) {
            host.scheduleBacklog();
        }
    }

    @Override
    public void flushLog() {
        if (host != null) {
            host.flushLog();
        }
    }

    @Override
    public List<NodeTimer> runningTimers() {
        return isUp() ? host.runningTimers() : List.of();
    }
}
