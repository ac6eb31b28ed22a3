package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.txn.ConsistencyModels;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TxnModelsTest {
    private static Set<String> forbidden(String model) {
        return ConsistencyModels.forbiddenBy(List.of(model));
    }

    @ParameterizedTest
    @CsvSource({
        "strict-serializable, strong-session-serializable",
        "strict-serializable, strong-snapshot-isolation",
        "strong-session-serializable, serializable",
        "serializable, snapshot-isolation",
        "serializable, repeatable-read",
        "snapshot-isolation, consistent-view",
        "snapshot-isolation, read-atomic",
        "repeatable-read, cursor-stability",
        "read-atomic, read-committed",
        "cursor-stability, read-committed",
        "read-committed, read-uncommitted"
    })
    void theStrongerForbidsMore(String stronger, String weaker) {
        assertTrue(forbidden(stronger).containsAll(forbidden(weaker)));
        assertFalse(forbidden(weaker).containsAll(forbidden(stronger)));
    }

    @Test
    void readUncommittedForbidsDirtyWritesOnly() {
        assertEquals(Set.of("G0", "duplicate-elements", "cyclic-versions"), forbidden("read-uncommitted"));
    }

    @Test
    void readCommittedForbidsWhatIsACaseOfG1Too() {
        var forbidden = forbidden("read-committed");
        assertTrue(forbidden.containsAll(
                List.of("G1a", "G1b", "G1c", "incompatible-order", "dirty-update", "future-read")));
        for (var allowed : List.of("internal", "lost-update", "G-single-item", "G2-item", "G1c-process"))
            assertFalse(forbidden.contains(allowed), allowed);
    }

    @Test
    void snapshotIsolationAllowsWriteSkew() {
        assertFalse(forbidden("snapshot-isolation").contains("G2-item"));
        assertTrue(forbidden("snapshot-isolation")
                .containsAll(List.of("G-single-item", "G-nonadjacent-item", "internal", "lost-update")));
    }

    /** Though Elle lets it pass, and so do we where a model is asked for. */
    @Test
    void aReadThatChangesFromNilRulesOutWhatAnyOtherDoes() {
        assertEquals(
                ConsistencyModels.ruledOutBy(List.of("internal")),
                ConsistencyModels.ruledOutBy(List.of("internal-nil")));
        assertFalse(forbidden("serializable").contains("internal-nil"));
    }

    @Test
    void aModelHasSeveralNames() {
        assertEquals(forbidden("PL-2"), forbidden("read-committed"));
        assertEquals(forbidden("PL-3"), forbidden("conflict-serializable"));
        assertEquals(forbidden("strong-serializable"), forbidden("strict-serializable"));
    }

    @Test
    void severalModelsForbidWhatAnyOfThemDoes() {
        assertEquals(
                Set.of("G0", "G0-process", "duplicate-elements", "cyclic-versions"),
                ConsistencyModels.forbiddenBy(List.of("read-uncommitted", "strong-session-read-uncommitted")));
        assertEquals(Set.of(), ConsistencyModels.forbiddenBy(List.of()));
    }

    @Test
    void aModelThatIsNotThereIsNamedAndTheOthersListed() {
        var e = assertThrows(IllegalArgumentException.class, () -> forbidden("serialisable"));
        assertTrue(e.getMessage().startsWith("unknown consistency model \"serialisable\"; choose from 1SR, PL-1, "));
        assertTrue(e.getMessage().contains("snapshot-isolation"));
    }

    @Test
    void anAnomalyRulesOutTheModelsThatForbidIt() {
        var byWriteSkew = ConsistencyModels.ruledOutBy(List.of("G2-item"));
        assertTrue(byWriteSkew.containsAll(List.of("repeatable-read", "serializable", "strict-serializable")));
        assertFalse(byWriteSkew.contains("snapshot-isolation"));
        assertTrue(ConsistencyModels.ruledOutBy(List.of("G0")).contains("read-uncommitted"));
        assertEquals(Set.of(), ConsistencyModels.ruledOutBy(List.of()));
    }

    @Test
    void ofTheModelsRuledOutTheWeakestAreToldAndOfTheOthersTheStrongest() {
        assertEquals(new Models(List.of(), List.of("strict-serializable")), ConsistencyModels.leftBy(List.of()));
        assertEquals(
                new Models(List.of("repeatable-read"), List.of("strong-snapshot-isolation")),
                ConsistencyModels.leftBy(List.of("G2-item")));
        assertEquals(
                new Models(List.of("read-committed"), List.of("strong-read-uncommitted")),
                ConsistencyModels.leftBy(List.of("G1b", "G2-item")));
        for (var anomaly : List.of("G0", "phantom"))
            assertEquals(
                    new Models(List.of("read-uncommitted"), List.of()), ConsistencyModels.leftBy(List.of(anomaly)));
        assertEquals(
                "violates even read-uncommitted",
                ConsistencyModels.leftBy(List.of("G0")).inWords());
    }

    @Test
    void forbiddingAndRulingOutAgree() {
        assertTrue(ConsistencyModels.names().size() > 40);
        for (var model : ConsistencyModels.names())
            for (var anomaly : forbidden(model))
                assertTrue(
                        ConsistencyModels.ruledOutBy(List.of(anomaly)).stream()
                                .anyMatch(out -> forbidden(out).equals(forbidden(model))),
                        anomaly + " and " + model);
    }
}
