package bench.check;

import bench.run.MessageBudget;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.source.SourceProblem;
import java.util.ArrayList;
import java.util.function.Supplier;
import node.Node;
import sim.event.Trace;

/**
 * A simulated run that has been made again, this time with a trace.
 *
 * @param isFaithful whether the node behaved as in the run that was judged
 */
public record TracedRun(Outcome outcome, Trace trace, boolean isFaithful) {
    /** Repeats a run into {@code trace}, or into a trace without states if the probes change the run. */
    public static TracedRun of(SimulatedRunner node, Run judged, Trace trace) throws SourceProblem {
        TracedRun probed = repeat(node.source().loadProbed(), judged, trace);
        // Probes can make a busy handler look like an endless loop.
        return probed.isFaithful ? probed : repeat(node.nodes(), judged, Trace.withoutStates());
    }

    private static TracedRun repeat(Supplier<Node> nodes, Run judged, Trace trace) {
        Outcome repeated = new Simulation(nodes, judged.trial(), judged.seed())
                .within(MessageBudget.toRepeat(judged.trial(), judged.outcome()))
                .recordedBy(trace)
                .run();
        // Only the judged run has the anomalies that come from the source, or from comparing two runs.
        if (isSameRun(judged.outcome(), repeated)) {
            return new TracedRun(repeated.withOnly(judged.outcome().anomalies()), trace, true);
        }
        var anomalies = new ArrayList<>(repeated.anomalies());
        judged.outcome().anomalies().stream().filter(Simulation::isOfTheSource).forEach(anomalies::add);
        return new TracedRun(repeated.withOnly(anomalies), trace, false);
    }

    /** How far a failing node gets before it is stopped can depend on the machine, so its counts may differ. */
    private static boolean isSameRun(Outcome judged, Outcome repeated) {
        if (judged.hasNodeFailure() || repeated.hasNodeFailure()) {
            return judged.hasNodeFailure() && repeated.hasNodeFailure();
        }
        return judged.stats().hasSameCounts(repeated.stats());
    }
}
