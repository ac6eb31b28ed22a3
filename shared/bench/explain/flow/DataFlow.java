package bench.explain.flow;

import bench.checker.linearizable.KvAction;
import bench.checker.txn.Txn;
import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Explains failures in which a value is wrong or missing, by following the data.
 *
 * <p>{@link Witnesses} translates the checker's evidence into a {@link Witness}, such as "702 should be in this reply".
 * From there on nothing depends on the workload: a {@link ForwardSlice} has everywhere that the value went, a
 * {@link BackwardSlice} has everything that the reply was made from, and the finding says where they fail to meet.
 */
public final class DataFlow {
    /** Anomalies whose evidence is an operation, although nothing is wrong with a value in it. */
    private static final Set<String> NOT_ABOUT_VALUES =
            Set.of("unanswered", "mostly unanswered", "unresponsive", "malformed answer", "never-read");

    private final Memory memory;

    private DataFlow(Memory memory) {
        this.memory = memory;
    }

    /** Returns what the event graph shows about the anomaly, or nothing if the anomaly is not about a value. */
    public static Optional<Finding> analyse(FailedRun run) {
        // In a trace that was cut short, a message that is not there may still have been sent.
        if (NOT_ABOUT_VALUES.contains(run.anomaly().type())
                || !run.graph().trace().isComplete()) {
            return Optional.empty();
        }
        Memory memory = new Memory(run.graph());
        DataFlow flow = new DataFlow(memory);
        for (Witness witness : new Witnesses(run, memory).find()) {
            Optional<Facts> facts = flow.explain(witness);
            if (facts.isPresent()) {
                return facts.map(found -> withoutMergeAdvice(run, found).toFinding());
            }
        }
        return Optional.empty();
    }

    /** In a register, replacing a value is what a write is for, so the advice to merge would be wrong. */
    private static Facts withoutMergeAdvice(FailedRun run, Facts facts) {
        Object action = run.evidence().getFirst().operation().action();
        boolean hasRegisters = action instanceof KvAction || action instanceof Txn;
        return hasRegisters && facts.cause().equals(Optional.of(Cause.OVERWRITTEN)) ? facts.withoutCause() : facts;
    }

    private Optional<Facts> explain(Witness witness) {
        return switch (witness) {
            case Witness.Missing missing -> Optional.of(missing(missing));
            case Witness.Repeated(var written, var reply) -> new ExtraValue(memory, written, reply).repeated();
            case Witness.Leaked(var written, var reply) -> new ExtraValue(memory, written, reply).leaked();
            case Witness.Intermediate(var seen, var last) -> Optional.of(intermediate(seen, last));
            case Witness.Diverged(var first, var second) -> Optional.of(diverged(first, second));
            case Witness.Collision collision -> Optional.of(new Conflicts(memory).collision(collision));
            case Witness.Unordered unordered -> new Conflicts(memory).unordered(unordered);
            case Witness.WrongSum(var reply) -> new CounterAudit(memory, reply).explain();
            case Witness.Miscomputed(var observation, var replies) -> Optional.of(miscomputed(observation, replies));
        };
    }

    private Facts missing(Witness.Missing witness) {
        return new MissingValue(memory, witness).explain();
    }

    /** Says how the intermediate value reached the reader, and why the final one did not. */
    private Facts intermediate(Witness.Written seen, Witness.Missing last) {
        Facts missing = missing(last);
        if (missing.cause().equals(Optional.of(Cause.OVERWRITTEN))) {
            return missing;
        }
        return new ExtraValue(memory, seen, last.reply())
                .leaked()
                .map(leak -> leak.and(missing))
                .orElse(missing)
                .withoutCause();
    }

    /** If one of the two values was lost on its way, that is enough. Otherwise both nodes had both and disagreed. */
    private Facts diverged(Witness.Missing first, Witness.Missing second) {
        Facts one = missing(first);
        Facts other = missing(second);
        if (neverArrived(one)) {
            return one;
        }
        if (neverArrived(other)) {
            return other;
        }
        boolean bothOverwritten =
                one.cause().equals(other.cause()) && one.cause().equals(Optional.of(Cause.OVERWRITTEN));
        one.and(other);
        return bothOverwritten ? one.because(Cause.UNCOORDINATED) : one.withoutCause();
    }

    private static boolean neverArrived(Facts facts) {
        Set<Cause> causes = Set.of(Cause.NOT_SENT, Cause.NOT_RESENT, Cause.LOST_IN_RESTART, Cause.STALE_COPY);
        return facts.cause().filter(causes::contains).isPresent();
    }

    private Facts miscomputed(String observation, List<TracedMessage> replies) {
        BackwardSlice slice = new BackwardSlice(memory, replies.getFirst());
        Optional<Facts> race = Races.duringAwait(memory, slice);
        if (race.isEmpty()) {
            return Computation.of(memory, observation, replies);
        }
        Computation.citeInputs(slice, race.get());
        return observation.isEmpty()
                ? race.get()
                : new Facts(memory.graph()).say("%s", observation).and(race.get());
    }
}
