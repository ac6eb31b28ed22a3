package bench.explain.flow;

import bench.explain.graph.TracedMessage;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One add to a counter. A number contains the add if it is a sum of the run's adds that includes this one. That is
 * unambiguous only if the amounts are as far apart as 10, 100 and 1000, as they are in a shrunk run.
 */
final class Addend implements Value {
    private static final int BASE = 10;

    private final long amount;
    private final List<Long> amounts;
    private final Set<String> countingSlots = new HashSet<>();
    private final Memory memory;

    /** Creates the add of {@code amount}, which is one of the {@linkplain #areDistinct distinct} {@code amounts}. */
    Addend(Memory memory, long amount, List<Long> amounts) {
        this.memory = memory;
        this.amount = amount;
        this.amounts = amounts.stream().sorted(Comparator.comparing(Math::abs)).toList();
        for (TracedMessage message : memory.graph().messages()) {
            for (Occurrence one : Occurrence.find(Value.payload(message), number -> number == 1)) {
                countingSlots.add(message.type() + one.slot());
            }
        }
    }

    /** Returns whether the amounts are different powers of ten, apart from their signs. */
    static boolean areDistinct(List<Long> amounts) {
        List<String> digits =
                amounts.stream().map(amount -> Long.toString(Math.abs(amount))).toList();
        return digits.stream().allMatch(text -> text.matches("10+"))
                && Set.copyOf(digits).size() == digits.size();
    }

    /** Returns how many times a sum includes this add, or nothing if no combination of the adds gives that sum. */
    OptionalInt timesIn(long sum) {
        long rest = sum;
        int times = 0;
        for (long each : amounts) {
            int digit = Math.floorMod(rest / each, BASE);
            rest -= digit * each;
            if (each == amount) {
                times = digit;
            }
        }
        return rest == 0 ? OptionalInt.of(times) : OptionalInt.empty();
    }

    @Override
    public int countIn(TracedMessage message) {
        return count(occurrences(Value.payload(message))
                .filter(occurrence -> !countingSlots.contains(message.type() + occurrence.slot())));
    }

    /** A version number reaches 10 too, but unlike a sum it was 1 at some time. */
    @Override
    public int countIn(Cell cell, JsonNode content) {
        return count(occurrences(content).filter(occurrence -> !wasOne(cell, occurrence.slot())));
    }

    private boolean wasOne(Cell cell, String slot) {
        return memory.writesTo(cell).stream()
                .flatMap(write -> Occurrence.find(write.after(), number -> number == 1).stream())
                .anyMatch(one ->
                        one.form() == Occurrence.Form.NUMBER && one.slot().equals(slot));
    }

    private Stream<Occurrence> occurrences(JsonNode json) {
        return Occurrence.find(json, number -> times(number) > 0).stream()
                .filter(occurrence -> occurrence.form() != Occurrence.Form.IN_NAME);
    }

    private int count(Stream<Occurrence> occurrences) {
        return occurrences.mapToInt(occurrence -> times(occurrence.number())).sum();
    }

    /** A node may keep its decrements as a positive total. */
    private int times(long number) {
        return timesIn(number).orElse(amount < 0 ? timesIn(-number).orElse(0) : 0);
    }

    @Override
    public String toString() {
        return "the add of " + amount;
    }
}
