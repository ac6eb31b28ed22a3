package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertEquals;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;

/**
 * Pins the layout of explanations: the replay command at the end of each file in {@code texts} prints that file again,
 * byte for byte. To test what an explanation blames, add a case to {@link BlameTest} instead.
 *
 * <p>{@code WRITE_STORIES=1 ./jbang test StoriesTest} rewrites the files. Review the result with {@code git diff}.
 */
@Tag("long")
class StoriesTest {
    private static final Path TEXTS = Path.of("tests", "bench", "explain", "story", "texts");
    private static final boolean REWRITE = System.getenv("WRITE_STORIES") != null;

    static Stream<Path> texts() throws IOException {
        return Matrix.named(Files.list(TEXTS).sorted().toList(), ".*cas-", ".*two-").stream();
    }

    @ParameterizedTest
    @MethodSource("texts")
    void replayPrintsTheSameText(Path text) throws IOException {
        List<String> expected = Files.readAllLines(text);
        Check check = Check.run(PrintedExplanation.replayIn(expected));
        String printed = String.join("\n", PrintedExplanation.in(check));
        if (REWRITE) {
            Files.writeString(text, printed + "\n");
        } else {
            assertEquals(String.join("\n", expected), printed);
        }
    }
}
