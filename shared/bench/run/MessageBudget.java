package bench.run;

import bench.checker.Anomaly;
import bench.checker.Symptom;
import bench.workload.Options;
import java.util.Locale;
import sim.engine.Engine;
import sim.engine.VirtualTime;

/**
 * The number of server messages after which a simulated run is stopped, because it can no longer meet its limit.
 *
 * <p>The budget is several times what the limit allows for all operations of the whole run. So a node may spend its
 * messages whenever it likes, for example all at the start, and a node near its limit gets an exact figure.
 */
public record MessageBudget(double serverMessages) {
    public static final MessageBudget UNLIMITED = new MessageBudget(Double.POSITIVE_INFINITY);

    /**
     * Returns a trial's budget. Only a limit of the stage's task gives one, because another workload may end with any
     * number of operations. Maelstrom's rules have no task, so their runs are always whole.
     */
    public static MessageBudget of(Trial trial) {
        Double limit = trial.limits().serverMessagesPerOp();
        boolean isInTask = trial.task()
                .filter(task -> task.forbids(Limits.TOO_MANY_MESSAGES))
                .isPresent();
        boolean followsRate = trial.script().isEmpty() && trial.stress().isEmpty();
        if (limit == null || !isInTask || !followsRate) {
            return UNLIMITED;
        }
        Options options = trial.options();
        int finalReads = options.concurrency();
        double operations = options.rate() * options.timeLimit().toMillis() / 1e3 + finalReads;
        return new MessageBudget(Limits.FAR * limit * operations);
    }

    /** Returns the budget with which a repeat of this run ends where the run did. */
    public static MessageBudget toRepeat(Trial trial, Outcome outcome) {
        return stopped(outcome) ? of(trial) : UNLIMITED;
    }

    /** Whether a budget ended this run, so that its counts are those of its beginning. */
    public static boolean stopped(Outcome outcome) {
        return outcome.anomalies().stream().anyMatch(anomaly -> anomaly.has(Symptom.OverBudget.class));
    }

    /** Uses no timer, which would draw a random number and so change the history of a run that stays within budget. */
    void enforceIn(Engine engine) {
        if (!equals(UNLIMITED) && engine.loop() instanceof VirtualTime time) {
            time.beforeEachStep(() -> isSpentIn(engine) ? time::close : null);
        }
    }

    boolean isSpentIn(Engine engine) {
        return engine.network().traffic().servers() > serverMessages;
    }

    /** Returns the anomaly of a run that was stopped with these counts. */
    static Anomaly anomaly(Outcome.Stats soFar, Limits limits) {
        String text = String.format(
                Locale.ROOT,
                "%.2f server messages per operation so far; must be below %.0f. The judge stopped the run after %,d"
                        + " messages and %,d operations",
                (double) soFar.serverMessages() / Math.max(1, soFar.invocations()),
                limits.serverMessagesPerOp(),
                soFar.serverMessages(),
                soFar.invocations());
        return new Symptom.OverBudget().fails(Limits.TOO_MANY_MESSAGES, text);
    }
}
