package sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import node.Node;
import node.Notice;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.runtime.NodeOutput;

class NodeOutputTest {
    record Tick() implements Notice {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final ByteArrayOutputStream rest = new ByteArrayOutputStream();
    private final PrintStream out = NodeOutput.stdoutOver(new PrintStream(rest, true));

    /** Whoever prints before, between and after its awaits. */
    private final class Printer extends Node {
        Printer() {
            on(Tick.class, m -> {
                out.print(id());
                sleep(Duration.ofMillis(5));
                out.println(" ticks");
                out.println("é\nand more");
            });
        }
    }

    @Test
    void whatNodesPrintIsInTheirLogsByTheLine() {
        var cluster = simulator.cluster(2, Printer::new);
        var one = cluster.node("n0");
        var two = cluster.node("n1");
        cluster.execute(() -> {
            one.send("n1", new Tick());
            two.send("n0", new Tick());
            one.sleep(Duration.ofSeconds(1));
        });
        assertEquals(
                List.of("n0: and more", "n0: n0 ticks", "n0: é", "n1: and more", "n1: n1 ticks", "n1: é"),
                cluster.log().stream().sorted().toList());
        assertEquals("", rest.toString());
    }

    /** Their handlers run on one thread, one after the other. */
    @Test
    void halfALineIsItsOwnNodes() {
        class Half extends Node {
            Half() {
                on(Tick.class, m -> out.print("<" + id() + ">"));
            }
        }
        var cluster = simulator.cluster(2, Half::new);
        var one = cluster.node("n0");
        var two = cluster.node("n1");
        cluster.execute(() -> {
            one.send("n1", new Tick());
            two.send("n0", new Tick());
            one.send("n1", new Tick());
            one.sleep(Duration.ofSeconds(1));
            cluster.engine().flushLogs();
        });
        assertEquals(List.of("n0: <n0>", "n1: <n1><n1>"), cluster.log());
    }

    @Test
    void whatOthersPrintGoesOn() {
        out.print("for ");
        out.println("all");
        out.flush();
        assertEquals("for all\n", rest.toString());
    }
}
