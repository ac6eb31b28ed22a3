package bench.explain;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test puts one slip into a solution, and checks what the judge says about it. */
@Tag("long")
class WhyTest {
    @TempDir
    private Path folder;

    /** Returns the output with each run of white space as one space. */
    private String check(String solution, String right, String wrong, String options) throws IOException {
        Path original = Path.of("challenges", solution + ".java").toAbsolutePath();
        String text = Files.readString(original);
        assertTrue(text.contains(right), () -> original + " no longer contains " + right);
        String changed = text.replaceAll("(?m)^//SOURCES \\.\\./shared/.*", "")
                .replace("//SOURCES raft/", "//SOURCES ")
                .replace(right, wrong)
                .replace("currentTerm", "myTerm"); // Without this field, no step rule applies.
        Files.copy(Path.of("challenges/raft/Timeouts.java"), folder.resolve("Timeouts.java")); // 8a builds on it.
        Path file = Files.writeString(folder.resolve(original.getFileName()), changed);
        return Check.line("check " + options, file).out().replaceAll("\\s+", " ");
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '~', textBlock = """
        2  ~ counter++                        ~ counter = 7                              ~ `counter` (7) was set at line
        6a ~ buffer.put(op.key(), op.value()) ~ buffer.putIfAbsent(op.key(), op.value()) ~ did not store 702
        6a ~ store.putAll(buffer)             ~ if (buffer.size() > 9) store.putAll(buffer) ~ skipped `putAll()`
        8a ~ members().size() / 2 + 1         ~ members().size() / 2                     ~ came from `members().size() / 2`
        8a ~ leader = sender;                 ~ leader = sender; votedFor = null;        ~ `votedFor` (null) was set at line
        8a ~ votedFor == null ||              ~ votedFor != null &&                      ~ because `votedFor == null`
        """)
    void saysWhatTheSlipDid(String stage, String right, String wrong, String sentence) throws IOException {
        String out = check(stage, right, wrong, stage.equals("6a") ? "--strict" : "");
        assertTrue(out.contains(sentence), out);
    }

    @Test
    void aFieldThatWasReadInsteadOfTheStoreIsTracedToWhereItWasSet() {
        Path node = Path.of("tests", "bench", "explain", "nodes", "log-caches-empty-slot.java");

        String out = Check.line("check --strict 5b", node).out();

        assertTrue(out.contains("cache.putIfAbsent(name, found)"), out);
        assertFalse(out.contains("came from"), out);
    }

    @Test
    void aRunThatIsTooLongIsExplainedWithANote() throws IOException {
        String busy = "long sum = 0; for (int i = 0; i < 50_000; i++) { sum += i; } counter = sum";
        String out = check("2", "counter++", busy, "--node-count 1 --rate 5 --time-limit 1 --seed 1");
        assertTrue(out.contains("twice") && out.contains("too many steps to record"), out);
    }

    @Test
    void aMethodThatIsTooLargeIsExplainedWithANote() throws IOException {
        String large = "int x = 0;" + " x = x * x + 1;".repeat(2_000) + " counter = 7";
        String out = check("2", "counter++", large, "--node-count 1 --rate 5 --time-limit 1 --seed 1");
        assertTrue(out.contains("twice") && out.contains("could not record"), out);
    }
}
