package sim.engine;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import node.Loop;
import node.Storage;
import sim.fault.Chance;
import sim.runtime.NodeEnded;

/** The disk of one simulated node. It outlives the node's incarnations. */
final class SimulatedDisk implements Storage {
    private static final double MIN_SYNC_NANOS = 0.5e6;
    private static final double MAX_SYNC_NANOS = 10e6;

    private final Map<String, SimulatedFile> files = new TreeMap<>();
    private final RandomGenerator random;
    private final BiConsumer<Duration, Runnable> timer;
    private final DiskQuota quota;
    private final String node;
    private final Supplier<NodeObserver> observer;
    private long writes;

    /** The timer must run its task in the node's current incarnation, and drop it if that crashes. */
    SimulatedDisk(
            RandomGenerator random,
            BiConsumer<Duration, Runnable> timer,
            DiskQuota quota,
            String node,
            Supplier<NodeObserver> observer) {
        this.node = node;
        this.observer = observer;
        this.random = random;
        this.timer = timer;
        this.quota = quota;
    }

    @Override
    public byte[] read(String file) {
        return files.containsKey(file) ? files.get(file).read() : new byte[0];
    }

    @Override
    public long size(String file) {
        return files.containsKey(file) ? files.get(file).size() : 0;
    }

    @Override
    public void append(String file, byte[] bytes) {
        write(file, new SimulatedFile.Append(bytes.clone()));
    }

    @Override
    public void truncate(String file, long size) {
        write(file, new SimulatedFile.Truncate(Math.toIntExact(size)));
    }

    @Override
    public void replace(String file, byte[] bytes) {
        observer.get().replacing(file, bytes);
        write(file, new SimulatedFile.Replace(bytes.clone()));
    }

    private SimulatedFile newFile(String name) {
        return new SimulatedFile((bytes, offset) -> observer.get().saved(node, name, bytes, offset));
    }

    private void write(String file, SimulatedFile.Write write) {
        writes++;
        files.computeIfAbsent(file, this::newFile).write(writes, write);
        long totalBytes = 0;
        for (SimulatedFile each : files.values()) {
            totalBytes += each.size();
        }
        if (quota.isExceededBy(totalBytes)) {
            throw new NodeEnded(quota.failure(), NodeEnded.Reason.FULL_DISK);
        }
    }

    @Override
    public void sync(Loop.Await<Void> done) {
        long lastWrite = writes;
        long nanos = (long) Chance.logUniform(MIN_SYNC_NANOS, MAX_SYNC_NANOS, random);
        timer.accept(Duration.ofNanos(nanos), () -> {
            files.values().forEach(file -> file.syncUpTo(lastWrite));
            done.complete(null);
        });
    }

    Map<String, byte[]> contents() {
        var contents = new TreeMap<String, byte[]>();
        files.forEach((name, file) -> contents.put(name, file.read()));
        return contents;
    }

    void wipe() {
        files.clear();
    }

    void crash() {
        files.values().forEach(file -> file.crash(random));
    }
}
