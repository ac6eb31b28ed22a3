package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTest {
    private static final int COMPARISONS = 200;

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SERVERS | 8 12 16        | 6 9 12         | BETTER  | -25 % (-25 to -25)
        SERVERS | 8 12 16        | 6 9 12 99      | BETTER  | -25 % (-25 to -25)
        SERVERS | 10 12 14       | 9 8 7          | UNKNOWN | cannot tell
        SERVERS | 10 10          | 1 1            | UNKNOWN | cannot tell
        SERVERS | 100 100 100    | 49 50 51       | BETTER  | -50 % (-62 to -34)
        SERVERS | 800 800 800    | 49 50 51       | BETTER  | -94 % (-95 to -92)
        SERVERS | 2 5 4          | .023 .001 .005 | BETTER  | about -99.7 %
        BYTES   | 95 100 105     | 190 200 210    | WORSE   | +100 % (+100 to +100)
        MAX     | 1000 1000 1000 | 1002 1002 1002 | SAME    | about the same
        LAG     | 0 0 0          | 0 0 0          | SAME    | about the same
        LAG     | 0 0 40000      | 0 0 0          | UNKNOWN | cannot tell
        LAG     | 0 0 40000      | 0 0 4000       | UNKNOWN | cannot tell
        LAG     | 1 1 40000      | 1 1 4000       | UNKNOWN | cannot tell
        LAG     | 0 0 0          | 40 40 40       | WORSE   | up from 0
        LAG     | 39 40 41       | 0 0 0          | BETTER  | down to 0
        LAG     | 100 100 100    | 4000 4000 4000 | WORSE   | +3900 % (+3900 to +3900)
        LAG     | 2 2 2          | 4000 4000 4000 | WORSE   | up from 2
        OK      | 100 100 100    | 99 99 99       | WORSE   | -1.0 % (-1.0 to -1.0)
        OK      | 50 50 50       | 100 100 100    | BETTER  | +100 % (+100 to +100)
        """)
    void comparesSeedBySeed(Figure figure, String before, String after, Change.Direction direction, String text) {
        Change change = Change.of(figure, samples(figure, before), samples(figure, after))
                .orElseThrow();

        assertEquals(direction, change.direction());
        assertEquals(text, change.text());
    }

    private static Samples samples(Figure figure, String values) {
        return new Samples(Map.of(
                figure.key(), Stream.of(values.split(" ")).map(Double::valueOf).toList()));
    }

    @Test
    void equivalentNodesRarelyGetAClaim() {
        long claims = comparisons(1)
                .filter(changes -> changes.stream().anyMatch(Change::isClaim))
                .count();

        assertTrue(claims <= 0.05 * COMPARISONS, claims + " claims");
    }

    @Test
    void aTenthFewerMessagesIsUsuallyFound() {
        long found = comparisons(0.9)
                .filter(changes -> changes.getFirst().direction() == Change.Direction.BETTER)
                .count();

        assertTrue(found >= 0.9 * COMPARISONS, found + " found");
    }

    @Test
    void aSteadyTenfoldGainIsFoundAtTheFirstLook() {
        for (int i = 0; i < COMPARISONS; i++) {
            Samples before = messages(logNormal(5, 0.04)).first(Evidence.LOOKS.getFirst());

            assertTrue(Change.improves(Figure.SERVERS, before, messages(logNormal(0.5, 0.04))));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.1, 0", "1, 0", "2, 0", "1, 0.5"})
    void erraticCostsGetFewClaimsAndNoNegativeInterval(double spread, double shareOfZeros) {
        int claims = 0;
        for (int i = 0; i < COMPARISONS; i++) {
            Samples before = erratic(5, spread, shareOfZeros);
            if (settled(before, erratic(5, spread, shareOfZeros)).getFirst().isClaim()) {
                claims++;
            }
            Change drop = settled(before, erratic(0.01, spread, shareOfZeros)).getFirst();
            assertTrue(drop.interval().low() >= 0 && drop.interval().contains(drop.after()), drop::toString);
        }
        assertTrue(claims <= 0.05 * COMPARISONS, claims + " claims");
    }

    @Test
    void aFrontHasExactlyTheUnbeatenPoints() {
        for (int i = 0; i < COMPARISONS; i++) {
            List<List<Double>> points = Stream.generate(
                            () -> random.ints(2, 0, 6).asDoubleStream().boxed().toList())
                    .limit(8)
                    .toList();
            List<List<Double>> front = Front.of(points, point -> point);
            for (List<Double> point : points) {
                boolean isBeaten = points.stream()
                        .anyMatch(other ->
                                !other.equals(point) && other.get(0) <= point.get(0) && other.get(1) <= point.get(1));
                assertEquals(!isBeaten, front.contains(point), points::toString);
            }
        }
    }

    @Test
    void aNoisyMeanLosesItsLastDigits() {
        assertEquals("5.5", samples(Figure.SERVERS, "1 2 3 4 5 6 7 8 9 10.2").withoutNoise(Figure.SERVERS, "5.52"));
        assertEquals("5.02", samples(Figure.SERVERS, "5 5 5 5 5 5 5 5 5 5.2").withoutNoise(Figure.SERVERS, "5.02"));
    }

    private Samples erratic(double median, double spread, double shareOfZeros) {
        return messages(logNormal(median, spread).stream()
                .map(value -> random.nextDouble() < shareOfZeros ? 0 : value)
                .toList());
    }

    private static Samples messages(List<Double> values) {
        return new Samples(Map.of(Figure.SERVERS.key(), values));
    }

    private Stream<List<Change>> comparisons(double messageFactor) {
        return Stream.generate(() -> settled(noisyNode(1), noisyNode(messageFactor)))
                .limit(COMPARISONS);
    }

    private static List<Change> settled(Samples before, Samples after) {
        return Evidence.LOOKS.stream()
                .map(seeds -> Change.between(before.first(seeds), after))
                .filter(Contest::isSettled)
                .findFirst()
                .orElseGet(() -> Change.between(before, after));
    }

    /** Its messages vary by 8 % between seeds, and its other figures by 30 %, with a long tail. */
    private Samples noisyNode(double messageFactor) {
        var byKey = new TreeMap<String, List<Double>>();
        byKey.put(Figure.SERVERS.key(), logNormal(5 * messageFactor, 0.08));
        for (Figure figure : List.of(Figure.BYTES, Figure.P50, Figure.MAX, Figure.WAIT)) {
            byKey.put(figure.key(), logNormal(200, 0.3));
        }
        return new Samples(byKey);
    }

    private List<Double> logNormal(double median, double spread) {
        return Stream.generate(() -> median * Math.exp(spread * random.nextGaussian()))
                .limit(Evidence.LOOKS.getLast())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 20, true", "2, 3, 20, false", "7, 20, 20, false", "14, 40, 40, true", "0, 0, 0, false"})
    void rareFailuresShowNoDifference(int failed, int seeds, int survivedByRival, boolean isShown) {
        assertEquals(
                isShown,
                Evidence.failsMoreOften(new Tally(failed, seeds, 0, null), new Tally(0, survivedByRival, 0, null)));
    }
}
