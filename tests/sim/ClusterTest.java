package sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import node.Node;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Register.Read;
import sim.Register.Replicate;
import sim.Register.Write;
import sim.event.Event;

/** The verbs with which a test drives a cluster. */
class ClusterTest {
    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Register> cluster = simulator.cluster(3, Register::new);

    private void write(int value) {
        cluster.client("n0").call(new Write(value));
        cluster.runFor(ofSeconds(1));
    }

    private List<Integer> values() {
        return cluster.nodes().stream().map(node -> node.value).toList();
    }

    private static List<Event> eventsOfSeed(long seed) {
        try (var other = new Simulator(seed)) {
            Cluster<Register> registers = other.cluster(3, Register::new);
            registers.client("n1").call(new Write(7));
            registers.runFor(ofSeconds(1));
            return registers.events();
        }
    }

    @Test
    void theSeedDecidesTheRun() {
        assertEquals(eventsOfSeed(5), eventsOfSeed(5));
        assertNotEquals(eventsOfSeed(5), eventsOfSeed(6));
    }

    @Test
    void runForAdvancesExactlyThatFar() {
        Duration before = cluster.elapsed();
        cluster.runFor(ofMillis(1234));
        assertEquals(before.plusMillis(1234), cluster.elapsed());
    }

    @Test
    void runUntilTakesNoStepTooMany() {
        cluster.client("n0").send(new Write(7));
        assertEquals(List.of(0, 0, 0), values());
        cluster.runUntil(() -> cluster.node("n0").value == 7, ofSeconds(1));
        assertEquals(List.of(7, 0, 0), values());
    }

    @Test
    void stepsEndWhenNothingIsLeft() {
        PendingReply<Register.WriteOk> reply = cluster.client("n0").send(new Write(7));
        int steps = 0;
        while (cluster.step()) {
            steps++;
        }
        assertTrue(steps >= 4, steps + " steps for four messages");
        assertTrue(reply.isDone());
        assertEquals(List.of(7, 7, 7), values());
    }

    @Test
    void aConditionThatNeverHoldsShowsTheLastEventsAndTheRunGoesOn() {
        cluster.network().isolate("n2");
        cluster.client("n0").call(new Write(7));
        var failure = assertThrows(
                SimulationFailure.class, () -> cluster.runUntil(() -> cluster.node("n2").value == 7, ofSeconds(2)));
        assertEquals("the condition did not hold within 2.000 s", failure.summary());
        assertTrue(
                failure.getMessage().contains("n0 -> n2  dropped (partition): replicate {\"value\":7}"),
                failure.getMessage());
        assertEquals(7, cluster.client("n1").call(new Read()).value());
    }

    @Test
    void anExceptionInAConditionReachesTheTest() {
        cluster.client("n0").send(new Write(7));
        assertThrows(
                ArithmeticException.class,
                () -> cluster.runUntil(() -> 1 / (7 - cluster.node("n0").value) > 1, ofSeconds(1)));
    }

    @Test
    void partitionsAndCutsLastUntilTheyHeal() {
        cluster.network().partition(List.of("n0"), List.of("n1"));
        write(1);
        assertEquals(List.of(1, 0, 1), values());
        cluster.network().heal();
        cluster.network().cut("n1", "n0");
        cluster.network().cut("n0", "n2");
        write(2);
        assertEquals(List.of(2, 2, 1), values());
    }

    @Test
    void oneCutHealsWithoutTheOthers() {
        Partition toN1 = cluster.network().cut("n0", "n1");
        cluster.network().isolate("n2");
        toN1.heal();
        write(1);
        assertEquals(List.of(1, 1, 0), values());

        cluster.network().cut("n0", "n1");
        toN1.heal();
        write(2);
        assertEquals(List.of(2, 1, 0), values());
    }

    @Test
    void heldMessagesArriveInTheOrderOfTheirRelease() {
        HeldMessages held = cluster.network().hold(message -> message.dest().equals("n1"));
        write(1);
        write(2);
        assertEquals(2, held.messages().size());
        held.release(message -> message.as(Replicate.class).value() == 2);
        cluster.runFor(ofMillis(10));
        held.release();
        cluster.runFor(ofMillis(10));
        write(3);
        assertEquals(List.of(2, 1, 3), cluster.node("n1").replicated);
    }

    @Test
    void heldMessagesCanBeDropped() {
        HeldMessages held = cluster.network().hold(message -> message.is(Replicate.class));
        write(1);
        held.drop();
        write(2);
        assertEquals(List.of(2), cluster.node("n1").replicated);
    }

    @Test
    void rulesDropDuplicateAndDelayUntilTheyAreCancelled() {
        MessageRule dropping = cluster.network().drop(message -> message.dest().equals("n1"));
        MessageRule duplicating = cluster.network().duplicate(message -> message.is(Replicate.class));
        write(1);
        dropping.cancel();
        duplicating.cancel();
        cluster.network().delay(message -> message.dest().equals("n2"), ofMillis(1500));
        write(2);
        assertEquals(List.of(2), cluster.node("n1").replicated);
        assertEquals(List.of(1, 1), cluster.node("n2").replicated);
        cluster.runFor(ofSeconds(1));
        assertEquals(List.of(1, 1, 2), cluster.node("n2").replicated);
        assertEquals(1, dropping.matched().size());
    }

