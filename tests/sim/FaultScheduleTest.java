package sim;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Register.Write;
import sim.fault.Fault;
import sim.fault.FaultRates;
import sim.fault.FaultSchedule;
import sim.fault.RandomFaults;

/** Faults as data: written by a test, drawn at random, or recorded from a run. */
class FaultScheduleTest {
    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Register> cluster = simulator.cluster(3, Register::new);

    /** Writes 1, 2, 3 and so on, about a second apart. */
    private static void write(Cluster<Register> cluster, int count) {
        for (int value = 1; value <= count; value++) {
            cluster.client("n0").call(new Write(value));
            cluster.runFor(ofSeconds(1));
        }
    }

    @Test
    void aScheduleAppliesEachFaultAtItsTime() {
        cluster.inject(FaultSchedule.EMPTY
                .partition(ofMillis(500), ofMillis(2500), List.of("n0"), List.of("n1"))
                .drop(ZERO, "n0", "n2")
                .duplicate(ofMillis(500), "n0", "n2", ZERO)
                .delay(ofMillis(1500), "n0", "n2", ofMillis(1500)));
        write(cluster, 4);
        assertEquals(List.of(1, 4), cluster.node("n1").replicated);
        assertEquals(List.of(2, 2, 4, 3), cluster.node("n2").replicated);
    }

    @Test
    void aNodeStaysDownUntilTheLastOfOverlappingFaultsEnds() {
        cluster.inject(FaultSchedule.EMPTY.crash(ZERO, ofSeconds(2), "n1").powerLoss(ofSeconds(1), ofSeconds(3)));
        cluster.runFor(ofMillis(2500));
        assertEquals(List.of(), cluster.nodes());
        cluster.runFor(ofSeconds(1));
        assertEquals(3, cluster.nodes().size());
        assertEquals(2, cluster.engine().incarnation("n1"));
        assertFalse(
                cluster.engine().faults().log().wasOut("n1", cluster.elapsed().toNanos()));
    }

    @Test
    void aScheduleForAnUnknownNodeIsRefused() {
        FaultSchedule schedule = FaultSchedule.EMPTY.pause(ZERO, ofSeconds(1), "n7");
        assertThrows(IllegalArgumentException.class, () -> cluster.inject(schedule));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.7})
    void theLossRateIsAParameter(double rate) {
        cluster.inject(RandomFaults.of(Fault.LOSS).withRates(new FaultRates(rate, 0, 0, 0)), ofSeconds(600));
        write(cluster, 500);
        assertEquals(500 * (1 - rate), cluster.node("n1").replicated.size(), 35);
    }

    @Test
    void randomFaultsEndOnTime() {
        cluster.inject(RandomFaults.of(Fault.CRASH, Fault.PARTITION).withInterval(ofMillis(100)), ofSeconds(5));
        cluster.runFor(ofSeconds(20));
        assertTrue(cluster.faults().entries().size() > 5, cluster.faults()::toString);
        assertEquals(List.of(), cluster.engine().faults().active());
        assertEquals(3, cluster.nodes().size());
    }

    @Test
    void theFaultsOfAScriptCanBeInjectedAgain() {
        HeldMessages held = cluster.network().hold(message -> message.dest().equals("n1"));
        cluster.network().isolate("n2");
        write(cluster, 1);
        cluster.network().heal();
        held.release();
        write(cluster, 2);

        Cluster<Register> again = simulator.cluster(3, Register::new);
        again.inject(cluster.faults());
        write(again, 1);
        write(again, 2);
        assertEquals(List.of(1, 2), again.node("n2").replicated);
        assertEquals(cluster.node("n1").replicated, again.node("n1").replicated);
    }

    @ParameterizedTest
    @EnumSource
    void theRecordedScheduleRepeatsARandomRun(Fault fault) throws SourceProblem {
        boolean needsService = fault == Fault.SERVICE_TIMEOUT;
        Nodes nodes = NodeSource.read(Path.of("challenges", needsService ? "4.java" : "3c.java"))
                .load();
        var options = Arguments.parse(
                "--node-count 3 --rate 50 --time-limit 3",
                List.of("-w", needsService ? "g-counter" : "broadcast", "--faults", fault.word()));
        var trial = new Trial(options, Limits.NONE);
        Outcome random = new Simulation(nodes, trial, 1).run();
        assertFalse(random.faults().entries().isEmpty());

        Trial scheduled = trial.with(options.struckBy(false, Set.of())).with(random.faults());
        Outcome replayed = new Simulation(nodes, scheduled, 1).run();
        assertEquals(random.history(), replayed.history());
        assertEquals(random.stats(), replayed.stats());
    }
}
