package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import site.Course;
import testing.Matrix;

/** What the book says of a command is so, and what it says of a bound is short. */
class WordsTest {
    private static final Pattern CLAIM = Pattern.compile("`\\./jbang (check [^`]+)` (fails|passes)");
    private static final Pattern SHOWN =
            Pattern.compile("^\\$ \\./jbang (check \\S+)\n(.*?)^----$", Pattern.MULTILINE | Pattern.DOTALL);

    /** Nobody sees any sooner than these what a check comes to. */
    @Test
    void theReadmeShowsWhatItsCommandsPrint() throws IOException {
        var readme = Files.readString(Path.of("README.adoc"));
        var shown = SHOWN.matcher(readme).results().toList();
        assertEquals(2, shown.size(), "a check that passes, and one that fails");
        for (var console : shown)
            assertEquals(
                    withoutWallTime(console.group(2)),
                    withoutWallTime(Check.run(console.group(1).split(" ")).out()),
                    "./jbang " + console.group(1) + " prints it");
    }

    @Test
    void theTestsReadmeListsEveryFolder() throws IOException {
        List<String> listed = Pattern.compile("(?m)^\\|`(\\w+)`")
                .matcher(Files.readString(Path.of("tests/README.adoc")))
                .results()
                .map(row -> row.group(1))
                .toList();
        try (Stream<Path> files = Files.list(Path.of("tests"))) {
            Stream<Path> folders = files.filter(Files::isDirectory).map(Path::getFileName);
            assertEquals(folders.map(Path::toString).sorted().toList(), listed);
        }
    }

    private static String withoutWallTime(String printed) {
        return printed.strip().replaceAll("(?m) +\\d+\\.\\d$", "");
    }

    /** Whoever reads only these can say why a stage costs what it costs. */
    @Test
    void aBoundIsExplainedInTenSentences() throws IOException {
        var box = Pattern.compile("^\\*{4}\n(.*?)\n\\*{4}$", Pattern.MULTILINE | Pattern.DOTALL);
        int bounds = 0;
        for (var chapter : BookTest.chapters())
            for (var bound :
                    box.matcher(Files.readString(chapter.source())).results().toList()) {
                int sentences = bound.group(1).split("(?<=[.?!])\\s+").length;
                assertTrue(sentences <= 10, chapter.source() + " has a box of " + sentences + " sentences");
                bounds++;
            }
        assertTrue(bounds > 0, "no chapter has a box with its bound");
    }

    static Stream<Arguments> claims() throws IOException {
        var claims = new ArrayList<Arguments>();
        for (var page : Course.written(Path.of("")))
            for (var claim :
                    CLAIM.matcher(Files.readString(page.source())).results().toList())
                claims.add(Arguments.of(claim.group(1), claim.group(2)));
        return Matrix.covering(claims, claim -> List.of(String.valueOf(claim.get()[1]))).stream();
    }

    @Tag("long")
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("claims")
    void aCommandDoesWhatIsSaidOfIt(String command, String does) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        words.add("--no-story");
        if (!command.contains("--seed")) words.addAll(List.of("--seeds", "3")); // a reader's twenty take long
        var check = Check.run(words.toArray(String[]::new));
        assertEquals(does.equals("fails") ? 1 : 0, check.exit(), check::out);
    }
}
