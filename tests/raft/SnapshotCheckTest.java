package raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static raft.ServiceCluster.assertStops;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import node.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.Simulator;

/** No snapshot of a service loses state. */
class SnapshotCheckTest {
    record Try(String service, int calls) implements Request<TryOk> {}

    record TryOk(String failure, long restores) {}

    private static Nodes tester;

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    @BeforeAll
    static void compile() throws SourceProblem {
        tester = NodeSource.read(Path.of("tests/raft/nodes/snapshot-services.java"))
                .load();
    }

    private TryOk unitTest(String service, int calls) {
        return simulator.cluster(1, tester).client("n0").call(new Try(service, calls));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        no snapshot               | `count` keeps its old contents
        atomic without a snapshot | `atomic` keeps its old contents
        restore omits a field     | `count` keeps its old contents
        restore keeps old state   | `numbers` keeps its old contents when a snapshot is restored
        field without a getter    | `accounts` has other contents after it is saved and restored
        long in a map of objects  | `values` has other contents
        comparator                | `descending` does not keep its order
        sorted returns unsorted   | `sorted` does not keep its order
        queue returns sorted      | `queue` does not keep its order
        queue in another order    | `queue` does not keep its order
        cycle loses an edge       | `people` has other contents
        long decimal              | cannot keep the state in a snapshot: in the part balance
        random                    | the state has a
        owned cycles              | a node owns this service
        """)
    void theFirstUnitTestFindsTheMistake(String service, String message) {
        String failure = unitTest(service, 2).failure();

        assertTrue(failure.contains(message), failure);
    }

    @ParameterizedTest
    @CsvSource({"cycles, 40", "long chain, 400", "set in another order, 50", "time in restore, 5"})
    void aCorrectServicePasses(String service, int calls) {
        TryOk result = unitTest(service, calls);

        assertEquals("", result.failure());
        assertTrue(result.restores() > 0);
    }

    @Test
    void aLargeStateIsCheckedLessOften() {
        long restores = unitTest("set in another order", 5_000).restores();

        assertTrue(restores < 1_200, restores + " restores");
    }

    @Test
    void aReplicaStopsWithItsLogWhole() {
        var notes = new ServiceCluster(simulator, 1);
        notes.changeCode("notes.clear();", "");
        notes.restartAll();

        assertStops("the field `notes` keeps its old contents", () -> notes.addMany(60, "note"));

        assertFalse(notes.file("n0").contains("last_included_index"));
    }

    @ParameterizedTest
    @CsvSource({"1, cannot read entry", "60, cannot read the snapshot"})
    void oldCodeStopsAtAStoredFieldThatItDoesNotKnow(int requests, String message) {
        var notes = new ServiceCluster(simulator, 1);
        notes.changeCode(
                "record Add(String text)",
                "record Add(String text, java.util.Optional<Integer> rank)",
                "record Note(String text) {",
                "record Note(String text, java.util.Optional<Integer> rank) {",
                "new Note(request.text())",
                "new Note(request.text(), request.rank())");
        notes.restartAll();
        notes.addMany(60, "without a rank");
        var oldCode = new ServiceCluster(simulator, 1);

        record Add(String text, int rank) implements Request<ServiceCluster.AddOk> {}
        String emptyFields = notes.file("n0");
        notes.cluster().client("n0").call(new Add("ranked", 9));
        notes.addMany(requests * 3, "later");

        ServiceCluster.restartWith(oldCode.cluster(), "n0", emptyFields);
        assertEquals(61, oldCode.add("n0", "an empty field is no obstacle"));
        assertStops(message, () -> ServiceCluster.restartWith(oldCode.cluster(), "n0", notes.file("n0")));
    }
}
