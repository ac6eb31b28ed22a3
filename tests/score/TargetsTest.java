package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Durability;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;
import testing.Runs;

/** What we ask of our answers, which is far more than the course does. */
final class TargetsTest {
    private static Trial trial(String answer, String options) {
        var official = Stage.find(answer.split("-")[0]).orElseThrow().runs().getFirst();
        return official.with(options == null ? List.of() : List.of(options.split(" ")))
                .strict();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # answer       | options                  | servers | median | max  | lag
        3d-hardened    |                          | 1.3     | 400    | 600  |
        3d-half-period |                          | 2.3     | 200    | 300  |
        3e-hardened    |                          | 0.5     | 1000   | 2000 |
        4-hardened     |                          | 1.3     |        |      |
        4-in-memory    |                          | 0.3     |        |      |
        5b             |                          | 12.2    |        |      | 0
        5c             |                          | 1.75    |        |      | 0
        5c-hardened    |                          | 0.06    |        |      | 300
        5c-hardened    | --node-count 9           | 0.27    |        |      | 300
        5c-journal     |                          | 1.2     |        |      | 300
        5c-majority    |                          | 1.05    |        |      | 300
        6b-hardened    |                          | 0.1     |        |      |
        6b-hardened    | --rate 10                | 0.3     |        |      |
        6b-hardened    | --rate 100               | 0.1     |        |      |
        6b-hardened    | --node-count 9           | 0.1     |        |      |
        6c-hardened    |                          | 0.1     |        |      |
        6c-hardened    | --rate 10                | 0.3     |        |      |
        6c-hardened    | --rate 100               | 0.1     |        |      |
        6c-hardened    | --node-count 9           | 0.1     |        |      |
        """)
    @FullRun
    void costsNoMoreThan(
            String answer, String options, double servers, Double medianMillis, Double maxMillis, Double lagMillis) {
        var trial = trial(answer, options);
        var outcome = Runs.simulate(Runs.solution(answer), trial, 1);
        var findings = outcome.opinion().findings();
        assertEquals(Verdict.PASS, outcome.verdict(), outcome.opinion()::toString);
        assertAtMost(
                servers,
                (double) outcome.stats().serverMessages() / outcome.stats().invocations());
        if (medianMillis != null)
            assertAtMost(medianMillis, findings.stableLatencyMillis().p50());
        if (maxMillis != null)
            assertAtMost(maxMillis, findings.stableLatencyMillis().max());
        if (lagMillis != null) assertAtMost(lagMillis, findings.worstLagMillis());
    }

    /** With two nodes no answer can come before its question, so there are three. */
    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void isStrongerThanAskedUnderPartitions(String answer) {
        var trial = trial(
                answer,
                "--node-count 3 --rate 50 --time-limit 8 --nemesis partition --nemesis-interval 2 --consistency-models"
                        + " monotonic-atomic-view,strong-session-causal");
        for (long seed = 10; seed <= 15; seed++) {
            var outcome = Runs.simulate(Runs.solution(answer), trial, seed);
            assertEquals(Verdict.PASS, outcome.verdict(), outcome.opinion()::toString);
        }
    }

    private static void assertAtMost(double limit, double measured) {
        assertTrue(measured <= limit, measured + " is more than " + limit);
    }

    @ParameterizedTest
    @CsvSource({
        "2,",
        "3a-stateless, ALL_CRASH",
        "3c-hardened, NONE",
        "4-hardened, ALL_CRASH",
        "4-in-memory, NONE",
        "4-late-flush, NONE",
        "5b, ALL_CRASH",
        "5b-list-cas, ALL_CRASH",
        "5c, ALL_CRASH",
        "5c-hardened, NONE",
        "5c-owner-list, ALL_CRASH",
        "5c-owners, NONE",
        "5c-majority, ONE_CRASH",
        "6c-hardened, NONE",
        "6c-lin-kv-root, ALL_CRASH"
    })
    void anAcknowledgedWriteOutlives(String answer, Durability crash) {
        assertEquals(
                crash, Durability.of(Runs.solution(answer), trial(answer, null)).orElse(null));
    }
}
