package bench.check;

/** The parts of a check, in their order. No check has all of them. */
public enum Phase {
    /**
     * Small runs cannot pass a node. Unless one fails, the result keeps only a warning of {@link OverlappingRuns} or
     * {@link ContendedRuns}.
     */
    SMALL_RUNS,
    OFFICIAL_RUNS,
    /** The further seeds of an exercise's official runs. */
    MORE_SEEDS,
    /** The result keeps one of the {@link ExtraRuns} only if it found something new. */
    EXTRA_RUNS,
    STRESS_RUNS,
    SEARCH,
    EXPLANATION
}
