package bench.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Quantiles;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Numbers out of Maelstrom's {@code results.edn}, whose shape these follow. */
class ResultsTest {
    private static final String HEAD = """
        {:perf {:latency-graph {:valid? true}, :rate-graph {:valid? true}, :valid? true},
         :stats {:valid? true,
                 :count 1883,
                 :ok-count 1880,
                 :by-f {:broadcast {:valid? true, :count 985, :ok-count 985},
                        :read {:valid? true, :count 898, :ok-count 895}}},
         :availability {:valid? true, :ok-fraction 0.9984},
         :net {:all {:send-count 10153, :recv-count 9922, :msg-count 10153, :msgs-per-op 5.3919277},
               :clients {:send-count 3794, :recv-count 3794, :msg-count 3794},
               :servers {:send-count 6359, :recv-count 6128, :msg-count 6359, :msgs-per-op 3.3770578},
               :valid? true},
        """;

    private static final String BROADCAST = """
         :workload {:worst-stale ({:element 1, :stable-latency 10917, :known nil}),
                    :duplicated-count 0,
                    :valid? true,
                    :lost-count 0,
                    :stable-latencies {0 0, 0.5 120, 0.95 5300, 0.99 10721, 1 10917}},
         :valid? true}
        """;

    private static final String KAFKA = """
         :workload {:valid? false,
                    :worst-realtime-lag {:time 0.469254893, :process 1, :key "9", :lag 0.25},
                    :bad-error-types (:lost-write)},
         :valid? false}
        """;

    /** From a run of 5c under Maelstrom 0.2.4. */
    private static final String VALID_KAFKA_RUN = """
        {:perf {:latency-graph {:valid? true},
                :rate-graph {:valid? true},
                :valid? true},
         :timeline {:valid? true},
         :exceptions {:valid? true},
         :stats {:valid? true,
                 :count 170,
                 :ok-count 163,
                 :fail-count 0,
                 :info-count 7,
                 :by-f {:assign {:valid? true,
                                 :count 7,
                                 :ok-count 7,
                                 :fail-count 0,
                                 :info-count 0},
                        :crash {:valid? false,
                                :count 7,
                                :ok-count 0,
                                :fail-count 0,
                                :info-count 7},
                        :poll {:valid? true,
                               :count 79,
                               :ok-count 79,
                               :fail-count 0,
                               :info-count 0},
                        :send {:valid? true,
                               :count 77,
                               :ok-count 77,
                               :fail-count 0,
                               :info-count 0}}},
         :availability {:valid? true, :ok-fraction 0.9588235},
         :net {:all {:send-count 758,
                     :recv-count 758,
                     :msg-count 758,
                     :msgs-per-op 4.4588237},
               :clients {:send-count 364, :recv-count 364, :msg-count 364},
               :servers {:send-count 394,
                         :recv-count 394,
                         :msg-count 394,
                         :msgs-per-op 2.317647},
               :valid? true},
         :workload {:valid? true,
                    :worst-realtime-lag {:time 0.972244191,
                                         :process 2,
                                         :key "8",
                                         :lag 0.280178626},
                    :bad-error-types (),
                    :error-types (),
                    :info-txn-causes ()},
         :valid? true}
        """;

    @Test
    void aValidCheckMayContainAPartThatIsNot() {
        var expected = new Results("true", 170, 0.9588235, 4.4588237, 2.317647, null, 1e3 * 0.280178626, List.of());
        assertEquals(expected, Results.parse(VALID_KAFKA_RUN));
        assertEquals(expected, Results.parse(VALID_KAFKA_RUN.replaceAll("\\s+", " ")));
    }

    @Test
    void namesTheOperationThatNeverSucceeded() {
        String edn = VALID_KAFKA_RUN
                .replace(":stats {:valid? true", ":stats {:valid? false")
                .replace(":poll {:valid? true", ":poll {:valid? false");
        assertEquals(List.of("stats (no poll succeeded)"), Results.parse(edn).failedChecks());
    }

    @Test
    void readsTheVerdictInAnyPositionAndSkipsRecordsAndStrings() {
        var results = Results.parse("""
            {:valid? false,
             :exceptions {:valid? true, :example #jepsen.history.Op{:error "} :valid? false"}},
             :net {:valid? :unknown, :error "java.io.EOFException"},
             :workload {:lost-count 3, :never-read-count 0, :stable-latencies nil, :valid? false}}
            """);
        assertEquals("false", results.valid());
        assertEquals(List.of("net (java.io.EOFException)", "workload (lost-count 3)"), results.failedChecks());
    }

    @Test
    void readsWhatEveryRunHas() {
        var results = Results.parse(HEAD + BROADCAST);
        assertEquals("true", results.valid());
        assertEquals(1883, results.ops());
        assertEquals(0.9984, results.okFraction());
        assertEquals(5.3919277, results.allPerOp());
        assertEquals(3.3770578, results.serversPerOp());
    }

    @Test
    void whereNothingWasAskedForNoOperationTookAMessage() {
        var results = Results.parse("""
            {:stats {:valid? true, :count 0, :ok-count 0, :by-f {}},
             :availability {:valid? true, :ok-fraction 1},
             :net {:all {:send-count 2, :recv-count 2, :msg-count 2},
                   :servers {:send-count 0, :recv-count 0, :msg-count 0},
                   :valid? true},
             :valid? true}
            """);
        assertEquals(0, results.ops());
        assertEquals(0, results.allPerOp());
        assertEquals(0, results.serversPerOp());
    }

    @Test
    void readsStableLatencies() {
        var results = Results.parse(HEAD + BROADCAST);
        assertEquals(new Quantiles(0, 120, 5300, 10721, 10917), results.stableLatencyMillis());
        assertNull(results.worstLagMillis());
    }

    @Test
    void readsTheWorstLag() {
        var results = Results.parse(HEAD + KAFKA);
        assertEquals(250, results.worstLagMillis());
        assertNull(results.stableLatencyMillis());
    }

    @Test
    void theVerdictIsTheLastOne() {
        assertEquals("false", Results.parse(HEAD + KAFKA).valid());
        assertEquals("unknown", Results.parse(HEAD + " :valid? :unknown}\n").valid());
    }

    @Test
    void namesTheChecksThatFailed() {
        assertEquals(List.of(), Results.parse(HEAD + BROADCAST).failedChecks());
        assertEquals(
                List.of("workload (bad-error-types lost-write)"),
                Results.parse(HEAD + KAFKA).failedChecks());
    }

    @Test
    void saysWhyTheVerdictIsUnknown() {
        assertEquals(
                List.of("perf (Maelstrom needs gnuplot: install it, and try again)"),
                reasonsWithError("{:via [{:message \"Cannot run program \\\"gnuplot\\\"\"}]}"));
        assertEquals(
                List.of("perf (java.lang.OutOfMemoryError: Java heap space)"),
                reasonsWithError("\"java.lang.OutOfMemoryError: Java heap space\\n at jepsen\""));
    }

    private static List<String> reasonsWithError(String error) {
        String head = HEAD.replace(":latency-graph {:valid? true", ":latency-graph {:valid? :unknown, :error " + error)
                .replace(":rate-graph {:valid? true}, :valid? true", ":rate-graph {:valid? true}, :valid? :unknown");
        return Results.parse(head + " :valid? :unknown}\n").failedChecks();
    }

    @Test
    void saysWhatIsMissing() {
        var problem = assertThrows(IllegalArgumentException.class, () -> Results.parse("{:valid? true}"));
        assertTrue(problem.getMessage().contains(":stats"), problem.getMessage());
    }
}
