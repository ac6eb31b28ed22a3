package cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that answers its first add and no other has all sums right. */
final class SilenceTest {
    private static final String CHECK =
            "check tests/gallery/nodes/counter-expects-zero.java -w g-counter --node-count 3 --time-limit 20 --seed 1 ";

    private static void passesWith(String options, String words) {
        var check = Check.run((CHECK + options).split(" "));
        check.passes();
        assertTrue(check.out().contains(words), check.out());
    }

    /** No partition cuts a store off. */
    @ParameterizedTest
    @ValueSource(strings = {"--nemesis partition", "--latency 5", "--faults duplication"})
    void isWarnedOfWhereNothingWasInTheWay(String options) {
        passesWith(options, "warning: mostly unanswered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--faults pause", "--latency 100"})
    void isOnlyRemarkedWhereSomethingWas(String options) {
        passesWith(options, "add operations timed out, possibly because of faults or latency");
    }

    /** The node is still silent long after the pauses, and latency cannot explain that it never replies again. */
    @ParameterizedTest
    @ValueSource(strings = {"--faults pause", "--latency 100"})
    void failsUnderStrictBecauseItNeverRecovers(String options) {
        Check.run((CHECK + "--strict --no-story " + options).split(" ")).failsWith("unresponsive");
    }

    @Test
    void passesUnderStrictIfRoundTripsAreTooSlowToTell() {
        passesWith("--strict --latency 500", "add operations timed out, possibly because of faults or latency");
    }
}
