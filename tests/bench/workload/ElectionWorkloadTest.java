package bench.workload;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.checker.election.Status;
import bench.history.History;
import bench.history.Op;
import bench.run.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.FaultSchedule;

/** Which replies the election workload accepts, given the faults of the run. */
class ElectionWorkloadTest {
    private static final FaultSchedule NO_FAULTS = FaultSchedule.EMPTY;
    private static final FaultSchedule N0_CUT_OFF =
            NO_FAULTS.partition(ofSeconds(0), ofSeconds(30), List.of("n0"), List.of("n1", "n2"));

    private final List<Op<Status>> ops = new ArrayList<>();

    private void reply(int second, String node, long term, String leader) {
        long nanos = ofSeconds(second).toNanos();
        var completed = new Status(new Status.View(node, term, leader));
        ops.add(new Op<>(ops.size(), nanos, 0, Op.Type.INVOKE, new Status(null), null));
        ops.add(new Op<>(ops.size(), nanos, 0, Op.Type.OK, completed, null));
    }

    private Findings check(FaultSchedule faults, String... options) {
        Options parsed = Arguments.parse("-w election --node-count 3", List.of(options));
        return new ElectionWorkload().checker(parsed, faults).check(new History<>(ops));
    }

    private List<String> anomalies(FaultSchedule faults, String... options) {
        return check(faults, options).anomalies().stream().map(Anomaly::type).toList();
    }

    private static FaultSchedule during30Seconds(Fault fault, Effect effect) {
        return NO_FAULTS.with(new FaultSchedule.Interval(fault, ofSeconds(0), ofSeconds(30), effect));
    }

    @Test
    void aTermHasOneLeader() {
        reply(1, "n0", 3, "n0");
        reply(2, "n1", 4, "n1");
        reply(3, "n2", 4, null);
        assertEquals(List.of(), anomalies(NO_FAULTS));

        reply(4, "n0", 4, "n2");
        assertEquals(
                "n1 named n1 for term 4 at 2.000 s, but n0 named n2 for term 4 at 4.000 s",
                check(NO_FAULTS).anomalies().getFirst().text());
    }

    @Test
    void aNodeHasFifteenCalmSecondsToFindItsLeader() {
        reply(14, "n1", 9, null);
        assertEquals(List.of(), anomalies(NO_FAULTS));
        assertEquals("no node named a leader", check(NO_FAULTS).vacuous());

        reply(15, "n1", 9, null);
        assertEquals(List.of("no leader"), anomalies(NO_FAULTS));
        assertEquals(List.of(), anomalies(NO_FAULTS.drop(ofSeconds(1), "n0", "n1")));
        assertEquals(List.of(), anomalies(NO_FAULTS.delay(ofSeconds(0), "n0", "n1", ofSeconds(2))));
    }

    @Test
    void onlyTheMajorityNeedsALeaderAndItMustBeOneOfThem() {
        reply(20, "n0", 1, null);
        assertEquals(List.of(), anomalies(N0_CUT_OFF));

        reply(20, "n1", 1, "n0");
        assertEquals(List.of("no leader"), anomalies(N0_CUT_OFF));
        assertEquals(List.of("no leader"), anomalies(NO_FAULTS.crash(ofSeconds(0), ofSeconds(30), "n0")));

        reply(21, "n1", 2, "n2");
        assertEquals(List.of(), anomalies(N0_CUT_OFF));
    }

    @Test
    void aLeaderOfAnOldTermDoesNotCount() {
        reply(5, "n1", 2, "n1");
        reply(20, "n0", 1, "n0");
        assertEquals(
                "n0, n1, n2 could reach each other from 0.000 s on and had reached term 2, but n0 named n0 for term 1"
                        + " at 20.000 s",
                check(NO_FAULTS).anomalies().getFirst().text());
    }

    @Test
    void faultsThatCanPreventAnElectionAreAnExcuse() {
        reply(20, "n1", 50, null);
        assertEquals(List.of(), anomalies(during30Seconds(Fault.ONE_WAY, new Cut(Map.of("n0", Set.of("n1", "n2"))))));
        assertEquals(List.of(), anomalies(during30Seconds(Fault.LINK, Cut.between(List.of("n0"), List.of("n2")))));
        assertEquals(List.of(), anomalies(during30Seconds(Fault.SPIKE, new Effect.Spike(1_000_000_000))));
        assertEquals(List.of(), anomalies(N0_CUT_OFF.pause(ofSeconds(0), ofSeconds(30), "n2")));
        assertEquals(List.of("no leader"), anomalies(during30Seconds(Fault.CLOCK, new Effect.Clock("n1", 1))));
    }

    @Test
    void aLeaderStaysUnlessTheNetworkIsSlow() {
        reply(9, "n0", 1, "n0");
        reply(11, "n0", 2, "n1");
        reply(12, "n0", 3, "n1");
        assertEquals(List.of(), anomalies(NO_FAULTS));

        reply(16, "n0", 5, "n2");
        assertEquals(List.of("unstable leader"), anomalies(NO_FAULTS));
        assertEquals(List.of(), anomalies(NO_FAULTS, "--latency", "50"));
    }
}
