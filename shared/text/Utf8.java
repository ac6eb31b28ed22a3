package text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a user's text as UTF-8, without its byte order mark. Line endings stay as they are. JSON does not come through
 * here, because Jackson decodes bytes itself.
 */
public final class Utf8 {
    /** What to say about text in another encoding, after the name of its file and a colon. */
    public static final String OTHER_ENCODING = "this is not UTF-8 text. Save it with the encoding UTF-8.";

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** A file is in another encoding. The message is complete: it names the file, and says what to do. */
    public static final class OtherEncodingException extends IOException {
        private static final long serialVersionUID = 1;

        private OtherEncodingException(Path file) {
            super(file + ": " + OTHER_ENCODING);
        }
    }

    private Utf8() {}

    /** Decodes what came before a line feed. A program on Windows writes a carriage return there, which is dropped. */
    public static String line(byte[] bytes) {
        boolean hasReturn = bytes.length > 0 && bytes[bytes.length - 1] == '\r';
        return new String(bytes, 0, hasReturn ? bytes.length - 1 : bytes.length, UTF_8);
    }

    /** @throws OtherEncodingException if the file is not UTF-8 */
    public static String read(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return reader(bytes).readAllAsString();
        } catch (CharacterCodingException _) {
            throw new OtherEncodingException(file);
        }
    }

    /** Decodes a stream of any length. This method or the reader throws {@link CharacterCodingException}. */
    public static BufferedReader reader(InputStream bytes) throws IOException {
        BufferedReader text = new BufferedReader(new InputStreamReader(bytes, UTF_8.newDecoder()));
        text.mark(2);
        int first = text.read();
        if (first == 0 || text.read() == 0) {
            throw new CharacterCodingException(); // UTF-16 without a mark can be valid UTF-8, with NULs in it.
        }
        text.reset();
        text.skip(first == BYTE_ORDER_MARK ? 1 : 0);
        return text;
    }

    /** Decodes text that is only searched or shown, and replaces each byte that is not UTF-8. */
    public static String lenient(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return text.indexOf(BYTE_ORDER_MARK) == 0 ? text.substring(1) : text;
    }
}
