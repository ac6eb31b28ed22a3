package sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import node.Node;
import node.Notice;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.load.LoadResult;

/** The library's load, on nodes whose true figures are known. */
class ClusterLoadTest {
    record Quick() implements Request<Done> {}

    record Slow() implements Request<Done> {}

    record Refused() implements Request<Done> {}

    record Done() {}

    record Increment(int value) implements Request<Sum> {}

    record Sum(int value) {}

    record Heartbeat() implements Notice {}

    private static final class Server extends Node {
        Server() {
            on(Quick.class, _ -> new Done());
            on(Slow.class, _ -> {
                sleep(ofMillis(300));
                return new Done();
            });
            on(Refused.class, _ -> {
                throw new RpcError(RpcError.ABORT, "refused");
            });
            on(Increment.class, request -> new Sum(request.value() + 1));
            on(Heartbeat.class, _ -> {});
            every(ofMillis(100), () -> peers().forEach(peer -> send(peer, new Heartbeat())));
        }
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }

    @Test
    void aLoadFollowsAChangeOfMembers() {
        Cluster<Server> cluster = simulator.serviceTime(ofMillis(1)).cluster(1, Server::new);
        Load load = cluster.startLoad(200, _ -> new Quick());
        cluster.add("n1");
        cluster.runFor(ofSeconds(2));
        cluster.retire("n0");
        cluster.runFor(ofSeconds(2));
        LoadResult result = load.stop();

        assertEquals(0.1, result.second(1).utilisation("n1"), 0.04, "n1 gets half of the requests");
        assertEquals(0.2, result.second(3).utilisation("n1"), 0.04, "n1 gets all of the requests");
        assertEquals(0, result.second(3).failures(), result::toString);
    }

    @Test
    void eachTypeHasItsOwnWaitsAndFailures() {
        Cluster<Server> cluster = simulator.latency(ofMillis(90)).cluster(2, Server::new);
        List<Request<Done>> requests = List.of(new Quick(), new Slow(), new Refused());
        Load load = cluster.startLoad(300, number -> requests.get(number % 3));
        cluster.runFor(ofSeconds(2));
        LoadResult result = load.stop();

        assertEquals(List.of("quick", "refused", "slow"), result.types());
        assertTrue(millis(result.ofType(Quick.class).percentile(100)) < 5, "no request waits behind a heartbeat");
        assertEquals(300.3, millis(result.ofType(Slow.class).median()), 0.3);
        assertEquals(result.ofType(Refused.class).requests(), result.failures());
        assertEquals(result.requests(), result.successes() + result.failures());
        assertEquals(40, result.serverMessages(), 2);
        assertTrue(result.toString().contains("failed (the first: refused)"), result::toString);
        assertThrows(IllegalArgumentException.class, () -> result.ofType("Quick"));
    }

    @Test
    void twoLoadsThatStartTogetherSendAtDifferentTimes() {
        Cluster<Server> cluster = simulator.cluster(1, Server::new);
        Load quick = cluster.startLoad(100, _ -> new Quick());
        Load slow = cluster.startLoad(100, _ -> new Slow());
        cluster.runFor(ofSeconds(1));

        assertNotEquals(
                quick.stop().timedRequests().getFirst().dueNanos(),
                slow.stop().timedRequests().getFirst().dueNanos());
    }

    @Test
    void theRateAndTheUtilisationChangeFromSecondToSecond() {
        Cluster<Server> cluster = simulator.serviceTime(ofMillis(1)).cluster(1, Server::new);
        Load load = cluster.startLoad(0, _ -> new Quick());
        for (int rate : List.of(200, 0, 600)) {
            load.setRate(rate);
            cluster.runFor(ofSeconds(1));
        }
        List<LoadResult> seconds = load.stop().seconds();

        assertEquals(3, seconds.size());
        assertEquals(200, seconds.get(0).requests(), 45);
        assertEquals(0, seconds.get(1).requests());
        assertEquals(600, seconds.get(2).requests(), 75);
        seconds.forEach(second -> assertEquals(second.requests() / 1e3, second.utilisation("n0"), 0.01));
        assertThrows(IllegalStateException.class, seconds.get(1)::p99);
    }

