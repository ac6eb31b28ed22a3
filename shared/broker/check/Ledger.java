package broker.check;

import broker.check.Api.Position;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Compares the numbered records that were acknowledged with those that are read back. Thread-safe. */
final class Ledger {
    static final int RECORD_BYTES = 100;

    private static final long NOT_ACKNOWLEDGED = -1;

    /** What can be wrong with a record. */
    enum Defect {
        /** It was acknowledged, but not read. */
        LOST,

        /** It was read more than once. */
        DUPLICATED,

        /** It was read, but not at the position that was acknowledged. */
        MOVED,

        /** It was read, but no producer sent it. */
        CORRUPT
    }

    /** How many records have one defect, and the first of them. */
    record Finding(Defect defect, long count, String example) {}

    private final int[] partitions;
    private final long[] offsets;
    private final BitSet seen = new BitSet();
    private final Map<Defect, Finding> findings = new EnumMap<>(Defect.class);
    private long recordsRead;

    /** @param records the records have the numbers from 0 to one less than this */
    Ledger(int records) {
        partitions = new int[records];
        offsets = new long[records];
        Arrays.fill(offsets, NOT_ACKNOWLEDGED);
    }

    /** Returns the value of a record. Its number fills all of it, so that damage to any part shows. */
    static String value(int number) {
        return (number + " ").repeat(RECORD_BYTES / 2).substring(0, RECORD_BYTES);
    }

    synchronized void acknowledged(int number, Position position) {
        partitions[number] = position.partition();
        offsets[number] = position.offset();
    }

    /** Notes a record that was read back. Call it only after the last acknowledgement. */
    synchronized void read(Position position, String value) {
        recordsRead++;
        int number = numberIn(value);
        if (number < 0) {
            add(findings, Defect.CORRUPT, "no producer sent the record at " + describe(position));
            return;
        }
        if (seen.get(number)) {
            add(findings, Defect.DUPLICATED, "record " + number + " appears again at " + describe(position));
        } else if (offsets[number] != NOT_ACKNOWLEDGED && !position.equals(positionOf(number))) {
            add(findings, Defect.MOVED, acknowledgement(number) + ", but is at " + describe(position));
        }
        seen.set(number);
    }

    /** Returns -1 if {@code value} is not the value of any record. */
    private int numberIn(String value) {
        try {
            int number = Integer.parseInt(value.split(" ", 2)[0]);
            return number >= 0 && number < offsets.length && value.equals(value(number)) ? number : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    synchronized long recordsRead() {
        return recordsRead;
    }

    /** Returns what is wrong, assuming that everything has been read back. */
    synchronized List<Finding> findings() {
        var all = new EnumMap<>(findings);
        for (int number = seen.nextClearBit(0); number < offsets.length; number = seen.nextClearBit(number + 1)) {
            if (offsets[number] != NOT_ACKNOWLEDGED) {
                add(all, Defect.LOST, acknowledgement(number) + ", but was not read");
            }
        }
        return List.copyOf(all.values());
    }

    private static void add(Map<Defect, Finding> findings, Defect defect, String example) {
        findings.merge(
                defect,
                new Finding(defect, 1, example),
                (first, _) -> new Finding(defect, first.count() + 1, first.example()));
    }

    private Position positionOf(int number) {
        return new Position(partitions[number], offsets[number]);
    }

    private String acknowledgement(int number) {
        return "record " + number + " was acknowledged at " + describe(positionOf(number));
    }

    private static String describe(Position position) {
        return "partition " + position.partition() + ", offset " + position.offset();
    }
}
