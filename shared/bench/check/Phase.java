package bench.check;

/** The parts of a check, in their order. No check has all of them. */
public enum Phase {
    /** Small runs can only fail a node. If they pass, they are not part of the result. */
    SMALL_RUNS,
    OFFICIAL_RUNS,
    /** The further seeds of an exercise's official runs. */
    MORE_SEEDS,
    STRESS_RUNS,
    SEARCH,
    EXPLANATION
}
