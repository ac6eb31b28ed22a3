package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertEquals;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A story names the messages and changes that were wrong, and none that were right. */
class CulpritsTest {
    @TempDir
    Path folder;

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        challenges/variants/2-seeded.java --seed 1        | n0 -> c2 generate_ok 1767225600002-123372926
        challenges/variants/4-one-key-plain.java --seed 2 | n0 -> seq-kv read counter, \
                                                            seq-kv -> n0 error 20: key does not exist, n0 -> c2 read_ok 0
        tests/gallery/nodes/4-adds-twice.java --seed 3    | n1 value: 10 → 20, n1 -> c4 read_ok 20
        tests/gallery/nodes/5a-after-the-offset.java --time-limit 5 --rate 200 --seed 1 | n0 -> c5 poll_ok {9: [1 702]}
        """)
    void areWhatWasWrong(String run, String culprits) throws IOException {
        var out = folder.resolve("out.json");
        var words = new ArrayList<>(List.of("check", "--json", out.toString()));
        words.addAll(List.of(run.split(" ")));
        Check.run(words.toArray(String[]::new));
        var story = Json.MAPPER.readTree(Files.readString(out)).at("/runs/0/story");
        assertEquals(
                culprits.replaceAll(" +", " "),
                story.get("culprits")
                        .valueStream()
                        .map(culprit -> culprit.get("who").stringValue() + " "
                                + culprit.get("what").stringValue())
                        .collect(Collectors.joining(", ")));
    }
}
