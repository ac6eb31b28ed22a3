package bench.explain;

import bench.checker.Anomaly;
import bench.checker.Symptom;
import bench.explain.experiment.Replays;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.waits.Stall;
import bench.history.History;
import bench.history.Operation;
import bench.run.Failure;
import bench.slice.Recording;
import bench.source.SourceProblem;
import java.util.Optional;
import node.Loop;
import sim.event.Event;
import sim.event.Trace;

/**
 * Replays a run up to the moment at which it is known to be stuck. The recording begins with the run. If that has
 * taken too many steps, it begins again shortly before the end, because one turn of a loop is enough.
 *
 * <p>It ends the run without a timer. A timer draws a random number, which would reorder simultaneous events.
 */
final class StallReplay {
    /** A loop is found from messages. Only the report shows states. */
    private static final long MAX_STATE_VALUES = 1_000_000;

    /** A handler may give up this long after its client has. */
    private static final long LATE_REPLY_NANOS = 2_000_000_000L;

    private final Trace trace = new Trace(MAX_STATE_VALUES);
    private final Optional<Operation<?>> witness;
    private final FloodOnset flood;
    private Recording recording;
    private Loop loop;
    private long endNanos = Long.MAX_VALUE;
    private boolean isNearEnd;
    private int messagesInFlood;

    private StallReplay(Optional<Operation<?>> witness, FloodOnset flood) {
        this.witness = witness;
        this.flood = flood;
    }

    /** Returns the traced run, or nothing if the failure is not a stall. */
    static Optional<FailedRun> of(Failure failure, Replays replays) throws SourceProblem {
        Anomaly anomaly = failure.outcome().gravest();
        Optional<Operation<?>> witness =
                Stall.witness(anomaly, failure.outcome().history());
        if (witness.isEmpty() && !anomaly.has(Symptom.Flood.class)) {
            return Optional.empty();
        }
        return new StallReplay(witness, new FloodOnset(failure.outcome().history()))
                .run(failure, replays)
                .map(graph -> new FailedRun(anomaly, graph, Optional.empty()));
    }

    /** Returns nothing if the replay went differently, for example because the probes made a busy handler too slow. */
    private Optional<EventGraph> run(Failure failure, Replays replays) throws SourceProblem {
        recording = replays.record(trace, false);
        trace.subscribe(
                event -> witness.ifPresentOrElse(operation -> awaitFailure(operation, event), () -> awaitFlood(event)));
        try {
            History<?> history = replays.runProbed(failure.trial(), failure.seed(), trace, started -> loop = started)
                    .history();
            boolean isFaithful = witness.map(history.operations()::contains).orElse(true);
            return Optional.of(EventGraph.of(history, trace, Optional.of(recording)))
                    .filter(_ -> isFaithful);
        } finally {
            recording.close();
        }
    }

    private void awaitFailure(Operation<?> operation, Event event) {
        if (!isNearEnd && event.timeNanos() >= Stall.startNanos(operation)) {
            approachEnd();
        }
        if (event instanceof Event.Completed completed
                && completed.op() == operation.completion().index()) {
            endNanos = event.timeNanos() + LATE_REPLY_NANOS;
        }
        if (event.timeNanos() > endNanos) {
            loop.close();
        }
    }

    private void awaitFlood(Event event) {
        if (!isNearEnd) {
            boolean hasBegun = flood.observe(event);
            if (hasBegun) {
                approachEnd();
            }
        } else if (event instanceof Event.Sent) {
            messagesInFlood++;
            if (messagesInFlood == Stall.FLOOD_MESSAGES) {
                loop.close();
            }
        }
    }

    private void approachEnd() {
        isNearEnd = true;
        recording = recording.focusOnWhatFollows();
    }
}
