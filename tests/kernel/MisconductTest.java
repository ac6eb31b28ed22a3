package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.source.Guard.NodeEnded;
import bench.world.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Notice;
import org.junit.jupiter.api.Test;

/** What the world holds against a node: messages to nobody, to a client that has gone, and too many of them. */
class MisconductTest {
    record Note(int number) implements Notice {}

    private static final class Receiver extends Lab.Member {
        Receiver() {
            on(Note.class, note -> {});
        }
    }

    private static Lab lab(String options) {
        return new Lab("--node-count 2 " + options, 1);
    }

    // ---- how much a node may send ----

    /** More than it may at once. */
    private static final int FLOOD = 100_001;

    @Test
    void aNodeThatSendsSoMuchAtOnceFloods() {
        var lab = lab("--node-count 2 --rate 0");
        var sender = lab.settle("n0");
        lab.settle("n1", new Receiver());
        lab.run(() -> assertThrows(NodeEnded.class, () -> {
            for (int i = 0; i < FLOOD; i++) sender.send("n1", new Note(i));
        }));
    }

    @Test
    void aNodeThatSendsAsMuchInALongTimeDoesNot() {
        var lab = lab("--node-count 2 --rate 0");
        var sender = lab.settle("n0");
        lab.settle("n1", new Receiver());
        lab.run(() -> {
            for (int i = 0; i < FLOOD; i++) {
                sender.send("n1", new Note(i));
                if (i % 100 == 0) sender.sleep(Duration.ofSeconds(1));
            }
        });
        assertEquals(FLOOD, lab.world.network().traffic().servers());
    }

    // ---- nobody there ----

    @Test
    void aMessageToNobodyIsNamed() {
        var lab = lab("");
        var node = lab.settle("n0");
        lab.run(() -> {
            node.send("n7", new Note(1));
            node.send("n7", new Note(2));
            node.sleep(Duration.ofSeconds(1));
        });
        assertEquals(Set.of("n0 sent a message to n7, which does not exist"), lab.world.failures());
    }

    @Test
    void aReplyToAClientThatHasLeftIsWarnedOf() {
        var lab = lab("");
        var node = lab.settle("n0");
        lab.settle("c5");
        lab.run(() -> {
            node.send("c5", new Note(1));
            lab.world.remove("c5");
            node.send("c5", new Note(2));
            node.sleep(Duration.ofSeconds(1));
        });
        assertEquals(Set.of(), lab.world.failures());
        assertEquals(
                List.of("late answer"),
                lab.world.warnings().keySet().stream().map(Warning::type).toList());
    }

    @Test
    void aNodeIsNotToBlameForWhatCameBehindASlowerMessage() {
        var lab = lab("--latency 7000");
        class Answering extends Lab.Member {
            {
                on(Note.class, (note, from) -> {
                    if (from.equals("c5")) send("c5", new Note(2));
                });
            }
        }
        lab.settle("n0", new Answering());
        var peer = lab.settle("n1");
        var client = lab.settle("c5");
        lab.run(() -> {
            peer.send("n0", new Note(1));
            peer.sleep(Duration.ofSeconds(1));
            client.send("n0", new Note(1));
            peer.sleep(Duration.ofSeconds(5));
            lab.world.remove("c5");
            peer.sleep(Duration.ofSeconds(5));
        });
        assertEquals(3, lab.world.network().traffic().all()); // the last one is the answer
        assertEquals(Map.of(), lab.world.warnings());
    }

    @Test
    void aMessageToAClientThatNeverWasIsTold() {
        var lab = lab("");
        var node = lab.settle("n0");
        lab.run(() -> node.send("c999", new Note(1)));
        assertEquals(Set.of("n0 sent a message to c999, which does not exist"), lab.world.failures());
        assertEquals(Map.of(), lab.world.warnings());
    }
}
