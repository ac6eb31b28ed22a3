package tools.format;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What .editorconfig asks of text files. */
class TextTest {
    /** Learners keep theirs as they like. */
    static final Set<String> OURS = Set.of(".ci", "challenges", "docs", "shared", "tests");

    private static final int LONGEST_JAVA_LINE = 130;

    @Test
    void everyTextFileFollowsTheRules() throws IOException {
        List<Path> files = textFiles();
        assertTrue(
                files.containsAll(List.of(Path.of("jbang"), Path.of(".editorconfig"), Path.of("challenges/1.java"))));
        assertAll(files.stream().map(file -> () -> check(file)));
    }

    private static List<Path> textFiles() throws IOException {
        try (var files = Files.walk(Path.of(""))) {
            return files.filter(file -> file.getNameCount() == 1
                            || OURS.contains(file.getName(0).toString()))
                    .filter(file ->
                            Files.isRegularFile(file) && !file.toString().matches(".*\\.(png|gz|zip|class|jar)"))
                    .toList();
        }
    }

    private static void check(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        assertFalse(text.contains("\ufffd"), file + " is not in UTF-8");
        assertFalse(text.contains("\t"), file + " has a tab");
        assertTrue(
                text.isEmpty() || text.endsWith("\n") && !text.endsWith("\n\n"), file + " must end with one newline");
        assertFalse(text.lines().anyMatch(line -> line.endsWith(" ")), file + " has a blank at the end of a line");
        boolean hasWrongEnding =
                file.toString().endsWith(".cmd") ? text.replace("\r\n", "").contains("\n") : text.contains("\r\n");
        assertFalse(hasWrongEnding, file + " has another system's line endings");
        if (file.toString().endsWith(".java")) {
            assertFalse(
                    text.lines().anyMatch(line -> line.length() > LONGEST_JAVA_LINE), file + " has too long a line");
        }
    }
}
