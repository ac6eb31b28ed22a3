package bench.explain.experiment;

import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.shrink.Shrinker;
import bench.slice.RecordedProgram;
import bench.slice.Recording;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.function.Consumer;
import java.util.function.Supplier;
import node.Loop;
import node.Node;
import sim.engine.VirtualTime;
import sim.event.Recorder;
import sim.event.Trace;

/** Makes the simulated runs that an explanation needs. */
public final class Replays {
    private final NodeSource source;
    private final Supplier<Node> nodes;
    private final Runnable afterEachRun;
    private Supplier<Node> probedNodes;
    private volatile boolean stopped;
    private volatile Loop optionalRun;
    private Loop latestRun;

    /** @param nodes compiled from {@code source} */
    public Replays(NodeSource source, Supplier<Node> nodes, Runnable afterEachRun) {
        this.source = source;
        this.nodes = nodes;
        this.afterEachRun = afterEachRun;
    }

    public NodeSource source() {
        return source;
    }

    /** Abandons the run of {@link #runUnlessStopped} that is in progress, and later ones. Any thread may call it. */
    public void stop() {
        stopped = true;
        var loop = optionalRun;
        if (loop != null) {
            loop.cancel(new Shrinker.Abandoned());
        }
    }

    /** Ends the run of {@link #runUnlessStopped} that is in progress. Only a task of that run may call it. */
    public void endEarly() {
        optionalRun.after(0, optionalRun::close);
    }

    /** Whether the latest run of {@link #run} or {@link #runUnlessStopped} starts no further task. */
    public boolean isClosed() {
        return latestRun instanceof VirtualTime time && time.isClosed();
    }

    public boolean isStopped() {
        return stopped;
    }

    public Outcome run(Trial trial, long seed, Recorder recorder) {
        afterEachRun.run();
        return new Simulation(nodes, trial, seed)
                .recordedBy(recorder)
                .beforeStart(loop -> latestRun = loop)
                .run();
    }

    /** Records the next run of {@link #runProbed}, which must use the same trace. */
    public Recording record(Trace trace, boolean recordsGivenCode) throws SourceProblem {
        var program = new RecordedProgram(source, recordsGivenCode);
        probedNodes = program.nodes();
        return program.record(trace);
    }

    /** Makes a run in which the nodes report each line that they execute and each change of their state. */
    public Outcome runProbed(Trial trial, long seed, Trace trace) throws SourceProblem {
        return runProbed(trial, seed, trace, _ -> {});
    }

    /** @param beforeItBegins gets the run's loop, with which it can end the run early */
    public Outcome runProbed(Trial trial, long seed, Trace trace, Consumer<Loop> beforeItBegins) throws SourceProblem {
        if (probedNodes == null) {
            probedNodes = source.loadProbed();
        }
        afterEachRun.run();
        return new Simulation(probedNodes, trial, seed)
                .recordedBy(trace)
                .beforeStart(beforeItBegins)
                .run();
    }

    /**
     * Like {@link #run}, for a run that an explanation can do without.
     *
     * @throws Shrinker.Abandoned after {@link #stop}
     */
    public Outcome runUnlessStopped(Trial trial, long seed, Recorder recorder) {
        return runUnlessStopped(nodes, trial, seed, recorder);
    }

    public Outcome runUnlessStopped(Supplier<Node> loaded, Trial trial, long seed, Recorder recorder) {
        afterEachRun.run();
        try {
            return new Simulation(loaded, trial, seed)
                    .recordedBy(recorder)
                    .beforeStart(loop -> {
                        latestRun = loop;
                        optionalRun = loop;
                        if (stopped) {
                            throw new Shrinker.Abandoned();
                        }
                    })
                    .run();
        } finally {
            optionalRun = null;
        }
    }
}
