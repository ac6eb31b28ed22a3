package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.checker.Anomaly;
import bench.run.Liveness;
import bench.run.Outcome;
import bench.run.Refusals;
import bench.run.Verdict;
import cli.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import node.Node;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.Runs;

/** A node that leaves clients waiting is reported, unless a fault or the network's latency can explain that. */
class LivenessTest {
    private static final String DEADLOCK = "check tests/faults/nodes/5c-deadlock.java --seed 1 --no-story";

    private record Echo(String echo) implements Request<EchoOk> {}

    private record EchoOk(String echo) {}

    private record Probe() implements Request<ProbeOk> {}

    private record ProbeOk() {}

    /** Runs {@code beforeReply} with the number of each request to n1. The other nodes reply at once. */
    private static final class EchoNode extends Node {
        private int requests;

        EchoNode(ObjIntConsumer<Node> beforeReply) {
            on(Probe.class, _ -> new ProbeOk());
            on(Echo.class, request -> {
                requests++;
                if (id().equals("n1")) {
                    beforeReply.accept(this, requests);
                }
                return new EchoOk(request.echo());
            });
        }
    }

    private static Node blockingFrom(int first, int last) {
        return new EchoNode((node, requestNumber) -> {
            if (requestNumber >= first && requestNumber <= last) {
                node.promise().get();
            }
        });
    }

    private static Outcome run(Supplier<Node> nodes, String arguments) {
        return Runs.simulate(nodes, Runs.trial("-w echo --node-count 2 --rate 20 --time-limit 30 " + arguments), 1);
    }

    private static Optional<Anomaly> unresponsive(Outcome outcome) {
        return Runs.anomalies(outcome, Liveness.UNRESPONSIVE).stream().findFirst();
    }

