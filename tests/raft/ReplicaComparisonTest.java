package raft;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static raft.ServiceCluster.assertStops;

import node.Node;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.Cluster;
import sim.Simulator;

/** A replica that differs stops, and a correct one does not. */
class ReplicaComparisonTest {
    private static final String[] SHOUTS = {"new Note(request.text())", "new Note(request.text().toUpperCase())"};

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final ServiceCluster notes = new ServiceCluster(simulator, 3);
    private final Cluster<Node> cluster = notes.cluster();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        new Note(request.text()) | new Note("?")               | the field `notes`
        new AddOk(notes.size())  | new AddOk(notes.size() + 1) | `id` in the replies to add
        """)
    void theReplicaWithOtherCodeStopsAndSaysWhere(String right, String wrong, String place) {
        String changed = notes.followers().getFirst();
        notes.changeCode(right, wrong);
        cluster.restart(changed);
        String others = String.join(
                " and ",
                cluster.nodeIds().stream().filter(id -> !id.equals(changed)).toList());

        assertStops(changed + " differs from " + others + " in " + place, () -> {
            notes.addMany(1, "note");
            cluster.runFor(ofSeconds(1));
        });
    }

    @Test
    void twoReplicasThatDifferDoNotServeAfterAFailover() {
        notes.addMany(1, "note");
        String changed = notes.followers().getFirst();
        cluster.crash(notes.leader());
        notes.changeCode(SHOUTS);
        cluster.restart(changed);
        String next = notes.leader();

        assertThrows(RpcError.class, () -> notes.add(next, "refused"));

        assertTrue(cluster.log().stream().anyMatch(line -> line.contains("in the field `notes`")));
    }

    /** The new code has more fields, another name for one, other words in a refusal, and sets in another order. */
    @Test
    void aRollingUpgradeStopsNoReplica() {
        notes.addMany(60, "#old");
        notes.changeCode(
                "record Add(String text)", "record Add(String text, java.util.Optional<Integer> rank)",
                "record Note(String text) {", "record Note(String text, java.util.Optional<Integer> rank) {",
                "new Note(request.text())", "new Note(request.text(), request.rank())",
                "record AddOk(long id)", "record AddOk(long id, java.util.Optional<Boolean> isFirst)",
                "new AddOk(notes.size())", "new AddOk(notes.size(), java.util.Optional.of(notes.size() == 1))",
                "a note needs a text", "the text is empty",
                "new HashSet<>();", "new java.util.TreeSet<>(java.util.Comparator.reverseOrder()); long limit = 5;");

        for (String node : cluster.nodeIds()) {
            cluster.crash(node);
            cluster.runFor(ofSeconds(4));
            notes.addMany(120, "#" + node);
            cluster.restart(node);
            cluster.runFor(ofSeconds(1));
            cluster.client(node).call(new ServiceCluster.Tags());
            assertThrows(RpcError.class, () -> notes.add(node, ""));
            cluster.runFor(ofSeconds(1));
        }

        assertEquals(421, notes.add("n0", "last"));
    }

    private static String[] overflowsAt(String text) {
        return new String[] {"notes.add(new", "if (request.text().equals(\"" + text + "\")) add(request); notes.add(new"
        };
    }

    @Test
    void aStackOverflowFailsOnlyItsRequest() {
        notes.changeCode(overflowsAt("deep"));
        notes.restartAll();

        RpcError error = assertThrows(RpcError.class, () -> notes.add(notes.leader(), "deep"));
        cluster.runFor(ofSeconds(1));
        notes.restartAll();

        assertTrue(error.getMessage().contains("StackOverflowError"), error.getMessage());
        assertEquals(1, notes.add(notes.leader(), "flat"));
    }

    @Test
    void replicasDoNotAgreeToDropARequestThatHasSucceeded() {
        notes.add(notes.leader(), "deep");
        cluster.runFor(ofSeconds(1));
        notes.changeCode(overflowsAt("deep"));

        assertStops("overflowed the stack only here", () -> {
            notes.restartAll();
            cluster.runFor(ofSeconds(5));
        });
    }
}
