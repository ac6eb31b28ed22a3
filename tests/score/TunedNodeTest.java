package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.support.UserError;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TunedNodeTest {
    @TempDir
    private Path folder;

    private TunedNode node;

    @BeforeEach
    void writeNode() throws IOException {
        Files.createDirectory(folder.resolve("parts"));
        Files.writeString(folder.resolve("parts/Base.java"), """
            class Base {
                static final long LIMIT = 1_000L;
                Duration period() { return Duration.ofMillis(1); }
            }
            """);
        Path file = Files.writeString(folder.resolve("Mine.java"), """
            \uFEFF//SOURCES ../shared/node/*.java parts/Base.java
            class Mine extends Base {
                // static final int FANOUT = 9;
                static final String TEXT = "static final int QUOTED = 1;";
                static final int FANOUT = 4;
                final double share = 0.5;
                int counter = 0;
                Duration period() { return java.time.Duration.ofSeconds(2); }
            }
            """.replace("\n", "\r\n"));
        node = new TunedNode(file);
    }

    private static String describe(TunedNode node) {
        return node.constants().stream()
                .map(constant -> constant.name() + "=" + constant.describe(constant.value()))
                .collect(Collectors.joining(", "));
    }

    @Test
    void findsConstantsButNoCommentsStringsOrState() {
        assertEquals("FANOUT=4, share=0.5, period=2000 ms, LIMIT=1000", describe(node));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FANOUT | 12   | FANOUT=12, share=0.5, period=2000 ms, LIMIT=1000
        share  | 0.25 | FANOUT=4, share=0.25, period=2000 ms, LIMIT=1000
        period | 0.5  | FANOUT=4, share=0.5, period=0.5 ms, LIMIT=1000
        LIMIT  | 7    | FANOUT=4, share=0.5, period=2000 ms, LIMIT=7
        """)
    void aCopyDiffersInOneConstant(String name, BigDecimal value, String expected) throws IOException {
        Path copy = node.write(
                folder.resolve("copy"), "Mine.java", node.constant(name).orElseThrow(), value);

        assertEquals(expected, describe(new TunedNode(copy)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        period                 | [500, 1000, 2000, 3000, 4000, 8000]
        period=1s,50ms,50,0.5  | [0.5, 50, 1000]
        period=80..1s          | [80, 100, 200, 500, 1000]
        share=0.1..1           | [0.1, 0.2, 0.5, 1]
        FANOUT=0..3            | [0, 1, 2, 3]
        """)
    void readsValuesAndRanges(String typed, String expected) {
        assertEquals(expected, values(typed).toString());
    }

    @ParameterizedTest
    @CsvSource({"FANOUT=1.5", "FANOUT=3000000000", "FANOUT=2s", "FANOUT=", "period=5..1"})
    void refusesWhatTheConstantCannotHold(String typed) {
        assertThrows(UserError.class, () -> values(typed));
    }

    private List<BigDecimal> values(String typed) {
        SweepArgument argument = SweepArgument.parse(List.of(typed.split(","))).getFirst();
        return ConstantValues.of(node.constant(argument.name()).orElseThrow(), argument.values());
    }
}
