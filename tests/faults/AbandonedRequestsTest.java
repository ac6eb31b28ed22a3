package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.checker.Anomaly;
import bench.run.Liveness;
import bench.run.Outcome;
import bench.run.Proof;
import java.time.Duration;
import java.util.List;
import java.util.function.ObjIntConsumer;
import node.Mutex;
import node.Node;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.Runs;

/** A crowd of clients excuses a timeout only if the node finishes the request in the end. */
class AbandonedRequestsTest {
    private static final String BURST = "--concurrency 8n --rate 1000 --time-limit 0.02 ";

    private record Echo(String echo) implements Request<EchoOk> {}

    private record EchoOk(String echo) {}

    private record Ping(int number) implements Request<PingOk> {}

    private record PingOk() {}

    /** Sends heartbeats that always differ. On n1, requests take turns to do the given work, which gets their number. */
    private static final class EchoNode extends Node {
        private final Mutex turn = new Mutex(this);
        private int requests;

        EchoNode(ObjIntConsumer<Node> work) {
            every(Duration.ofMillis(100), () -> rpc(peers().getFirst(), new Ping(random().nextInt())));
            on(Ping.class, _ -> new PingOk());
            on(Echo.class, request -> {
                requests++;
                int number = requests;
                if (id().equals("n1")) {
                    turn.run(() -> work.accept(this, number));
                }
                return new EchoOk(request.echo());
            });
        }
    }

    private static void blockTheThird(Node node, int number) {
        if (number == 3) {
            node.promise().get();
        }
    }

    /** Returns what a run with timeouts proves about them, although it has a crowd of clients. */
    private static List<Anomaly> proven(ObjIntConsumer<Node> work, String options) {
        Outcome outcome =
                Runs.simulate(() -> new EchoNode(work), Runs.trial("-w echo --node-count 2 " + options.strip()), 1);
        assertTrue(outcome.history().ops().stream().anyMatch(op -> op.isError(RpcError.TIMEOUT)));
        return Runs.anomalies(outcome, Liveness.UNRESPONSIVE).stream()
                .filter(Proof.OVERLOAD::proves)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--latency 50 --latency-dist uniform", "--faults contention"})
    void neitherHeartbeatsNorDelaysHideARequestThatNothingWorksOn(String network) {
        assertEquals(
                1, proven(AbandonedRequestsTest::blockTheThird, BURST + network).size());
    }

    @Test
    void theReportSaysWhyDelaysAreNoExcuse() {
        Anomaly found = proven(AbandonedRequestsTest::blockTheThird, BURST + "--faults contention --time-limit 1")
                .getFirst();

        assertContains(
                found.text(), "still had no reply from n1 after 15 s, which neither a fault nor the load explains");
    }

    @Test
    void endlessRetriesDoNotHideIt() {
        ObjIntConsumer<Node> retries = (node, number) -> {
            for (int attempt = 1; number == 3; attempt++) {
                node.rpc("n0", new Ping(attempt));
            }
        };

        assertEquals(1, proven(retries, BURST + "--latency 100").size());
    }

    @Test
    void aQueueThatOutlastsTheQuietSecondsIsOnlySlow() {
        assertEquals(List.of(), proven((node, _) -> node.sleep(Duration.ofSeconds(7)), BURST));
    }

    @Test
    void aHandlerMayTakeARoundTripForEachEarlierOperation() {
        ObjIntConsumer<Node> pings = (node, number) -> {
            for (int ping = 1; number == 200 && ping <= 300; ping++) {
                node.rpc("n0", new Ping(ping));
            }
        };

        assertEquals(List.of(), proven(pings, "--concurrency 8n --rate 500 --time-limit 2 --latency 100"));
    }

    @Test
    void aNodeThatFinishesEveryRequestTooLateIsOnlySlow() {
        String overload = "--concurrency 16n --rate 100 --time-limit 20";

        assertEquals(List.of(), proven((node, _) -> node.sleep(Duration.ofSeconds(1)), overload));
    }

    @Test
    void aNodeThatNeedsManyRoundTripsIsOnlySlow() {
        ObjIntConsumer<Node> pings = (node, number) -> {
            for (int ping = 1; number == 3 && ping <= 100; ping++) {
                node.rpc("n0", new Ping(ping));
            }
        };

        assertEquals(List.of(), proven(pings, BURST + "--latency 50"));
    }

    @Test
    void requestsThatNeedTheSameManyRoundTripsAreOnlySlow() {
        ObjIntConsumer<Node> pings = (node, _) -> {
            for (int ping = 1; ping <= 60; ping++) {
                node.rpc("n0", new Ping(ping));
            }
        };

        assertEquals(List.of(), proven(pings, "--concurrency 4n --rate 100 --time-limit 30 --latency 50"));
    }

    @Test
    void aNodeThatWaitsOutABackoffIsOnlySlow() {
        assertEquals(List.of(), proven((node, number) -> node.sleep(Duration.ofSeconds(number == 3 ? 8 : 0)), BURST));
    }

    @Test
    void aFaultThatLosesMessagesExplainsIt() {
        assertEquals(List.of(), proven(AbandonedRequestsTest::blockTheThird, BURST + "--faults loss --time-limit 5"));
    }
}
