package bench.checker;

import java.util.Optional;

/**
 * Something that a history shows and that should not be.
 *
 * @param type the field's term: {@code lost}, {@code G1a}, {@code nonlinearizable}
 * @param count how many times it was seen
 * @param text the first of them, told in one sentence
 * @param severity what it does to the verdict
 * @param evidence the first of them, as data
 * @param missedByMaelstrom whether it proves that the requested model is violated, although Maelstrom accepts it
 * @param symptom what the judge knows about it beyond the history. A checker leaves it empty.
 */
public record Anomaly(
        String type,
        long count,
        String text,
        Severity severity,
        Evidence evidence,
        boolean missedByMaelstrom,
        Optional<Symptom> symptom) {
    public Anomaly(String type, long count, String text, Severity severity, Evidence evidence) {
        this(type, count, text, severity, evidence, false);
    }

    public Anomaly(
            String type, long count, String text, Severity severity, Evidence evidence, boolean missedByMaelstrom) {
        this(type, count, text, severity, evidence, missedByMaelstrom, Optional.empty());
    }

    public enum Severity {
        /** The run is not what was asked for. */
        FAILS,
        /** A note: probably a bug, but no proof that the requested model is violated. A stage's task may forbid it. */
        WARNS
    }

    /** One that no operation of the history shows. */
    public static Anomaly fails(String type, long count, String text) {
        return new Anomaly(type, count, text, Severity.FAILS, Evidence.NONE);
    }

    /** One that no operation of the history shows. */
    public static Anomaly warns(String type, long count, String text) {
        return new Anomaly(type, count, text, Severity.WARNS, Evidence.NONE);
    }

    /** This one, seen once more. */
    public Anomaly again() {
        return new Anomaly(type, count + 1, text, severity, evidence, missedByMaelstrom, symptom);
    }

    /** This one, which now fails the run. */
    public Anomaly strict() {
        return with(Severity.FAILS, missedByMaelstrom);
    }

    /** Returns this anomaly with the severity that Maelstrom gives it. */
    public Anomaly official() {
        return missedByMaelstrom ? with(Severity.WARNS, true) : this;
    }

    public Anomaly with(Severity severity, boolean missedByMaelstrom) {
        return new Anomaly(type, count, text, severity, evidence, missedByMaelstrom, symptom);
    }

    public Anomaly with(Symptom symptom) {
        return new Anomaly(type, count, text, severity, evidence, missedByMaelstrom, Optional.of(symptom));
    }

    public Anomaly withText(String text) {
        return new Anomaly(type, count, text, severity, evidence, missedByMaelstrom, symptom);
    }

    /** Returns the symptom, if it is of this kind. */
    public <S extends Symptom> Optional<S> symptom(Class<S> kind) {
        return symptom.filter(kind::isInstance).map(kind::cast);
    }

    public boolean has(Class<? extends Symptom> kind) {
        return symptom(kind).isPresent();
    }

    /** Whether a node broke a step rule, failed an assertion, or contradicted what a node had declared. */
    public boolean breaksInvariant() {
        return symptom.filter(Symptom::breaksInvariant).isPresent();
    }
}
