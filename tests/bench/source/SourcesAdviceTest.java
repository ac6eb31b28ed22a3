package bench.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The judge suggests only {@code //SOURCES} lines that JBang can read, wherever the clone is. */
class SourcesAdviceTest {
    private static String advice(String file, String clone) {
        return StockJBang.missingSources(Path.of(file), Path.of(clone, "shared", "node"));
    }

    @Test
    void outsideTheCloneThePathIsAbsolute() {
        assertEquals(
                "/mine/1.java needs the line //SOURCES /course/shared/node/*.java", advice("/mine/1.java", "/course"));
    }

    @Test
    void insideTheCloneItsNameDoesNotMatter() {
        assertEquals(
                "/my course/mine/1.java needs the line //SOURCES ../shared/node/*.java",
                advice("/my course/mine/1.java", "/my course"));
    }

    @Test
    void aPathWithASpaceNeedsALink() {
        String advice = advice("/mine/1.java", "/my course");
        assertTrue(
                advice.contains("//SOURCES shared/node/*.java, and beside it a link to \"/my course/shared\""), advice);
    }
}
