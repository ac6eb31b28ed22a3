package bench.story;

import bench.checker.Anomaly;
import bench.explain.Explanation;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Script;
import bench.run.Simulation;
import bench.run.Trial;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.story.facts.Account;
import bench.trace.Trace;
import bench.workload.Workloads;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import node.Loop;
import node.Node;

/** From a run that failed to its story. */
public final class Investigation {
    private final NodeSource source;
    private final Supplier<Node> nodes;
    private Supplier<? extends Node> probed; // the same, which tell of their steps; made when they are needed
    private volatile boolean stopped;
    private volatile Shrinker shrinker;
    private volatile Loop attempt; // of the smaller run that is being tried

    /**
     * @param source the nodes' file
     * @param nodes what it makes
     */
    public Investigation(NodeSource source, Supplier<Node> nodes) {
        this.source = source;
        this.nodes = nodes;
    }

    /** Lets {@link #investigate} tell soon of the smallest failure that it has by then. May be called from any thread. */
    public void stop() {
        stopped = true;
        if (shrinker != null) shrinker.stop();
        var underWay = attempt;
        if (underWay != null) underWay.cancel(new Shrinker.Abandoned());
    }

    /** A run that failed went otherwise when it was made again, so there is none to tell of. */
    public static final class Unrepeatable extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** What was found: a story, and the run that it tells of. */
    public record Found(Explanation story, Outcome outcome, Trace trace) {
        /** All that happened in that run. */
        public List<String> transcript() {
            return Transcript.of(outcome.history(), trace);
        }
    }

    /**
     * Shrinks a failure and tells why it happened. A run that only broke a limit is told of as a whole.
     *
     * @param subject what failed, for the headline
     * @param failure is run again where its history was not kept
     * @param replay the command that does all of this again
     * @param whenOneIsDone called after each run that it takes
     * @return nothing where it was stopped before it had a smaller run: to tell of one as large takes too long
     * @throws Unrepeatable where more than the seed decides what the nodes do
     */
    public Optional<Found> investigate(String subject, Failure failure, String replay, Runnable whenOneIsDone)
            throws SourceProblem {
        var original = failure.outcome().history().ops().isEmpty()
                ? new Failure(failure.trial(), run(failure.trial(), failure.seed(), null))
                : failure;
        var type = failure.outcome().gravest().type();
        if (!isAlike(failure.outcome(), original.outcome(), type)) throw new Unrepeatable();
        if (LimitStory.isOf(type)) return Optional.of(ofLimit(subject, original, replay, whenOneIsDone));
        shrinker = new Shrinker(
                (smaller, itsSeed, trace) -> {
                    whenOneIsDone.run();
                    return runUnlessStopped(smaller, itsSeed, trace);
                },
                type,
                original);
        if (stopped) shrinker.stop();
        var shrunk = shrinker.shrink();
        if (stopped && shrunk == original) return Optional.empty();
        var trace = traceOf(shrunk, type);
        var idle = trace.looksIntoNodes() ? idle(shrunk) : Optional.<Account>empty();
        var story = Storyteller.tell(subject, type, failure.seed(), shrunk, trace, idle, shrinker, replay);
        return Optional.of(new Found(story, shrunk.outcome(), trace));
    }

    /** A probe at every line can make a busy handler so slow that it is taken for endless. That is not the node's fault. */
    private Trace traceOf(Failure failure, String type) throws SourceProblem {
        var full = new Trace();
        if (isAlike(failure.outcome(), runProbed(failure.trial(), failure.seed(), full), type)) return full;
        var plain = Trace.withoutStates();
        if (isAlike(failure.outcome(), run(failure.trial(), failure.seed(), plain), type)) return plain;
        throw new Unrepeatable();
    }

    /** How far a node gets that does what none may do can be up to the machine. */
    private static boolean isAlike(Outcome once, Outcome again, String type) {
        return again.failsFor(type) && (once.hasNodeFailure() || once.stats().equals(again.stats()));
    }

    /** The same run without what clients did; nothing where a schedule says what happens when. */
    private Optional<Account> idle(Failure shrunk) throws SourceProblem {
        var trial = shrunk.trial();
        if (trial.schedule().isPresent()) return Optional.empty();
        var trace = new Trace();
        var outcome = runProbed(trial.with(new Script(List.of())), shrunk.seed(), trace);
        return Optional.of(new Account(Anomaly.fails("none", 0, ""), outcome.history(), trace));
    }

    private Found ofLimit(String subject, Failure original, String replay, Runnable whenOneIsDone) {
        var trace = Trace.withoutStates();
        var outcome = run(LimitStory.recognisable(original), original.seed(), trace);
        whenOneIsDone.run();
        return new Found(LimitStory.tell(subject, original, outcome.history(), trace, replay), outcome, trace);
    }

    /** Everything that happens in a run, with the lines that do it. */
    public List<String> transcript(Trial trial, long seed) throws SourceProblem {
        var trace = new Trace();
        return Transcript.of(runProbed(trial, seed, trace).history(), trace);
    }

    private Outcome runProbed(Trial trial, long seed, Trace trace) throws SourceProblem {
        if (probed == null) probed = source.loadProbed();
        return Simulation.run(probed, Workloads.named(trial.options().workload()), trial, seed, trace);
    }

    private Outcome runUnlessStopped(Trial trial, long seed, Trace trace) {
        try {
            return Simulation.run(nodes, Workloads.named(trial.options().workload()), trial, seed, trace, loop -> {
                attempt = loop;
                if (stopped) throw new Shrinker.Abandoned();
            });
        } finally {
            attempt = null;
        }
    }

    private Outcome run(Trial trial, long seed, Trace trace) {
        return Simulation.run(nodes, Workloads.named(trial.options().workload()), trial, seed, trace);
    }
}
