package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GalleryCommandTest {
    private static final String LAST_LINE = "1 wrong node, 1 anomaly, 1 of 1 caught; 1 of 1 look-alikes clean";

    @Test
    void keepsItsLastLineWithWhatGaveIt(@TempDir Path folder) throws IOException {
        var text = folder.resolve("gallery.txt");
        var ran = Check.run("gallery", "1-short-buffer", "--seeds", "2", "--text", text.toString());
        ran.passes();
        assertTrue(ran.out().endsWith("\n" + LAST_LINE + "\n"), ran::out);
        var kept = Files.readAllLines(text);
        assertTrue(kept.getFirst().matches("\\$ ./jbang gallery 1-short-buffer --seeds 2"), kept::toString);
        assertEquals(LAST_LINE, kept.getLast());
    }
}
