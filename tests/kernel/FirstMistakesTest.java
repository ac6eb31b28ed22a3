package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstMistakesTest {
    private static final String NODE = """
        import node.*;
        class Mine extends Node {
            record Gossip(int value) implements Notice {}
            record Add(int value) implements Request<AddOk> {}
            record AddOk() {}
            Mine() { %s }
            void add(Add request) {}
        }
        """;

    private static String errorOf(String statement) {
        var source = new NodeSource(Path.of("3c.java"), NODE.formatted(statement));
        return assertThrows(SourceProblem.class, source::load).getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rpc(id(), new Gossip(1));              | rpc() waits for a reply, but Gossip is not a Request
        retry(() -> rpc(id(), new Gossip(1))); | rpc() waits for a reply, but Gossip is not a Request
        send(id(), new Add(1));                | send() expects no reply, but Add is not a Notice
        on(Add.class, add -> { id(); });       | Add is not a Notice, so its handler must return the reply
        on(Add.class, this::add);              | Add is not a Notice, so its handler must return the reply
        on(Add.class, (_, from) -> log(from)); | the handler of a Request must return the reply
        """)
    void aMisuseOfTheKernelGetsOneSentenceAndItsLine(String statement, String sentence) {
        String error = errorOf(statement);

        assertContains(error, "3c.java:6: " + sentence, statement);
        assertEquals(2, error.lines().count(), error);
    }

    @Test
    void anyOtherErrorIsTheCompilers() {
        assertContains(errorOf("send(7, new Gossip(1));"), "int cannot be converted to java.lang.String");
    }
}
