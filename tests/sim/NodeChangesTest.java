package sim;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import node.Disk;
import node.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Register.Write;
import sim.fault.FaultSchedule;

/** Adding and retiring nodes, and wiping their disks. */
class NodeChangesTest {
    private static final class DiskNode extends Register {
        final Disk disk = new Disk(this);
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<DiskNode> cluster = simulator.cluster(2, DiskNode::new);

    @Test
    void eachNodeKeepsTheListOfItsFirstInit() {
        cluster.add("n2");
        cluster.add("n3");
        cluster.restart("n0");
        cluster.restart("n2");
        assertEquals(List.of("n0", "n1"), cluster.node("n0").nodes());
        assertEquals(List.of("n0", "n1", "n2"), cluster.node("n2").nodes());
        cluster.client("n3").call(new Write(7));
        cluster.runUntil(() -> cluster.node("n2").value == 7, ofSeconds(1));
    }

    @Test
    void aRetiredNodeStaysDownAndExcusesNoOther() {
        cluster.inject(FaultSchedule.EMPTY.crash(ofSeconds(0), ofSeconds(1), "n1"));
        cluster.retire("n1");
        cluster.runFor(ofSeconds(2));
        long sinceNanos = cluster.elapsed().toNanos();
        cluster.client("n0").call(new Write(7));
        cluster.runFor(ofSeconds(1));
        assertFalse(cluster.isRunning("n1"));
        assertEquals(1, cluster.engine().network().traffic().lost());
        assertTrue(cluster.engine().faults().log().wasOut("n1", sinceNanos));
        assertFalse(cluster.engine().faults().log().wasDisturbedSince(sinceNanos));
        assertThrows(IllegalStateException.class, () -> cluster.restart("n1"));
        var refusal = assertThrows(IllegalArgumentException.class, () -> cluster.add("n1"));
        assertEquals("n1 is retired, so it cannot be added again. Choose a new id", refusal.getMessage());
    }

    @Test
    void aWipeRemovesSyncedFiles() {
        cluster.execute(() -> {
            cluster.node("n0").disk.append("log", new byte[] {7});
            cluster.node("n0").disk.sync();
        });
        assertArrayEquals(new byte[] {7}, cluster.files("n0").get("log"));
        cluster.crash("n1");
        cluster.wipe("n0");
        cluster.wipe("n1");
        assertEquals(Map.of(), cluster.files("n0"));
        assertTrue(cluster.isRunning("n0"));
        assertFalse(cluster.isRunning("n1"));
    }

    @Test
    void aNodeAddedDuringAPowerLossStartsAfterIt() {
        cluster.inject(FaultSchedule.EMPTY.powerLoss(ofSeconds(0), ofSeconds(1)));
        cluster.add("n2");
        assertFalse(cluster.isRunning("n2"));
        cluster.runUntil(() -> cluster.isRunning("n2"), ofSeconds(2));
    }

    @Test
    void theRecordedScheduleRepeatsTheChanges() {
        cluster.add("n2");
        cluster.wipe("n2");
        cluster.retire("n0");
        Cluster<DiskNode> copy = simulator.cluster(2, DiskNode::new);
        copy.inject(cluster.faults());
        copy.runFor(ofSeconds(1));
        assertEquals(List.of("n1", "n2"), copy.nodes().stream().map(Node::id).toList());
        assertEquals(2, copy.engine().incarnation("n2"));
    }
}
