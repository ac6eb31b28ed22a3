package bench.checker.linearizable;

/** Limits a search. It counts work instead of time, so that a history gets the same verdict on every machine. */
final class Budget {
    /** The effort of one step of the model. The unit is one comparison of two configurations. */
    static final int STEP = 10;

    private static final int NEW_CONFIGURATION = 100;
    private static final int MAX_CONFIGURATIONS = 1_000_000;
    private static final int MORE_CONFIGURATIONS_PER_CALL = 4;

    /** The flags of this many slots take as much memory as the rest of a configuration. */
    private static final int SLOTS_PER_CONFIGURATION = 1_000;

    private final long maxStored;
    private long maxEffort;
    private long effort;
    private long stored;

    Budget(long maxEffort, CallTable<?> calls) {
        this.maxEffort = maxEffort;
        this.maxStored = MAX_CONFIGURATIONS / (1 + calls.slots() / SLOTS_PER_CONFIGURATION)
                + (long) MORE_CONFIGURATIONS_PER_CALL * calls.completions();
    }

    void raiseLimit(long maxEffort) {
        this.maxEffort = maxEffort;
    }

    void spend(int amount) {
        effort += amount;
    }

    void storeConfiguration() {
        effort += NEW_CONFIGURATION;
        stored++;
    }

    void freeConfigurations(int count) {
        stored -= count;
    }

    long effort() {
        return effort;
    }

    long stored() {
        return stored;
    }

    boolean isOutOfMemory() {
        return stored > maxStored;
    }

    boolean isExhausted() {
        return effort > maxEffort || isOutOfMemory();
    }
}
