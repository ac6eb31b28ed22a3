package bench.explain.finding;

/** What a cause claims to be necessary for the failure. A re-run without it tests the claim. */
public enum Premise {
    /** The cause claims nothing that a re-run could remove. */
    NONE,
    /** The failure needs the run's faults. */
    FAULT,
    /** The failure needs seq-kv or lww-kv to return an old value. */
    STALE_STORE,
    /** The failure needs client operations to overlap. */
    RACE
}
