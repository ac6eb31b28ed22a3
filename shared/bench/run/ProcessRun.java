package bench.run;

import bench.backend.DataDirectories;
import bench.backend.ProcessNode;
import bench.backend.WireListener;
import bench.process.Children;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import node.RealTimeLoop;
import sim.engine.DiskQuota;
import sim.engine.Engine;
import sim.event.Recorder;
import sim.event.Trace;
import sim.nemesis.Nemesis;

/** Runs a trial in real time, on nodes that are processes. Everything else is as in {@link Simulation}. */
public final class ProcessRun {
    private static final long LOOK_EVERY_NANOS = 200_000_000;
    private static final long MAX_TRACE_BYTES = 200_000_000;

    private final RealTimeLoop loop;
    private final Engine engine;
    private final WorkloadRun<?> workloadRun;
    private final List<ProcessNode> nodes = new ArrayList<>();
    private final DataDirectories disks = new DataDirectories();

    private ProcessRun(RealTimeLoop loop, Engine engine, Trial trial) {
        this.loop = loop;
        this.engine = engine;
        this.workloadRun = WorkloadRun.of(engine, trial);
    }

    /**
     * Makes a run with a trace, and reports log lines and messages to {@code listener} as they happen.
     *
     * @param command starts a node: a program and its arguments
     * @param seed decides what clients ask for and whom partitions cut. Latencies, and which of its old states seq-kv or lww-kv
     *     shows, depend on the moment too; and when things happen is up to the machine
     * @param waitFactor see {@link WorkloadRun#lengthenFinalWait}
     * @return nothing where the bench is ending: it has killed the nodes, and nothing true is left to be said of them
     */
    public static Optional<Outcome> unlessInterrupted(
            List<String> command, Trial trial, long seed, WireListener listener, Optional<DoubleSupplier> waitFactor) {
        long limitBytes = Math.min(MAX_TRACE_BYTES, Runtime.getRuntime().maxMemory() / 8);
        var trace = Trace.fromWire(limitBytes);
        trace.subscribe(listener::observe);
        return run(command, trial, seed, listener, trace, waitFactor).map(outcome -> outcome.with(trace));
    }

    /** Makes a run without a trace, which would slow down a measurement of throughput. */
    public static Outcome untraced(List<String> command, Trial trial, long seed) {
        var outcome = run(command, trial, seed, WireListener.NONE, Recorder.NONE, Optional.empty());
        Children.requireToLive();
        return outcome.orElseThrow();
    }

    private static Optional<Outcome> run(
            List<String> command,
            Trial trial,
            long seed,
            WireListener listener,
            Recorder recorder,
            Optional<DoubleSupplier> waitFactor) {
        var loop = new RealTimeLoop(() -> {});
        var run = new ProcessRun(loop, Engines.realTime(loop, trial, seed, recorder), trial);
        waitFactor.ifPresent(run.workloadRun::lengthenFinalWait);
        try {
            run.createNodes(command, listener);
            loop.submit(List.of(() -> run.watch(0), () -> {
                run.workloadRun.run(run::runOperations);
                loop.close();
            }));
            loop.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while nodes were running", e);
        } finally {
            loop.close();
            ProcessNode.shutDown(run.nodes);
            run.disks.close();
        }
        if (Children.areEnding()) {
            return Optional.empty();
        }
        return Optional.of(ProcessNotes.addedTo(Opinions.outcome(seed, run.workloadRun), run.workloadRun, run.nodes));
    }

    private void createNodes(List<String> command, WireListener listener) {
        engine.createServersWith(id -> {
            nodes.add(new ProcessNode(engine, loop, id, command, disks, listener, workloadRun::isWorker));
            return nodes.getLast();
        });
    }

    /** Faults of nodes end on time, or the last clients of a stopped process would wait for five real seconds. */
    private void runOperations() {
        Nemesis nemesis = workloadRun.startFaults();
        loop.after(workloadRun.trial().options().timeLimit().toNanos(), nemesis::endNodeFaults);
        workloadRun.runOperations(nemesis);
    }

    /**
     * Ends the run as soon as a node has done what none may do.
     *
     * @param lateNanos how much later than asked for this was called: what nodes have printed may have to wait as long for us
     */
    private void watch(long lateNanos) {
        if (lateNanos < LOOK_EVERY_NANOS) nodes.forEach(ProcessNode::checkProgress);
        checkDiskQuota();
        long dueNanos = loop.nanoTime() + LOOK_EVERY_NANOS;
        if (engine.incidents().hasFailures()) loop.close();
        else loop.after(LOOK_EVERY_NANOS, () -> watch(loop.nanoTime() - dueNanos));
    }

    private void checkDiskQuota() {
        DiskQuota quota = DiskQuota.ofKib(workloadRun.trial().options().diskQuotaKib());
        if (quota.equals(DiskQuota.NONE)) {
            return;
        }
        for (int number = 0; number < nodes.size(); number++) {
            if (quota.isExceededBy(disks.usedBytes(number))) {
                engine.incidents().fail(engine.nodeIds().get(number) + " " + quota.failure());
                return;
            }
        }
    }
}
