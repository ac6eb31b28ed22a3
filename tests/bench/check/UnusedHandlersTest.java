package bench.check;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure names a handler for a request that only another workload's clients send. */
class UnusedHandlersTest {
    private static final String COUNTER = """
        import node.*;
        final class Counter extends Node {
            record Add(long delta) implements Request<AddOk> {}
            record AddOk() {}
            record Read() implements Request<ReadOk> {}
            record ReadOk(long value) {}
            record Topology() implements Request<TopologyOk> {}
            record TopologyOk() {}
            record Broadcast(long sum) implements Notice {}
            long sum;
            Counter() {
                on(Topology.class, m -> { send(peers().getFirst(), new Broadcast(sum)); return new TopologyOk(); });
                on(Broadcast.class, m -> {});
                // on(Echo.class, m -> new EchoOk());
                on(Add.class, m -> { sum += m.delta(); return new AddOk(); });
                on(Read.class, m -> new ReadOk(sum));
            }
            void main() { serve(); }
        }
        """;

    @TempDir
    private Path folder;

    private Check check(int nodes) throws IOException {
        Path file = Files.writeString(folder.resolve("Counter.java"), COUNTER);
        return Check.line("check -w g-counter --time-limit 3 --seed 1 --no-story --node-count " + nodes, file);
    }

    @Test
    void aFailureNamesTheHandlerButNotOneForTheNodesOwnMessage() throws IOException {
        check(2).failsWith("note: the handler for `topology` at Counter.java:12 never ran, because the g-counter")
                .omits("`broadcast`")
                .omits("`echo`")
                .omits("`add` at");
    }

    @Test
    void aPassDoesNot() throws IOException {
        check(1).passes().omits("never ran");
    }
}