    @Test
    void aBrokenPredicateIsNotBlamedOnTheSender() {
        cluster.network().drop(message -> message.as(Replicate.class).value() == 1);
        var failure = assertThrows(SimulationFailure.class, () -> write(1));
        assertTrue(failure.summary().startsWith("the predicate of a network rule threw"), failure.summary());
    }

    @Test
    void anErrorReplyHasTheLineOfTheTestInItsStackTrace() {
        cluster.crash("n1");
        RpcError error = assertThrows(RpcError.class, () -> cluster.client("n1").call(new Read()));
        List<String> files = Stream.of(error.getStackTrace())
                .map(StackTraceElement::getFileName)
                .toList();
        assertTrue(files.contains("ClusterTest.java"), files::toString);
        assertEquals(0, new RpcError(RpcError.ABORT, "in a node").getStackTrace().length);
    }

    @Test
    void aCrashedNodeIsDownUntilItRestartsWithoutItsMemory() {
        write(1);
        Register before = cluster.node("n1");
        cluster.crash("n1");
        assertFalse(cluster.isRunning("n1"));
        assertEquals(2, cluster.nodes().size());
        assertThrows(IllegalStateException.class, () -> cluster.node("n1"));
        RpcError error = assertThrows(RpcError.class, () -> cluster.client("n1").call(new Read()));
        assertEquals(RpcError.TIMEOUT, error.code());
        cluster.restart("n1");
        assertNotSame(before, cluster.node("n1"));
        assertEquals(0, cluster.client("n1").call(new Read()).value());
    }

    @Test
    void aRestartFailsIfTheNodeDoesNotReplyToInit() {
        class StuckAfterACrash extends Node {
            StuckAfterACrash(boolean isRestart) {
                whenInitialised(() -> {
                    if (isRestart) {
                        promise().get();
                    }
                });
            }
        }
        Iterator<Boolean> isRestart = List.of(false, true, false).iterator();
        Cluster<Node> stuck = simulator.cluster(1, () -> new StuckAfterACrash(isRestart.next()));

        var failure = assertThrows(SimulationFailure.class, () -> stuck.restart("n0"));
        assertTrue(failure.summary().startsWith("n0 did not reply to init after its restart"), failure.summary());
        stuck.restart("n0");
        assertTrue(stuck.isRunning("n0"));
    }

    @Test
    void nodesRestartOneByOneAfterAPowerLoss() {
        cluster.powerLoss();
        assertEquals(List.of(), values());
        cluster.restart("n2");
        assertEquals(List.of(cluster.node("n2")), cluster.nodes());
    }

    @Test
    void aSkewReplacesTheOneBefore() {
        cluster.skewClock("n1", ofSeconds(5));
        cluster.skewClock("n1", ofSeconds(-2));
        assertEquals(
                cluster.node("n0").now().minusSeconds(2), cluster.node("n1").now());
        cluster.skewClock("n1", Duration.ZERO);
        assertEquals(cluster.node("n0").now(), cluster.node("n1").now());
    }

    @Test
    void aListenerSeesTheEventsOfTheTrace() {
        int before = cluster.events().size();
        var seen = new ArrayList<Event>();
        cluster.onEvent(seen::add);
        write(1);
        assertFalse(seen.isEmpty());
        assertEquals(cluster.events().subList(before, cluster.events().size()), seen);
    }

    @Test
    void wrongNamesAreRefused() {
        var unknown = assertThrows(IllegalArgumentException.class, () -> cluster.crash("n3"));
        assertEquals("there is no node \"n3\"; the nodes are [n0, n1, n2]", unknown.getMessage());
        assertThrows(IllegalArgumentException.class, () -> cluster.network().isolate("n3"));
        assertThrows(IllegalArgumentException.class, () -> cluster.client("n3"));
        var client = assertThrows(
                IllegalArgumentException.class, () -> simulator.clusterOf(List.of("coordinator"), _ -> new Register()));
        assertTrue(client.getMessage().contains("ids that begin with c are for clients"), client.getMessage());
    }

    @Test
    void aTaskThatCanNeverEndFailsInsteadOfHanging() {
        var failure = assertThrows(
                SimulationFailure.class,
                () -> cluster.execute(() -> cluster.node("n0").promise().get()));
        assertTrue(failure.summary().contains("no message or timer can bring"), failure.summary());
    }

    @Test
    void aClosedClusterCanBeReadButNotRun() {
        write(1);
        simulator.close();
        assertEquals(List.of(1, 1, 1), values());
        assertThrows(SimulationFailure.class, cluster::step);
    }
}