    @Test
    void aCrashFailsOnlyTheOpenRequestsAndTheClientsMoveOn() {
        Cluster<Server> cluster = simulator.cluster(2, Server::new);
        Load load = cluster.startLoad(200, _ -> new Slow());
        cluster.runFor(ofSeconds(1));
        cluster.crash("n0");
        cluster.runFor(ofSeconds(1));
        LoadResult result = load.stop();

        assertEquals(30, result.second(0).failures(), 16);
        assertEquals(0, result.second(1).failures());
        assertTrue(millis(result.percentile(100)) < 305, "a broken connection needs no timeout");
    }

    @Test
    void aPauseIsAnOutageAndEveryRequestInItWaits() {
        Cluster<Server> cluster = simulator.cluster(2, Server::new);
        Load load = cluster.startLoad(List.of("n1"), 300, _ -> new Quick());
        cluster.pause("n1");
        cluster.runFor(ofSeconds(1));
        cluster.resume("n1");
        cluster.runFor(ofSeconds(1));
        LoadResult result = load.stop();

        assertEquals(1_000, millis(result.longestOutage()), 20);
        assertEquals(500, millis(result.second(0).median()), 90);
    }

    @Test
    void aSourceCanUseEarlierReplies() {
        Cluster<Server> cluster = simulator.cluster(2, Server::new);
        var unused = new ArrayDeque<>(List.of(0));
        var sums = new ArrayList<Integer>();
        Load load = cluster.startLoad(100, _ -> unused.isEmpty() ? new Quick() : new Increment(unused.remove()));
        load.onReply(Increment.class, (request, reply) -> {
            assertEquals(request.value() + 1, reply.value());
            unused.add(reply.value());
            sums.add(reply.value());
        });
        cluster.runFor(ofSeconds(1));
        load.stop();

        assertTrue(sums.size() > 50, sums::toString);
        assertEquals(IntStream.rangeClosed(1, sums.size()).boxed().toList(), sums);
    }

    @Test
    void aListenerSeesRefusalsAndLostRequests() {
        Cluster<Server> cluster = simulator.cluster(1, Server::new);
        var refusals = new ArrayList<RpcError>();
        var losses = new ArrayList<RpcError>();
        Load load = cluster.startLoad(100, number -> number % 2 == 0 ? new Refused() : new Slow());
        load.onError(Refused.class, (_, error) -> refusals.add(error));
        load.onError(Slow.class, (_, error) -> losses.add(error));
        cluster.runFor(ofSeconds(1));
        cluster.crash("n0");
        LoadResult result = load.stop();

        assertEquals(result.failures(), refusals.size() + losses.size());
        assertEquals(RpcError.ABORT, refusals.getFirst().code());
        assertEquals(
                List.of(false),
                losses.stream().map(RpcError::isDefinite).distinct().toList());
    }

    @Test
    void aListenerThatThrowsFailsTheRunEvenAtTheLastReply() {
        Cluster<Server> cluster = simulator.cluster(1, Server::new);
        var broken = new AssertionError("a broken promise");
        Load load = cluster.startLoad(100, number -> number == 0 ? new Slow() : new Quick());
        load.onReply(Slow.class, (_, _) -> {
            throw broken;
        });
        cluster.runFor(ofMillis(200));

        SimulationFailure failure = assertThrows(SimulationFailure.class, load::stop);
        assertContains(failure.getMessage(), "a listener of the load threw", "a broken promise");
        assertSame(broken, failure.getCause());
    }

    @Test
    void misuseIsExplained() {
        Cluster<Server> cluster = simulator.cluster(1, Server::new);
        assertThrows(IllegalArgumentException.class, () -> cluster.startLoad(-1, _ -> new Quick()));
        assertThrows(IllegalArgumentException.class, () -> cluster.startLoad(List.of("n7"), 1, _ -> new Quick()));
        Load load = cluster.startLoad(10, _ -> new Quick());
        cluster.runFor(ofSeconds(1));
        LoadResult result = load.stop();

        assertContains(
                assertThrows(IllegalArgumentException.class, () -> result.second(1))
                        .getMessage(),
                "choose a period within");
        assertThrows(IllegalArgumentException.class, () -> result.utilisation("n7"));
        assertThrows(IllegalStateException.class, () -> load.setRate(5));
    }
}
