package bench.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class TextBudgetTest {
    private static final List<String> TEXTS = List.of("a".repeat(5_000), "b".repeat(100), "c".repeat(2_000));

    @Test
    void textsThatFitAreKept() {
        assertEquals(OptionalInt.empty(), TextBudget.maxLength(TEXTS, 7_100));
    }

    @Test
    void theLongestTextsShareWhatTheOthersLeave() {
        assertEquals(OptionalInt.of(4_999), TextBudget.maxLength(TEXTS, 7_099));
        assertEquals(OptionalInt.of(1_000), TextBudget.maxLength(TEXTS, 2_100));
    }

    @Test
    void aTextThatWasCutSaysSo() {
        assertEquals("abc…", TextBudget.cut("abcd", 3));
        assertEquals("abc", TextBudget.cut("abc", 3));
    }
}
