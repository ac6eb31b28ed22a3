package workshop.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SERVER_MESSAGES | 10 12 14  | 7 9 11      | BETTER | -25 %
        SERVER_MESSAGES | 10 12 14  | 11 6 7      | SAME   | about the same
        SERVER_MESSAGES | 0.1 0.1   | 0.102 0.102 | SAME   | about the same
        MAX_LATENCY     | 1000 1000 | 1002 1002   | SAME   | about the same
        WORST_LAG       | 0 0       | 0 40000     | WORSE  | up from 0
        WORST_LAG       | 100 100   | 4000 4000   | WORSE  | 40 times
        SUCCEEDED       | 100 100   | 90 90       | WORSE  | -10 %
        SUCCEEDED       | 50 50     | 100 100     | BETTER | +100 %
        """)
    void comparesSeedBySeed(Figure figure, String before, String after, Change.Direction direction, String text) {
        Change change = Change.of(figure, reading(before), reading(after));

        assertEquals(direction, change.direction());
        assertEquals(text, change.text());
    }

    private static Reading reading(String values) {
        List<Double> seeds = Stream.of(values.split(" ")).map(Double::valueOf).toList();
        double mean = seeds.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
        return new Reading(mean, seeds);
    }
}
