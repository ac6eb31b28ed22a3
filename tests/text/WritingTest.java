package text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritingTest {
    @ParameterizedTest
    @CsvSource({
        "PT0.00414S, 4.1 ms, 0.004 s, 0.0041 s",
        "PT0.646S, 646 ms, 0.646 s, 0.646 s",
        "PT20S, 20.0 s, 20.000 s, 20 s"
    })
    void durations(Duration duration, String rounded, String seconds, String plain) {
        assertEquals(rounded, Durations.rounded(duration.toNanos()));
        assertEquals(seconds, Durations.seconds(duration.toNanos()));
        assertEquals(plain, Durations.plain(duration));
    }

    @ParameterizedTest
    @CsvSource({"read, reads", "key, keys", "reply, replies", "crash, crashes", "echo, echoes", "cas, cas"})
    void plurals(String noun, String plural) {
        assertEquals("1 " + noun, Plural.count(1, noun));
        assertEquals("0 " + plural, Plural.count(0, noun));
    }

    @Test
    void aBarStaysInItsCell() {
        var table = new MarkupTable(List.of("a", "b"), List.of(List.of("n0 | n1", "")));
        assertEquals(
                "[%autowidth,options=\"header\"]\n|===\n|a |b\n|n0 \\| n1 |\n|===\n", table.asciiDoc("%autowidth"));
        assertEquals("| a | b |\n| --- | --- |\n| n0 \\| n1 |  |\n", table.markdown());
    }
}
