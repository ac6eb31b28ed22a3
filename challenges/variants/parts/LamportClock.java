/**
 * A counter that orders events without a shared clock (Lamport, 1978).
 *
 * <p>A node ticks the clock for each event of its own, and advances it to every time that it sees in a message. An
 * event therefore has a higher time than every event that its node knew about. Two nodes can reach the same time
 * independently, so users of the clock must break ties. Jumping ahead is always safe; only going back is not.
 */
final class LamportClock {
    private long time;

    long time() {
        return time;
    }

    /** Returns a time that is higher than any this clock has seen. */
    long tick() {
        time++;
        return time;
    }

    /** Moves the clock forward to {@code otherTime}, unless it is past that already. */
    void advanceTo(long otherTime) {
        time = Math.max(time, otherTime);
    }
}