    private static boolean hasTimeouts(Outcome outcome) {
        return outcome.history().ops().stream().anyMatch(op -> op.isError(RpcError.TIMEOUT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--latency 100", "--nemesis partition"})
    void warnsOfANodeThatStopsReplying(String arguments) {
        Anomaly anomaly = unresponsive(run(() -> blockingFrom(4, Integer.MAX_VALUE), arguments))
                .orElseThrow();
        assertEquals(Anomaly.Severity.WARNS, anomaly.severity());
        assertTrue(anomaly.text().startsWith("n1 completed no echo that began at 0."), anomaly.text());
        assertEquals(6, anomaly.count());
    }

    @Test
    void warnsOfASingleMissingReply() {
        String text =
                unresponsive(run(() -> blockingFrom(4, 4), "")).orElseThrow().text();
        assertTrue(text.matches("1 of \\d+ echo operations at n1 timed out while no fault was active; .*"), text);
        assertTrue(unresponsive(run(() -> blockingFrom(4, 4), "--latency 100")).isPresent());
    }

    @Test
    void warnsOfASingleLateReplyOnlyAtLowLatency() {
        Supplier<Node> nodes =
                () -> new EchoNode((node, number) -> node.sleep(Duration.ofSeconds(number == 4 ? 6 : 0)));

        assertTrue(unresponsive(run(nodes, "")).isPresent());
        assertEquals(Optional.empty(), unresponsive(run(nodes, "--latency 100")));
    }

    @Test
    void anErrorIsAReplyEvenIfItsCodeMeansTimeout() {
        Supplier<Node> nodes = () -> new EchoNode((node, _) -> {
            node.sleep(Duration.ofSeconds(3));
            throw new RpcError(RpcError.TIMEOUT, "gave up");
        });
        Outcome outcome = run(nodes, "");
        assertTrue(hasTimeouts(outcome));
        assertEquals(Optional.empty(), unresponsive(outcome));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--nemesis partition", "--faults loss", "--nemesis kill", "--nemesis pause"})
    void aNodeMayWaitWhileAFaultIsActive(String fault) {
        Supplier<Node> nodes =
                () -> new EchoNode((node, _) -> node.retry(() -> node.rpc("n0", new Probe(), Duration.ofSeconds(5))));
        Outcome outcome = run(nodes, "--time-limit 100 " + fault);
        assertTrue(hasTimeouts(outcome));
        assertEquals(Optional.empty(), unresponsive(outcome));
    }

    private static Node refusingFrom(int first, int last, int code) {
        return new EchoNode((node, requestNumber) -> {
            if (requestNumber >= first && requestNumber <= last) {
                throw new RpcError(code, "no leader");
            }
        });
    }

    private static Optional<String> outOfService(Outcome outcome) {
        return Runs.anomalies(outcome, Refusals.OUT_OF_SERVICE).stream()
                .map(Anomaly::text)
                .findFirst();
    }

    @Test
    void warnsOfANodeThatOnlyRepliesWithErrors() {
        Outcome outcome = run(() -> refusingFrom(1, Integer.MAX_VALUE, RpcError.KEY_DOES_NOT_EXIST), "");
        String text = outOfService(outcome).orElseThrow();
        assertTrue(text.matches("no echo request to n1 ever succeeded, .*no leader.*"), text);
        assertFalse(outcome.failsFor(Refusals.OUT_OF_SERVICE));
    }

    @Test
    void warnsOfALongOutageButNotOfABurstOfErrors() {
        String text = outOfService(run(() -> refusingFrom(10, 110, RpcError.TEMPORARILY_UNAVAILABLE), ""))
                .orElseThrow();
        assertTrue(text.matches("n1 served no echo request from \\S+ s to \\S+ s, .*"), text);
        assertEquals(
                Optional.empty(), outOfService(run(() -> refusingFrom(1, 20, RpcError.TEMPORARILY_UNAVAILABLE), "")));
    }

    /** Returns a node that refuses requests for {@code penalty} after it has failed to reach n0. */
    private static Node suspecting(Duration penalty) {
        var refusesUntil = new AtomicReference<>(Instant.MIN);
        return new EchoNode((node, _) -> {
            if (node.now().isBefore(refusesUntil.get())) {
                throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "no leader");
            }
            try {
                node.rpc("n0", new Probe());
            } catch (RpcError e) {
                refusesUntil.set(node.now().plus(penalty));
            }
        });
    }

    @Test
    void aNodeHasTenSecondsToRecoverFromAFault() {
        String partitions = "--time-limit 100 --faults partition";
        assertEquals(Optional.empty(), outOfService(run(() -> suspecting(Duration.ofSeconds(8)), partitions)));
        String text = outOfService(run(() -> suspecting(Duration.ofHours(1)), partitions))
                .orElseThrow();
        assertContains(text, "10 s after the last fault had ended, it still replied with");
    }

    @Test
    void remarksOnRequestsThatAPeerDoesNotUnderstand() {
        record Unknown() implements Request<ProbeOk> {}
        Supplier<Node> nodes =
                () -> new EchoNode((node, _) -> assertThrows(RpcError.class, () -> node.rpc("n0", new Unknown())));
        Outcome outcome = run(nodes, "");
        String remark = outcome.opinion().remarks().getFirst();
        assertTrue(
                remark.matches("servers sent each other \\d+ replies with error 10; .* n0 to n1: .*unknown.*"), remark);
    }

    /** Nearly all operations succeed, because the clients of the deadlocked node spend their time waiting. */
    @Test
    @Tag("long")
    void aLogWithOneDeadlockedNodeFailsAlthoughMaelstromAcceptsIt() {
        String command = DEADLOCK + " --availability 0.99";
        Check.line(command + " --official").exitsWith(0, "note: unresponsive (8): n1 completed no send");

        Check.line(command)
                .exitsWith(1, "unresponsive (8): n1 completed no send")
                .omits("note: unresponsive");
    }

    @Test
    void aNodeThatAlwaysRepliesPassesWithoutWarnings() {
        Outcome outcome = run(() -> blockingFrom(0, 0), "");
        assertEquals(Verdict.PASS, outcome.verdict());
        assertEquals(List.of(), outcome.anomalies());
    }
}
