package bench.explain;

import bench.explain.experiment.Replays;
import bench.explain.limits.MissedLimit;
import bench.run.Failure;
import bench.run.MessageBudget;
import bench.run.Outcome;
import bench.run.Trial;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.time.Duration;
import java.util.function.Consumer;
import node.Loop;
import sim.event.Event;
import sim.event.Trace;

/**
 * The traced run that explains a missed limit. It is the failed run, unless that has too many messages to trace quickly.
 *
 * <p>Then it is a run with fewer operations, and not the beginning of the failed one. Only after every value has
 * reached every node can one tell which messages were needed.
 *
 * @param isWhole whether it repeats all of the failed run
 */
record TracedSample(Trial trial, Outcome outcome, Trace trace, boolean isWhole) {
    /** Tracing more messages than this takes more than a few seconds. */
    private static final long MAX_MESSAGES_OF_WHOLE_RUN = 100_000;

    private static final long MIN_MESSAGES = 10_000;
    private static final long AIMED_MESSAGES = 15_000;

    /** A node that sends on a timer goes on when the clients have stopped, however few their operations were. */
    private static final long MAX_MESSAGES = 40_000;

    static TracedSample of(Failure failure, Replays replays) throws SourceProblem {
        boolean isLarge = failure.outcome().stats().serverMessages() > MAX_MESSAGES_OF_WHOLE_RUN;
        if (MissedLimit.isAboutMessages(failure) && (isLarge || MessageBudget.stopped(failure.outcome()))) {
            return shorterThan(failure, replays);
        }
        Trace trace = Trace.withoutStates();
        return new TracedSample(
                failure.trial(), replays.runProbed(failure.trial(), failure.seed(), trace), trace, true);
    }

    /** A node may become costly only after some time, so a sample with too few messages is repeated twice as long. */
    private static TracedSample shorterThan(Failure failure, Replays replays) throws SourceProblem {
        Outcome.Stats stats = failure.outcome().stats();
        Options options = failure.trial().options();
        double operations = Math.max(1, (double) AIMED_MESSAGES * stats.invocations() / stats.serverMessages());
        long wholeMillis = options.timeLimit().toMillis();
        long millis = (long) Math.min(wholeMillis, Math.ceil(1e3 * operations / options.rate()));
        TracedSample sample = lasting(millis, failure, replays);
        while (sample.outcome.stats().serverMessages() < MIN_MESSAGES && millis < wholeMillis) {
            millis = Math.min(2 * millis, wholeMillis);
            sample = lasting(millis, failure, replays);
        }
        return sample;
    }

    private static TracedSample lasting(long millis, Failure failure, Replays replays) throws SourceProblem {
        Options options = failure.trial().options();
        Duration time = Duration.ofMillis(millis);
        Trial trial = failure.trial()
                .with(options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), time));
        Trace trace = Trace.withoutStates();
        Outcome outcome = replays.runProbed(trial, failure.seed(), trace, loop -> trace.subscribe(endWhenFull(loop)));
        return new TracedSample(trial, outcome.withOnly(failure.outcome().anomalies()), trace, false);
    }

    private static Consumer<Event> endWhenFull(Loop loop) {
        return event -> {
            if (event instanceof Event.Sent sent && sent.message() >= MAX_MESSAGES) {
                loop.close();
            }
        };
    }
}
