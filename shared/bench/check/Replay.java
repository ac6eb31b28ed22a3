package bench.check;

import bench.run.Outcome;
import bench.run.Preview;
import bench.run.Proof;
import bench.run.Ruling;
import bench.run.Script;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.Nodes;
import java.time.Duration;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import sim.event.Event;
import sim.event.Trace;
import sim.fault.FaultSchedule;

/** One traced run of listed operations and faults, from the beginning. {@code play} makes one after every action. */
public record Replay(Trial trial, Preview run, Trace trace) {
    public static final int MAX_EVENTS = 300_000;

    /** A run goes on beyond the cursor for this long, or for this many messages, so that the page can play it. */
    private static final Duration LOOK_AHEAD = Duration.ofSeconds(10);

    private static final int LOOK_AHEAD_MESSAGES = 100;
    private static final long MAX_STATE_VALUES = 10_000_000;

    /**
     * Runs to the end, unless that takes too many events. Whether a missing value counts as lost or as diverged
     * depends on which node makes the last final read, so each node gets to be the last.
     */
    public static Replay judged(Nodes nodes, Trial trial, long seed) {
        Replay first = whole(nodes, trial, seed);
        if (first.failsInMaelstrom() || first.outcome().anomalies().isEmpty()) {
            return first;
        }
        return IntStream.range(
                        0, Math.min(trial.options().nodeCount(), trial.options().concurrency()))
                .mapToObj(trial.script().orElseThrow()::withLastReader)
                .map(script -> whole(nodes, trial.with(script), seed))
                .filter(Replay::failsInMaelstrom)
                .findFirst()
                .orElse(first);
    }

    private boolean failsInMaelstrom() {
        return outcome().verdict() == Verdict.FAIL
                && !Ruling.failsOnlyHere(outcome().anomalies());
    }

    private static Replay whole(Nodes nodes, Trial trial, long seed) {
        return run(nodes, trial, seed, Trace.withoutLines(MAX_STATE_VALUES), Duration.ofDays(1), _ -> false);
    }

    /** Returns when the nodes are set up, on the history's clock. */
    public static long setUpNanos(Nodes nodes, Trial trial, long seed) {
        Trial idle = trial.with(new Script(List.of())).with(FaultSchedule.EMPTY);
        return run(nodes, idle, seed, Trace.withoutStates(), Duration.ZERO, _ -> true)
                .run()
                .setUpNanos();
    }

    /** Runs a little beyond a time, which counts from the end of set-up. */
    public static Replay beyond(long cursorNanos, Nodes nodes, Trial trial, long seed) {
        var trace = Trace.withoutLines(MAX_STATE_VALUES);
        var lookAhead = new LookAhead(cursorNanos);
        trace.subscribe(lookAhead::observe);
        return run(nodes, trial, seed, trace, LOOK_AHEAD.plusNanos(cursorNanos), lookAhead::isDone);
    }

    private static Replay run(
            Nodes nodes, Trial trial, long seed, Trace trace, Duration deadline, LongPredicate isDone) {
        LongPredicate stopsAt = isDone.or(_ -> trace.events().size() >= MAX_EVENTS);
        return new Replay(trial, Preview.run(nodes, trial, seed, trace, deadline, stopsAt), trace);
    }

    /** Returns the outcome without the anomalies that only say that the run was short. */
    public Outcome outcome() {
        return Ruling.on(run.outcome(), Proof.SHORT_RUN);
    }

    /** A run that was stopped early, or that had too many events, can fail but not pass. */
    public Verdict verdict() {
        Verdict soFar = outcome().verdict();
        return soFar == Verdict.PASS && run.wasStopped() ? Verdict.VACUOUS : soFar;
    }

    /** Converts a time that counts from the end of set-up to the trace's clock. */
    public long traceNanos(long timeNanos) {
        return run.originNanos() + run.setUpNanos() + timeNanos;
    }

    public boolean isFull() {
        return run.wasStopped() && trace.events().size() >= MAX_EVENTS;
    }

    private static final class LookAhead {
        private final long cursorNanos;
        private int messages;

        LookAhead(long cursorNanos) {
            this.cursorNanos = cursorNanos;
        }

        void observe(Event event) {
            if (event instanceof Event.Sent) {
                messages++;
            }
        }

        boolean isDone(long nowNanos) {
            if (nowNanos <= cursorNanos) {
                messages = 0;
            }
            return messages >= LOOK_AHEAD_MESSAGES;
        }
    }
}
