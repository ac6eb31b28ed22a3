package kernel;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import node.Json;
import node.Loop;
import node.Message;
import node.Node;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.Cluster;
import sim.Simulator;
import sim.engine.Engine;
import sim.engine.Latency;
import sim.engine.SimulatedServer;
import sim.engine.TimedTransport;
import sim.engine.VirtualTime;
import sim.event.Recorder;
import sim.runtime.Randomness;
import tools.jackson.databind.node.ObjectNode;

/** When a node does what it does by itself: to the millisecond, and over times that no process is to wait for. */
class TimersTest {
    record Ping() implements Request<PingOk> {}

    record PingOk() {}

    record Quick() implements Request<QuickOk> {}

    record QuickOk() {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final List<String> events = new ArrayList<>();
    private Cluster<Node> cluster;
    private Loop loop;
    private long startNanos;

    /** Starts the nodes as n0, n1 and so on, and returns n0. */
    private Node start(Node... nodes) {
        cluster = simulator.cluster(nodes.length, List.of(nodes).iterator()::next);
        loop = cluster.engine().loop();
        startNanos = loop.nanoTime();
        return nodes[0];
    }

    /** Unlike a cluster, an engine sends no init, records no message, and lets a node survive its exceptions. */
    private void runOnEngine(List<Node> nodes, Consumer<Engine> script) {
        var randomness = new Randomness(1);
        loop = new VirtualTime(randomness.stream("ties"));
        var ids = IntStream.range(0, nodes.size()).mapToObj(i -> "n" + i).toList();
        var transport = TimedTransport.simulated(loop, Latency.NONE, randomness);
        var engine = new Engine(new Engine.Config(1, ids), loop, transport, Recorder.NONE);
        for (var id : ids) {
            engine.addServer(id, new SimulatedServer<>(engine, id, () -> nodes.get(ids.indexOf(id))));
            engine.start(id);
        }
        loop.after(0, () -> {
            script.accept(engine);
            loop.close();
        });
        assertDoesNotThrow(loop::run);
        assertEquals(List.of(), engine.incidents().failures());
    }

    private double millis() {
        return (loop.nanoTime() - startNanos) / 1e6;
    }

    private void note(String what) {
        events.add(Math.round(millis()) + " " + what);
    }

    /** Lets {@code task} run beside the test until {@code duration} has passed. */
    private void runFor(Duration duration, Node node, Runnable task) {
        cluster.execute(() -> {
            node.go(task);
            node.sleep(duration);
        });
    }

    // ---- sleep, go, every ----

    @Test
    void aSleepOfNoTimeOrLessEndsAtOnce() {
        var node = start(new Node() {});
        cluster.execute(() -> {
            node.sleep(Duration.ZERO);
            note("zero");
            node.sleep(Duration.ofMillis(-3));
            note("negative");
        });
        assertEquals(List.of("0 zero", "0 negative"), events);
    }

    @Test
    void goDoesNotHoldUpWhoStartsIt() {
        var node = start(new Node() {});
        cluster.execute(() -> {
            node.go(() -> {
                note("begun");
                node.sleep(Duration.ofMillis(10));
                note("done");
            });
            note("on");
            node.sleep(Duration.ofSeconds(1));
        });
        assertEquals(List.of("0 on", "0 begun", "10 done"), events);
    }

    @Test
    void everyBeginsWithTheInit() {
        class Ticking extends Node {
            Ticking() {
                every(Duration.ofMillis(100), () -> note("tick"));
            }

            void join(String id) {
                initialise(id, List.of(id));
            }
        }
        var node = new Ticking();
        runOnEngine(List.of(node), engine -> {
            var clock = engine.clients().open("c0", new Node() {});
            clock.sleep(Duration.ofSeconds(1));
            node.join("n0");
            clock.sleep(Duration.ofMillis(250));
        });
        assertEquals(List.of("1100 tick", "1200 tick"), events);
    }

    @Test
    void atMostEveryCountsTheTasksOwnTimeAlsoWhereItThrows() {
        var takesMillis = new ArrayDeque<>(List.of(30, 250, 0, 0));
        class Ticking extends Node {
            Ticking() {
                atMostEvery(Duration.ofMillis(100), () -> {
                    note("tick");
                    sleep(Duration.ofMillis(takesMillis.remove()));
                    throw new IllegalStateException("on purpose");
                });
            }

            void join(String id) {
                initialise(id, List.of(id));
            }
        }
        var node = new Ticking();
        runOnEngine(List.of(node), engine -> {
            var clock = engine.clients().open("c0", new Node() {});
            node.join("n0");
            clock.sleep(Duration.ofMillis(500));
        });
        assertEquals(List.of("0 tick", "100 tick", "350 tick", "450 tick"), events);
    }

