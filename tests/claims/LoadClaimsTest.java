package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scenarios.RetryStorm;
import testing.FullRun;

/** What the page on load says about retries. */
class LoadClaimsTest {
    @Tag("long")
    @FullRun
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void onlyABudgetEndsTheRetryStorm(long seed) {
        List<RetryStorm.Run> runs = RetryStorm.runs(seed);

        runs.forEach(run -> assertEquals(600, run.seconds().getFirst().successes(), 75, run::toString));
        for (RetryStorm.Run stuck : runs.subList(0, 2)) {
            assertEquals(0, stuck.seconds().getLast().successes(), stuck::toString);
            assertTrue(stuck.seconds().getLast().storeRequests() > 1_500, stuck::toString);
        }
        assertEquals(600, runs.getLast().seconds().get(5).successes(), 75, runs.getLast()::toString);
    }
}
