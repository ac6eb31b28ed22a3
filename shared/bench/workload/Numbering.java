package bench.workload;

import java.util.SplittableRandom;

/**
 * How clients choose their keys and values. Maelstrom's have habits that no task promises, and a wrong node can pass by
 * relying on one:
 *
 * <ul>
 *   <li>Broadcast values and set elements are 0, 1, 2 and so on. So they are small, they have no gaps, they ascend, and
 *       each equals its position.
 *   <li>The keys of logs, transactions and registers count up in the same way.
 *   <li>Each log and each key of a transaction gets 1, 2, 3 and so on. So all keys get the same values in the same
 *       order, a message follows from its offset, the latest write is the highest, and no value is 0.
 *   <li>A register holds 0 to 4, and a counter changes by at most 5.
 *   <li>An echo is short, always begins with the same words, and needs no escaping.
 * </ul>
 *
 * <p>A numbering draws nothing from a run's randomness. A seed therefore has the same operations under both, and the
 * shrinker can tell whether a failure needs the scattered one.
 */
public enum Numbering {
    /** As Maelstrom's clients do. */
    REGULAR,

    /**
     * Breaks each of those habits. Different numbers stay different, and a key is still a decimal number. Numbers are
     * not negative, and below 100,000 until a run needs more of them, so that a node may keep them in a bit set.
     */
    SCATTERED;

    /** The option that selects one. A workload that obeys it names it among its {@link Workload#specificOptions}. */
    public static final String OPTION = "--values";

    /** This prime is 2 modulo 3, so cubing permutes its residues. */
    private static final long PRIME = 99_989;

    /** One of a sequence's first numbers becomes 0, which a node may mistake for no value. */
    private static final int ZERO_WITHIN = 16;

    /** The sum of a run's adds still fits into an {@code int}. */
    private static final int DELTA_BOUND = 1_000;

    private static final int MAX_TEXT_PARTS = 8;

    /** These identify the sequences that belong to no key. */
    private static final long KEYS = -1;

    private static final long UNKEYED_VALUES = -2;

    /** Returns the key that Maelstrom's clients would call {@code number}. */
    long key(long number) {
        return value(KEYS, number);
    }

    /** Returns what stands for {@code number} in a workload without keys. */
    long value(long number) {
        return value(UNKEYED_VALUES, number);
    }

    /** Returns what stands for {@code number} among the values of one key. */
    long value(long key, long number) {
        if (this == REGULAR) {
            return number;
        }
        var ofKey = new SplittableRandom(key);
        long factor = ofKey.nextLong(1, PRIME);
        long residue = Math.floorMod((number - ofKey.nextInt(ZERO_WITHIN)) * factor, PRIME);
        return number / PRIME * PRIME + residue * residue * residue % PRIME;
    }

    /** Returns the amount of a counter's add, given its position among the adds. */
    long delta(long position, int regular) {
        return this == REGULAR ? regular : Integer.signum(regular) * (value(position) % DELTA_BOUND);
    }

    /** Returns the text with this number that a client wants echoed. */
    String text(int number) {
        if (this == REGULAR) {
            return "Please echo " + number;
        }
        return value(number) + " \"quoted\" \\".repeat(number % MAX_TEXT_PARTS);
    }

    /** Returns what an explanation adds to its last sentence. */
    String note() {
        return this == REGULAR
                ? ""
                : " The task does not promise the small, regular keys and values of Maelstrom's clients, and this run"
                        + " has others.";
    }
}
