package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;

/** What the README says that the solutions survive. */
final class ReadmeClaimsTest extends LogExperiments {
    private static final String PAGE = "README.adoc";

    @Claim(page = PAGE, says = "The solutions to 2, 4, 5b and 5c do.")
    void idsTheCounterAndTheLogSurviveCrashes() {
        check("2", UNDER + "crash").passes();
        check("4", UNDER + "crash").passes();
        check("5b", UNDER + "crash").passes();
        check("5c", UNDER + "crash").passes();
    }

    @Claim(page = PAGE, says = "Getting every value to 25 nodes, although messages are lost")
    void broadcastSurvivesLoss() {
        String options = "--node-count 25 --rate 20 --time-limit 5 --nemesis-interval 1 --seed 1 --faults loss";
        check("3d", options).passes();
        check("3e", options).passes();
    }

    @Claim(page = PAGE, says = "A store that keeps serving when the network splits")
    void transactionsSurvivePartitions() {
        check("6b", UNDER + "partition --availability total").passes();
        check("6c", UNDER + "partition --availability total").passes();
    }

    @Claim(page = PAGE, says = "a log that survives the crash of all nodes")
    void theLogSurvivesWhatTheWatermarkLoses() {
        assertEquals(List.of(7L), afterAllCrash("5b"));
        assertEquals(List.of(7L), afterAllCrash("5c"));
        assertEquals(List.of(), afterAllCrash("5c-watermark"));
    }
}
