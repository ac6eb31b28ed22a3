package testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import bench.support.MarkedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A generated part of a page that a test writes, because it comes from classes that the site builder does not have. */
public record PagePart(Path page, String source) {
    /** @param remedy tells the reader of a failure how to rewrite the part */
    public void assertOrRewrite(String expected, boolean rewrites, String remedy) throws IOException {
        synchronized (PagePart.class) { // Parallel tests write to the same page.
            MarkedText text = read(remedy);
            MarkedText.Part part = text.part(source)
                    .orElseGet(
                            () -> fail(page + " needs the lines \"// test:begin " + source + "\" and \"// test:end\""));
            if (rewrites) {
                Files.writeString(page, text.filled(other -> other.equals(part) ? expected : other.content()));
            } else {
                assertEquals(expected, part.content(), page + ":" + part.beginLine() + ": " + remedy);
            }
        }
    }

    private MarkedText read(String remedy) throws IOException {
        try {
            return new MarkedText(Files.readString(page), "test", UTF_8);
        } catch (MarkedText.Damage damage) {
            return fail(page + ":" + damage.line() + ": " + damage.getMessage() + " Then " + remedy);
        }
    }
}