    // ---- retry ----

    private static RpcError timeout() {
        return new RpcError(RpcError.TIMEOUT, "no");
    }

    /** Pauses of 50, 100, 200, 400, 800, 1600, 2000, 2000, ... ms, each shortened by up to a half. */
    @Test
    void retryPausesTwiceAsLongEachTimeUpToTwoSeconds() {
        var node = start(new Node() {});
        var times = new ArrayList<Double>();
        runFor(
                Duration.ofMinutes(1),
                node,
                () -> node.retry(() -> {
                    times.add(millis());
                    throw timeout();
                }));
        var longest = List.of(50, 100, 200, 400, 800, 1600, 2000, 2000, 2000);
        for (int i = 0; i < longest.size(); i++) {
            double pause = times.get(i + 1) - times.get(i);
            assertTrue(pause >= longest.get(i) / 2 && pause <= longest.get(i), "pause " + i + " of " + pause + " ms");
        }
        assertTrue(times.size() >= 35 && times.size() <= 65, times.size() + " tries in a minute");
    }

    @Test
    void retriesDoNotKeepStep() {
        var node = start(new Node() {});
        var eighth = new ArrayList<Long>();
        runFor(Duration.ofSeconds(20), node, () -> {
            for (int i = 0; i < 20; i++) {
                var tries = new AtomicInteger();
                node.go(() -> node.retry(() -> {
                    if (tries.incrementAndGet() == 8) eighth.add(Math.round(millis()));
                    throw timeout();
                }));
            }
        });
        assertEquals(20, eighth.size());
        assertTrue(eighth.stream().distinct().count() > 15, () -> "all at once: " + eighth);
    }

    @Test
    void retryLetsADefectThrough() {
        var node = start(new Node() {});
        cluster.execute(() -> assertThrows(ArithmeticException.class, () -> node.retry(() -> 1 / 0)));
        assertEquals(0, millis());
    }

    // ---- rpc ----

    private static Node answeringAfter(Duration duration) {
        return answering(() -> duration);
    }

    private static Node answering(Supplier<Duration> after) {
        return new Node() {
            {
                on(Ping.class, m -> {
                    sleep(after.get());
                    return new PingOk();
                });
                on(Quick.class, m -> new QuickOk());
            }
        };
    }

    /** A peer that is cut off for 40 s costs a few dozen messages, not thousands. */
    @Test
    void retryingAnRpcIsNoStorm() {
        var node = start(new Node() {}, answeringAfter(Duration.ofDays(1)));
        runFor(Duration.ofSeconds(40), node, () -> node.retry(() -> node.rpc("n1", new Ping())));
        long messages = cluster.engine().network().traffic().servers();
        assertTrue(messages >= 13 && messages <= 25, messages + " messages");
    }

    /** Where every answer takes longer than the first timeout, one that came too late says how long to wait. */
    @Test
    void aTimeoutGrowsWithTheWayThereAndBack() {
        simulator.latency(Duration.ofMillis(1_200));
        var asker = start(new Node() {}, answeringAfter(Duration.ZERO));
        cluster.execute(() -> {
            assertThrows(RpcError.class, () -> asker.rpc("n1", new Ping()));
            asker.sleep(Duration.ofSeconds(1));
            assertEquals(new PingOk(), asker.rpc("n1", new Ping()));
        });
    }

    /** Else who asks often and patiently would hold all answers of the last seconds. */
    @Test
    void aTimeoutThatIsStillToComeKeepsNoAnswerInMemory() {
        var answer = new AtomicReference<WeakReference<ObjectNode>>();
        var asker = new Node() {
            @Override
            protected <R extends Record> R read(ObjectNode body, Class<R> type) {
                answer.compareAndSet(null, new WeakReference<>(body));
                return super.read(body, type);
            }
        };
        runOnEngine(List.of(asker, answeringAfter(Duration.ZERO)), engine -> {
            engine.startAll((id, error) -> fail(error));
            for (int i = 0; i < 2; i++) asker.rpc("n1", new Ping(), Duration.ofHours(1)); // the last may linger
            System.gc();
            assertNull(answer.get().get());
        });
    }

