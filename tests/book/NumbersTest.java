package book;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import site.Numbers;

/** The numbers in a page come from the scores and from the code. */
class NumbersTest {
    private static final Path CHAPTER = Path.of("challenges", "1.adoc");

    @TempDir
    Path folder;

    private Path bookWith(String line) throws IOException {
        Path root = SmallBook.in(folder, line);
        SmallBook.addScores(root);
        return root;
    }

    @Test
    void figuresAreRoundedAndUnknownNamesAreLeftOut() throws IOException {
        Path root = bookWith("{answer-servers} {two-words-servers} {answer-max} {answer-ok} {bound} {answer-lag}");
        assertEquals(
                Map.of(
                        "answer-servers", "1.23",
                        "two-words-servers", "0.029",
                        "answer-max", "448",
                        "answer-ok", "99.5",
                        "bound", "0.40"),
                Numbers.of(root, CHAPTER));
    }

    @Test
    void constantsOfSolutionsAndVariantsAreNumbers() throws IOException {
        Path root = bookWith("{answer-batch-interval} {answer-page-size} {two-words-idle-time} {answer-local}");
        Files.writeString(root.resolve("challenges/1.java"), """
            class Solution {
                private static final Duration BATCH_INTERVAL = Duration.ofMillis(350); // a comment
                static final long PAGE_SIZE = 1_000L;

                void method() {
                    int local = 1;
                }
            }
            """);
        Files.writeString(
                root.resolve("challenges/variants/1-two-words.java"),
                "    Duration idleTime = Duration.ofSeconds(2);\n");
        assertEquals(
                Map.of("answer-batch-interval", "350", "answer-page-size", "1000", "two-words-idle-time", "2000"),
                Numbers.of(root, CHAPTER));
    }

    @Test
    void aConstantDoesNotReplaceAMeasuredFigure() throws IOException {
        Path root = bookWith("{answer-max}");
        Files.writeString(root.resolve("challenges/1.java"), "    static final int MAX = 7;\n");
        assertEquals(Map.of("answer-max", "448"), Numbers.of(root, CHAPTER));
    }

    @Test
    void aPublishedFigureIsQuotedAsItsAuthorGaveIt() throws IOException {
        Path root = bookWith("{5b-published-servers} {3d-published-p50} {published-servers}");
        assertEquals(Map.of("5b-published-servers", "12.2", "3d-published-p50", "181"), Numbers.of(root, CHAPTER));
    }

    @Test
    void anyPageCanNameAStagesNumber() throws IOException {
        Path root = bookWith("");
        Path index = Path.of("docs", "index.adoc");
        Files.writeString(root.resolve(index), "= The course\n\n{1-answer-servers} {answer-servers} {9z-bound}\n");
        assertEquals(Map.of("1-answer-servers", "1.23"), Numbers.of(root, index));
    }
}
