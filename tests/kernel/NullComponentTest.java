package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.run.Outcome;
import bench.source.SourceProblem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NullComponentTest {
    private static Outcome sendNullAs(String type) throws SourceProblem {
        return ScriptedNode.run(ScriptedNode.with("""
            record Entry(%s oldValue) {}
            record Put(List<Entry> entries) implements node.Notice {}
            { on(Put.class, put -> { log("got " + put.entries()); }); }
            void handle() { send(id(), new Put(List.of(new Entry(null)))); }
            """.formatted(type)), "--node-count 1", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Long", "Map<String, Echo>"})
    void logNamesTheLineAndTheDeclarationOnce(String type) throws SourceProblem {
        List<String> advice = sendNullAs(type).log().stream()
                .filter(line -> line.contains("To accept"))
                .toList();

        assertEquals(
                List.of("n0: A.java:6: a message has null for Entry.oldValue. To accept null, declare the component as"
                        + " `Optional<"
                        + type + "> oldValue`."),
                advice);
    }

    @Test
    void advisedDeclarationAcceptsNull() throws SourceProblem {
        assertEquals(
                "n0: got [Entry[oldValue=Optional.empty]]",
                sendNullAs("Optional<Long>").log().getFirst());
    }
}
