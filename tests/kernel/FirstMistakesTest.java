package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FirstMistakesTest {
    private static final String NODE = """
        import node.*;
        class Mine extends Node {
            record Gossip(int value) implements Notice {}
            record Add(int value) implements Request<AddOk> {}
            record AddOk() {} static class Bean implements Notice {}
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
        send(id(), new Add(1));                | send() takes a record that implements Notice, but Add is not one
        on(Add.class, add -> { id(); });       | the handler of Add must return its reply
        on(Add.class, this::add);              | the handler of Add must return its reply
        on(Add.class, add -> id().isEmpty());  | the handler of a Request must return the reply
        on(Gossip.class, gossip -> { return new AddOk(); }); | the handler returns a reply, but Gossip is not a Request
        on(Add.class, (_, from) -> log(from)); | the handler of a Request must return the reply
        send(id(), new Bean());                | every message and every reply must be a record, but Bean is not one
        send(id(), "text");                    | every message and every reply must be a record, but String is not one
        on(Bean.class, bean -> { id(); });     | every message and every reply must be a record, but Bean is not one
        record Ask() implements Request<Bean> {} | every message and every reply must be a record, but Bean is not one
        record Ask() implements Request<Long> {} | every message and every reply must be a record, but Long is not one
        """)
    void aMisuseOfTheKernelGetsOneSentenceAndItsLine(String statement, String sentence) {
        String error = errorOf(statement);

        assertContains(error, "3c.java:6: " + sentence, statement);
        assertEquals(2, error.lines().count(), error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (add.value() > 0) { return new AddOk(); }",
                "if (add.value() > 0) { return; } return new AddOk();"
            })
    void aReplyThatIsMissingOnOnePathGetsNoListOfOverloads(String body) {
        String error = errorOf("on(Add.class, add -> { " + body + " });");

        assertContains(error, "on every path");
        assertFalse(error.contains("not applicable"), error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Kv<Long> store;                             | import kv.Kv;
        Object store = Kv.LIN;                      | import kv.Kv;
        Await<Long> result;                         | import node.Loop.Await;
        Object nodes = JsonNodeFactory.instance.nullNode(); | import tools.jackson.databind.node.JsonNodeFactory;
        @JsonTypeInfo class Local {}                | import com.fasterxml.jackson.annotation.JsonTypeInfo;
        node.Kv<Long> store;                        | import kv.Kv;
        com.fasterxml.jackson.databind.node.TextNode text; | Jackson 3
        com.fasterxml.jackson.databind.node.TextNode text; | import tools.jackson.databind.node.StringNode;
        Object one = 1; if (one instanceof int i) {} | does not support //PREVIEW
        """)
    void anUnknownClassOrFeatureGetsItsRemedy(String statement, String remedy) {
        assertContains(errorOf(statement), remedy);
    }

    @Test
    void aWildcardImportOfJackson2IsNamed() {
        var source = new NodeSource(Path.of("A.java"), "import com.fasterxml.jackson.databind.*; class A {}");

        assertContains(assertThrows(SourceProblem.class, source::load).getMessage(), "tools.jackson.databind");
    }

    @ParameterizedTest
    @ValueSource(strings = {"int code = RpcError.TIMEOT;", "Dispatcher hidden;", "Outbox outbox;"})
    void noImportIsOfferedThatWouldNotHelp(String statement) {
        String error = errorOf(statement);

        assertFalse(error.contains("import"), error);
    }

    @Test
    void anyOtherErrorIsTheCompilers() {
        assertContains(errorOf("send(7, new Gossip(1));"), "int cannot be converted to java.lang.String");
    }
}
