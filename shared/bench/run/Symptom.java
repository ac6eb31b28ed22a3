package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.steps.StepRule;
import bench.steps.Violation;
import java.util.Optional;

/** Says which failure an anomaly of a run is, as data, where its type alone does not. */
public sealed interface Symptom {
    /** A node looped, blocked, flooded the network or filled the memory, so every re-run takes seconds. */
    record Runaway() implements Symptom {}

    /** A node was not ready in time, or missed a limit on a figure. All figures depend on the machine's speed. */
    record Late() implements Symptom {}

    /** The nodes spent the run's {@link MessageBudget}, so the run was stopped. */
    record OverBudget() implements Symptom {}

    /** A node's files outgrew the quota. */
    record FullDisk() implements Symptom {}

    /** A node broke a step rule, failed an assertion, or contradicted what a node had declared. */
    record BrokenInvariant() implements Symptom {}

    /**
     * No operation of one kind succeeded.
     *
     * @param operation the kind, such as {@code read}
     * @param firstError the code of the error with which the first of them failed
     */
    record NeverOk(String operation, Optional<Integer> firstError) implements Symptom {}

    /** A majority did not serve while the other nodes were out, and failed its operations with this error. */
    record NoFailover(int errorCode) implements Symptom {}

    static Optional<Symptom> of(Anomaly anomaly) {
        return anomaly.evidence().value() instanceof Symptom symptom ? Optional.of(symptom) : Optional.empty();
    }

    static boolean isBrokenInvariant(Anomaly anomaly) {
        return anomaly.evidence().value() instanceof BrokenInvariant;
    }

    static Anomaly brokenRule(Violation violation) {
        Evidence evidence = Evidence.NONE.ofValue(new BrokenInvariant()).ofKey(violation);
        return new Anomaly(
                StepRule.ANOMALY, 1, violation.fact() + " " + violation.citation(), Anomaly.Severity.WARNS, evidence);
    }

    static Optional<Violation> violationIn(Anomaly anomaly) {
        return anomaly.evidence().key() instanceof Violation violation ? Optional.of(violation) : Optional.empty();
    }

    /** Whether a node ran away by sending messages. Unlike a busy loop, the beginning of that is quick to replay. */
    static boolean isFlood(Anomaly anomaly) {
        return anomaly.evidence().value() instanceof Runaway && anomaly.text().contains(" floods the network");
    }

    static boolean isFullDisk(Anomaly anomaly) {
        return anomaly.evidence().value() instanceof FullDisk;
    }

    /** Returns an anomaly that fails a run and carries this symptom as its evidence. */
    default Anomaly fails(String type, String text) {
        return new Anomaly(type, 1, text, Anomaly.Severity.FAILS, Evidence.NONE.ofValue(this));
    }
}
