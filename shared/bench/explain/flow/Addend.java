package bench.explain.flow;

import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.TracedMessage;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One add to a counter. A number contains the add if it is a sum of the run's adds that includes this one. That is
 * unambiguous only if the amounts are {@linkplain #areDistinct distinct}, as they are in a shrunk run.
 *
 * @param amounts of all adds, ordered by magnitude
 */
record Addend(Memory memory, TracedMessage request, long amount, List<Long> amounts) implements Value {
    private static final int BASE = 10;

    /** Returns whether the amounts are different powers of ten, apart from their signs. */
    static boolean areDistinct(List<Long> amounts) {
        Stream<String> magnitudes = amounts.stream().map(amount -> Long.toString(Math.abs(amount)));
        return magnitudes.filter(digits -> digits.matches("10+")).distinct().count() == amounts.size();
    }

    /** Returns how many times a sum includes this add, or -1 if no combination of the adds gives that sum. */
    int timesIn(long sum) {
        long rest = sum;
        int times = 0;
        for (long each : amounts) {
            int digit = Math.floorMod(rest / each, BASE);
            rest -= digit * each;
            times = each == amount ? digit : times;
        }
        return rest == 0 ? times : -1;
    }

    @Override
    public int countIn(TracedMessage message) {
        Stream<TracedMessage> earlier = memory.graph().messages().stream()
                .filter(other -> other.type().equals(message.type()) && other.sent() < message.sent());
        return count(Value.payload(message), earlier.map(Value::payload));
    }

    @Override
    public int countIn(Cell cell, JsonNode content) {
        return count(content, memory.writesTo(cell).stream().map(Write::after));
    }

    /** A version number reaches 10 too, but unlike a sum it was 1 at some time. */
    private int count(JsonNode json, Stream<JsonNode> history) {
        List<Occurrence> sums = Occurrence.find(json, number -> times(number) > 0);
        if (sums.isEmpty()) {
            return 0;
        }
        Set<String> versions = history.flatMap(old -> Occurrence.find(old, number -> number == 1).stream())
                .map(Occurrence::slot)
                .collect(Collectors.toSet());
        return sums.stream()
                .filter(sum -> !sum.isInName() && !versions.contains(sum.slot()))
                .mapToInt(sum -> times(sum.number()))
                .sum();
    }

    /** A node may keep its decrements as a positive total. */
    private int times(long number) {
        return timesIn(number) < 0 && amount < 0 ? timesIn(-number) : timesIn(number);
    }

    @Override
    public long number() {
        return amount;
    }

    @Override
    public String toString() {
        return "the add of " + amount;
    }
}
