package bench.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class WorkloadsTest {
    @Test
    void knowsMaelstromsTenAndElection() {
        assertEquals(
                List.of(
                        "broadcast",
                        "echo",
                        "election",
                        "g-counter",
                        "g-set",
                        "kafka",
                        "lin-kv",
                        "pn-counter",
                        "txn-list-append",
                        "txn-rw-register",
                        "unique-ids"),
                Workloads.names());
        for (var name : Workloads.names())
            assertEquals(name, Workloads.named(name).name());
    }

    @Test
    void namesThemToWhoAsksForAnother() {
        var e = assertThrows(IllegalArgumentException.class, () -> Workloads.named("brodcast"));
        assertEquals(
                "unknown workload \"brodcast\"; choose from broadcast, echo, election, g-counter, g-set, kafka, lin-kv,"
                        + " pn-counter, txn-list-append, txn-rw-register, unique-ids",
                e.getMessage());
    }
}
