package sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import node.Node;
import node.Notice;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Incidents;
import sim.engine.Latency;
import sim.engine.SimulatedServer;
import sim.engine.TimedTransport;
import sim.engine.VirtualTime;
import sim.engine.Warning;
import sim.event.Recorder;
import sim.runtime.NodeEnded;
import sim.runtime.Randomness;

/** What the world holds against a node: messages to nobody, to a client that has gone, and too many of them. */
class MisconductTest {
    record Note(int number) implements Notice {}

    private static final class Receiver extends Node {
        Receiver() {
            on(Note.class, note -> {});
        }
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private static List<String> failures(Cluster<?> cluster) {
        return cluster.engine().incidents().failures().stream()
                .map(Incidents.Failure::text)
                .toList();
    }

    // ---- how much a node may send ----

    /** More than it may at once. */
    private static final int FLOOD = 100_001;

    /** Lets n0 run a script on an engine that records nothing. A cluster would take seconds to record a flood. */
    private static Engine runUnrecorded(Consumer<Node> script) {
        var randomness = new Randomness(1);
        var time = new VirtualTime(randomness.stream("ties"));
        var transport = TimedTransport.simulated(time, Latency.NONE, randomness);
        var engine = new Engine(new Engine.Config(1, List.of("n0", "n1")), time, transport, Recorder.NONE);
        var sender = new Receiver();
        engine.addServer("n0", new SimulatedServer<>(engine, "n0", () -> sender));
        engine.addServer("n1", new SimulatedServer<>(engine, "n1", Receiver::new));
        time.after(0, () -> {
            engine.startAll((id, error) -> fail(error));
            script.accept(sender);
            time.close();
        });
        assertDoesNotThrow(time::run);
        return engine;
    }

    @Test
    void aNodeThatSendsSoMuchAtOnceFloods() {
        runUnrecorded(sender -> assertThrows(NodeEnded.class, () -> {
            for (int i = 0; i < FLOOD; i++) sender.send("n1", new Note(i));
        }));
    }

    @Test
    void aNodeThatSendsAsMuchInALongTimeDoesNot() {
        var engine = runUnrecorded(sender -> {
            for (int i = 0; i < FLOOD; i++) {
                sender.send("n1", new Note(i));
                if (i % 100 == 0) sender.sleep(Duration.ofSeconds(1));
            }
        });
        assertEquals(FLOOD, engine.network().traffic().servers());
    }

    // ---- nobody there ----

    @Test
    void aMessageToNobodyIsNamed() {
        var cluster = simulator.cluster(2, Receiver::new);
        var node = cluster.node("n0");
        assertThrows(
                SimulationFailure.class,
                () -> cluster.execute(() -> {
                    node.send("n7", new Note(1));
                    node.send("n7", new Note(2));
                    node.sleep(Duration.ofSeconds(1));
                }));
        assertEquals(List.of("n0 sent a message to n7, which does not exist"), failures(cluster));
    }

    @Test
    void aReplyToAClientThatHasLeftIsWarnedOf() {
        var cluster = simulator.cluster(2, Receiver::new);
        var node = cluster.node("n0");
        var client = cluster.addClient(new Node() {});
        cluster.execute(() -> {
            node.send(client.id(), new Note(1));
            cluster.engine().clients().close(client.id());
            node.send(client.id(), new Note(2));
            node.sleep(Duration.ofSeconds(1));
        });
        assertEquals(List.of(), failures(cluster));
        assertEquals(
                List.of("late answer"),
                cluster.engine().incidents().warnings().keySet().stream()
                        .map(Warning::type)
                        .toList());
    }

    @Test
    void aNodeIsNotToBlameForWhatCameBehindASlowerMessage() {
        class Answering extends Node {
            {
                on(Note.class, (note, from) -> {
                    if (Envelope.isClient(from)) send(from, new Note(2));
                });
            }
        }
        var cluster = simulator.latency(Duration.ofSeconds(7)).cluster(2, Answering::new);
        var peer = cluster.node("n1");
        var client = cluster.addClient(new Node() {});
        long before = cluster.engine().network().traffic().all();
        cluster.execute(() -> {
            peer.send("n0", new Note(1));
            peer.sleep(Duration.ofSeconds(1));
            client.send("n0", new Note(1));
            peer.sleep(Duration.ofSeconds(5));
            cluster.engine().clients().close(client.id());
            peer.sleep(Duration.ofSeconds(5));
        });
        assertEquals(3, cluster.engine().network().traffic().all() - before); // the last one is the answer
        assertEquals(Map.of(), cluster.engine().incidents().warnings());
    }

    @Test
    void aMessageToAClientThatNeverWasIsTold() {
        var cluster = simulator.cluster(2, Receiver::new);
        var node = cluster.node("n0");
        assertThrows(SimulationFailure.class, () -> cluster.execute(() -> node.send("c999", new Note(1))));
        assertEquals(List.of("n0 sent a message to c999, which does not exist"), failures(cluster));
        assertEquals(Map.of(), cluster.engine().incidents().warnings());
    }
}
