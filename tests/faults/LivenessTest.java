package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Anomaly;
import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Liveness;
import bench.run.Outcome;
import bench.run.Refusals;
import bench.run.Trial;
import bench.run.Verdict;
import cli.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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

    /** Runs {@link #beforeReply} for each request to n1. The other nodes reply at once. */
    private abstract static class EchoNode extends Node {
        private int requests;

        EchoNode() {
            on(Probe.class, _ -> new ProbeOk());
            on(Echo.class, request -> {
                requests++;
                if (id().equals("n1")) {
                    beforeReply(requests);
                }
                return new EchoOk(request.echo());
            });
        }

        abstract void beforeReply(int requestNumber);
    }

    private static Node blockingFrom(int first, int last) {
        return new EchoNode() {
            @Override
            void beforeReply(int requestNumber) {
                if (requestNumber >= first && requestNumber <= last) {
                    promise().get();
                }
            }
        };
    }

    private static Outcome run(Supplier<Node> nodes, String arguments) {
        String line = "-w echo --node-count 2 --rate 20 --time-limit 30 " + arguments;
        var trial = new Trial(Arguments.parse(line.strip(), List.of()), Limits.NONE);
        return Runs.simulate(nodes, trial, 1);
    }

    private static Optional<Anomaly> unresponsive(Outcome outcome) {
        return outcome.anomalies().stream()
                .filter(anomaly -> anomaly.type().equals(Liveness.UNRESPONSIVE))
                .findFirst();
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
    void warnsOfASingleMissingReplyOnlyAtLowLatency() {
        String text =
                unresponsive(run(() -> blockingFrom(4, 4), "")).orElseThrow().text();
        assertTrue(text.matches("1 of \\d+ echo operations at n1 timed out while no fault was active; .*"), text);
        assertEquals(Optional.empty(), unresponsive(run(() -> blockingFrom(4, 4), "--latency 100")));
    }

    @Test
    void anErrorIsAReplyEvenIfItsCodeMeansTimeout() {
        Outcome outcome = run(
                () -> new EchoNode() {
                    @Override
                    void beforeReply(int requestNumber) {
                        sleep(Duration.ofSeconds(3));
                        throw new RpcError(RpcError.TIMEOUT, "gave up");
                    }
                },
                "");
        assertTrue(hasTimeouts(outcome));
        assertEquals(Optional.empty(), unresponsive(outcome));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--nemesis partition", "--faults loss", "--nemesis kill", "--nemesis pause"})
    void aNodeMayWaitWhileAFaultIsActive(String fault) {
        Outcome outcome = run(
                () -> new EchoNode() {
                    @Override
                    void beforeReply(int requestNumber) {
                        retry(() -> rpc("n0", new Probe(), Duration.ofSeconds(5)));
                    }
                },
                "--time-limit 100 " + fault);
        assertTrue(hasTimeouts(outcome));
        assertEquals(Optional.empty(), unresponsive(outcome));
    }

    private static Node refusingFrom(int first, int last, int code) {
        return new EchoNode() {
            @Override
            void beforeReply(int requestNumber) {
                if (requestNumber >= first && requestNumber <= last) {
                    throw new RpcError(code, "no leader");
                }
            }
        };
    }

    private static Optional<String> outOfService(Outcome outcome) {
        return outcome.anomalies().stream()
                .filter(anomaly -> anomaly.type().equals(Refusals.OUT_OF_SERVICE))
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
        return new EchoNode() {
            private Instant refusesUntil = Instant.MIN;

            @Override
            void beforeReply(int requestNumber) {
                if (now().isBefore(refusesUntil)) {
                    throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "no leader");
                }
                try {
                    rpc("n0", new Probe());
                } catch (RpcError e) {
                    refusesUntil = now().plus(penalty);
                }
            }
        };
    }

    @Test
    void aNodeHasTenSecondsToRecoverFromAFault() {
        String partitions = "--time-limit 100 --faults partition";
        assertEquals(Optional.empty(), outOfService(run(() -> suspecting(Duration.ofSeconds(8)), partitions)));
        String text = outOfService(run(() -> suspecting(Duration.ofHours(1)), partitions))
                .orElseThrow();
        assertTrue(text.contains("10 s after the last fault had ended, it still replied with"), text);
    }

    @Test
    void remarksOnRequestsThatAPeerDoesNotUnderstand() {
        record Unknown() implements Request<ProbeOk> {}
        Outcome outcome = run(
                () -> new EchoNode() {
                    @Override
                    void beforeReply(int requestNumber) {
                        assertThrows(RpcError.class, () -> rpc("n0", new Unknown()));
                    }
                },
                "");
        String remark = outcome.opinion().remarks().getFirst();
        assertTrue(
                remark.matches("servers sent each other \\d+ replies with error 10; .* n0 to n1: .*unknown.*"), remark);
    }

    /** Nearly all operations succeed, because the clients of the deadlocked node spend their time waiting. */
    @Test
    @Tag("long")
    void aLogWithOneDeadlockedNodeFailsUnderStrict() {
        String command = DEADLOCK + " --availability 0.99";
        Check lenient = Check.run(command.split(" "));
        assertEquals(0, lenient.exit(), lenient::toString);
        assertTrue(lenient.out().contains("warning: unresponsive (8): n1 completed no send"), lenient.out());

        Check strict = Check.run((command + " --strict").split(" "));
        assertEquals(1, strict.exit(), strict::toString);
        assertTrue(strict.out().contains("unresponsive (8): n1 completed no send"), strict.out());
        assertFalse(strict.out().contains("warning"), strict.out());
    }

    @Test
    void aNodeThatAlwaysRepliesPassesWithoutWarnings() {
        Outcome outcome = run(() -> blockingFrom(0, 0), "");
        assertEquals(Verdict.PASS, outcome.verdict());
        assertEquals(List.of(), outcome.anomalies());
    }
}