    /** The first answer may be late for once too: a guess stands for what was usual before it. */
    @Test
    void oneLateAnswerDoesNotMakeTheNextTimeoutLong() {
        simulator.latency(Duration.ofMillis(10_000));
        var asker = start(new Node() {}, answeringAfter(Duration.ZERO));
        cluster.execute(() -> {
            assertThrows(RpcError.class, () -> asker.rpc("n1", new Ping()));
            asker.sleep(Duration.ofSeconds(20));
            double asked = millis();
            assertThrows(RpcError.class, () -> asker.rpc("n1", new Ping()));
            assertEquals(4_000, millis() - asked, 1);
        });
    }

    /** However quick it was before. */
    @Test
    void aPeerThatHasBecomeSlowIsSoonWaitedFor() {
        var pace = new AtomicReference<>(Duration.ofMillis(1));
        var asker = start(new Node() {}, answering(pace::get));
        cluster.execute(() -> {
            asker.rpc("n1", new Ping());
            asker.sleep(Duration.ofSeconds(1));
            pace.set(Duration.ofMillis(1_500));
            assertThrows(RpcError.class, () -> asker.rpc("n1", new Ping()));
            asker.sleep(Duration.ofSeconds(1));
            assertEquals(new PingOk(), asker.rpc("n1", new Ping()));
        });
    }

    /** A peer may answer one question at once all the time, and take long for another. */
    @Test
    void whatIsQuicklyAnsweredSaysNothingOfOtherQuestions() {
        var asker = start(new Node() {}, answeringAfter(Duration.ofMillis(1_500)));
        cluster.execute(() -> {
            asker.go(() -> {
                while (true) {
                    asker.rpc("n1", new Quick());
                    asker.sleep(Duration.ofMillis(200));
                }
            });
            asker.retry(() -> asker.rpc("n1", new Ping()));
            assertTrue(millis() < 5_000, millis() + " ms");
        });
    }

    /** A peer that stood still for a while answers all it was asked at once: that is one delay, not many. */
    @Test
    void manyAnswersThatAreLateTogetherDoNotEither() {
        simulator.latency(Duration.ofMillis(10_000));
        var asker = start(new Node() {}, answeringAfter(Duration.ZERO));
        cluster.execute(() -> {
            for (int i = 0; i < 8; i++) asker.go(() -> asker.rpc("n1", new Ping(), Duration.ofMinutes(1)));
            asker.sleep(Duration.ofSeconds(20).plusMillis(1));
            double asked = millis();
            assertThrows(RpcError.class, () -> asker.rpc("n1", new Ping()));
            assertEquals(4_000, millis() - asked, 1);
        });
    }

    /** Of four peers some take a second and a half for an answer, and the others no time. */
    @ParameterizedTest
    @CsvSource({"0, 2000", "2, 2000", "3, 3000", "4, 3000"})
    void theMedianTimeoutGrowsOnlyWhereMostAreSlow(int slowPeers, long expectedMillis) {
        var nodes = new Node[5];
        nodes[0] = new Node() {};
        for (int i = 1; i <= 4; i++) nodes[i] = answeringAfter(Duration.ofMillis(i <= slowPeers ? 1_500 : 0));
        var asker = start(nodes);
        cluster.execute(() -> {
            for (var peer : asker.peers()) asker.rpc(peer, new Ping());
        });
        assertEquals(expectedMillis, asker.medianTimeout(Ping.class).toMillis(), 5);
    }

    // ---- whom a node answers ----

    private static final class Slow extends Node {
        Slow() {
            whenInitialised(() -> sleep(Duration.ofSeconds(6)));
        }
    }

    /** Whoever starts a node waits longer than clients do. */
    @Test
    void initIsAnsweredHoweverLate() {
        runOnEngine(List.of(new Slow()), engine -> {
            var starter = engine.clients().open("c0", new Node() {});
            assertEquals(
                    new Node.InitOk(), starter.rpc("n0", new Node.Init("n0", List.of("n0")), Duration.ofSeconds(10)));
        });
    }

    /** It waits from the moment when its request came, not from when the node got to it. */
    @ParameterizedTest
    @CsvSource({"3800, 1", "4000, 0"})
    void aClientThatWaitedForItsTurnHasLessPatienceLeft(long waitedMillis, long answers) {
        var node = start(answeringAfter(Duration.ofSeconds(1)));
        var body = (ObjectNode) Json.MAPPER.readTree("{\"type\": \"ping\", \"msg_id\": 1}");
        var request = new Message(cluster.client("n0").id(), "n0", body);
        var traffic = cluster.engine().network().traffic();
        long before = traffic.all();
        cluster.execute(() -> node.receive(request, loop.nanoTime() - waitedMillis * 1_000_000));
        assertEquals(answers, traffic.all() - before);
    }
}
