package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** n0 and n1 each take a lock after two grants, which their peers give to anybody. The pings have no part in it. */
class BrokenInvariantTest {
    private static final String NODE = """
        import java.time.Duration;
        import java.util.*;
        import node.*;

        final class LockNode extends Node {
            record Echo(String echo) implements Request<EchoOk> {}
            record EchoOk(String echo) {}
            record Grant() implements Notice {}
            record Ping() implements Notice {}

            private final Set<String> grants = new HashSet<>();
            private int pings;

            LockNode() {
                on(Echo.class, request -> new EchoOk(request.echo()));
                on(Ping.class, (Ping ping, String sender) -> { pings++; });
                on(Grant.class, this::receiveGrant);
                every(Duration.ofMillis(400), () -> peers().forEach(this::greet));
            }

            void greet(String peer) {
                send(peer, new Ping());
                if (!peer.equals("n2")) {
                    send(peer, new Grant());
                }
            }

            void receiveGrant(Grant grant, String sender) {
                grants.add(sender);
                if (grants.size() == 2) {
                    %s
                }
            }
        }
        """;

    @TempDir
    private Path folder;

    private String explain(String statement) throws IOException {
        Path file = Files.writeString(folder.resolve("1-lock.java"), NODE.formatted(statement));
        Check check = Check.run("check", file.toString(), "--node-count", "3", "--rate", "30", "--seed", "1");
        assertEquals(1, check.exit(), check::toString);
        return check.out();
    }

    private static List<String> markedMessages(String explanation) {
        return explanation
                .lines()
                .filter(line -> line.matches(">.* n\\d -> n\\d .*"))
                .map(line -> line.replaceAll(".* (n\\d -> n\\d) +(\\w+).*", "$1 $2"))
                .sorted()
                .toList();
    }

    @Test
    void eachDeclarationComesWithTheMessagesThatItCounted() throws IOException {
        String out = explain("new Invariants(this).agree(\"owner of the lock\", id());");

        assertTrue(out.matches("(?s).*n[01] and n[01] were both \"owner of the lock\".*"), out);
        assertTrue(out.matches("(?s).*Fields read .* grants +\\[n\\d, n\\d] +since .*"), out);
        assertEquals(
                List.of("n0 -> n1 grant", "n1 -> n0 grant", "n2 -> n0 grant", "n2 -> n1 grant"),
                markedMessages(out),
                out);
    }

    @Test
    void aFailedAssertionComesWithTheMessagesThatItCounted() throws IOException {
        String out = explain("assert id().equals(\"n0\") : \"only n0 may own the lock\";");

        assertEquals(List.of("n0 -> n1 grant", "n2 -> n1 grant"), markedMessages(out), out);
    }
}
