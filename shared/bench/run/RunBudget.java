package bench.run;

/**
 * What a stage spends on drawn runs far from its official shape.
 *
 * @param operations the work of all those runs. It is not a time, so every machine makes the same runs.
 * @param maxLatencyMillis low where a node may need a round trip to a store for each value that it returns
 * @param ofOverlap what a run with several clients per node proves. If that is less, the other runs have one.
 */
public record RunBudget(int operations, int maxLatencyMillis, Proof ofOverlap) {
    static final RunBudget ONE_NODE = new RunBudget(3_000, 0, Proof.OVERLAP);
    static final RunBudget IDS = new RunBudget(30_000, 0, Proof.SAFETY);
    static final RunBudget BROADCAST = new RunBudget(6_000, 100, Proof.OVERLAP);
    static final RunBudget LARGE_BROADCAST = new RunBudget(3_000, 100, Proof.OVERLAP);
    static final RunBudget COUNTER = new RunBudget(15_000, 5, Proof.OVERLAP);
    static final RunBudget LOG = new RunBudget(40_000, 5, Proof.SAFETY);
    static final RunBudget TRANSACTIONS = new RunBudget(40_000, 100, Proof.SAFETY);
}
