package bench.workload;

import static bench.workload.Numbering.SCATTERED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Arguments;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NumberingTest {
    @Test
    void scatteredNumbersStayDistinctAndFitIntoABitSet() {
        int count = 250_000;

        LongSummaryStatistics distinct =
                LongStream.range(0, count).map(SCATTERED::value).distinct().summaryStatistics();

        assertEquals(count, distinct.getCount());
        assertEquals(0, distinct.getMin());
        assertTrue(distinct.getMax() < 1_000_000, distinct::toString);
    }

    static List<String> workloadsWithValues() {
        return Workloads.names().stream()
                .filter(name -> !List.of("unique-ids", "election").contains(name))
                .toList();
    }

    /** The shrinker relies on that when it tries a failing seed with regular values. */
    @ParameterizedTest
    @MethodSource("workloadsWithValues")
    void aSeedHasTheSameOperationsWithOtherValues(String workload) {
        assertTrue(Workloads.named(workload).specificOptions().contains(Numbering.OPTION));
        for (String shape : List.of("", " --faults contention", " --faults contention --max-writes-per-key 100")) {
            String line = "-w " + workload + " --node-count 6 --concurrency 2n" + shape;

            String regular = actions(line);
            String scattered = actions(line + " --values scattered");

            assertNotEquals(regular, scattered);
            assertEquals(withoutValues(regular), withoutValues(scattered));
        }
    }

    private static String actions(String line) {
        Options options = Arguments.parse(line, List.of());
        Generator<?> generator = Workloads.named(options.workload()).generator(options, new SplittableRandom(1));
        return IntStream.range(0, 100)
                .mapToObj(turn -> generator.next(turn % options.concurrency(), turn))
                .toList()
                .toString();
    }

    private static String withoutValues(String actions) {
        return actions.replaceAll("-?\\d+|Please echo | \"quoted\" \\\\", "");
    }
}
