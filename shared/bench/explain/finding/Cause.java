package bench.explain.finding;

import java.util.Locale;

/** The general patterns of mistakes, each with its advice. */
public enum Cause {
    NOT_RESENT(
            Premise.FAULT,
            "A fault can outlast any deadline. Resend until the receiver acknowledges, or let the nodes compare their"
                    + " state periodically.");

    private final Premise premise;
    private final String advice;

    Cause(Premise premise, String advice) {
        this.premise = premise;
        this.advice = advice;
    }

    public Premise premise() {
        return premise;
    }

    public String advice() {
        return advice;
    }

    /** Returns the name in the result JSON, such as {@code not resent}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
