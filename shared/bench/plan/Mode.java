package bench.plan;

/** Which part of a stage's table a caller asks for. */
public enum Mode {
    /** The whole table, unless an {@link Omission} names particular runs. */
    DEFAULT,
    /** The whole table under any options, because those define the exercise. */
    EXERCISE,
    /** The request's trials, and no others. */
    OFFICIAL,
    /** Stress runs in place of the trials. */
    STRESS
}
