package bench.edn;

import bench.history.BadHistory;
import bench.history.History;
import bench.history.Position;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Reads a history in EDN or JSON, either as one array or as a sequence of events. The content decides the format, so
 * the name of the file does not matter. It may be compressed with gzip.
 */
public final class HistoryReader {
    private static final int BUFFER_SIZE = 1 << 16;
    private static final int GZIP_MAGIC = 0x1f8b;
    private static final int UTF_16_BIG_ENDIAN_BOM = 0xfeff;
    private static final int UTF_16_LITTLE_ENDIAN_BOM = 0xfffe;
    private static final char BOM = '\uFEFF';

    /**
     * A history from a file.
     *
     * @param assumptions what the reader assumed because the file left it out, as sentences for the user
     */
    public record Recording<A>(History<A> history, List<String> assumptions) {}

    private HistoryReader() {}

    /** @throws BadHistory if the content is not a history of this workload; the message names the line */
    public static <A> Recording<A> read(InputStream file, Notation<A> notation) throws IOException {
        var builder = new HistoryBuilder<>(notation);
        try {
            var text = text(file);
            if (isJson(text)) {
                JsonEvents.read(text, builder::add);
            } else {
                readEdn(text, builder::add);
            }
        } catch (EOFException e) {
            throw new BadHistory("the compressed file is truncated" + builder.progress() + "; copy it again");
        } catch (ZipException e) {
            throw new BadHistory("the compressed file is damaged" + builder.progress() + ": " + e.getMessage());
        } catch (CharacterCodingException e) {
            throw new BadHistory("the content" + builder.progress() + " is not UTF-8 text");
        }
        return builder.finish();
    }

    private static void readEdn(Reader text, BiConsumer<Object, Position> events) throws IOException {
        var edn = new EdnReader(text);
        while (edn.hasNext()) {
            var position = new Position(edn.line(), edn.column());
            events.accept(edn.next(), position);
        }
    }

    /** Returns the decompressed and decoded content, without its byte order mark. */
    private static BufferedReader text(InputStream file) throws IOException {
        var bytes = new BufferedInputStream(file, BUFFER_SIZE);
        if (firstTwoBytes(bytes) == GZIP_MAGIC) {
            bytes = new BufferedInputStream(new GZIPInputStream(bytes));
        }
        var text =
                new BufferedReader(new InputStreamReader(bytes, charset(bytes).newDecoder()));
        text.mark(1);
        if (text.read() != BOM) {
            text.reset();
        }
        return text;
    }

    /** Windows PowerShell redirects output as UTF-16. */
    private static Charset charset(BufferedInputStream bytes) throws IOException {
        return switch (firstTwoBytes(bytes)) {
            case UTF_16_BIG_ENDIAN_BOM, UTF_16_LITTLE_ENDIAN_BOM -> StandardCharsets.UTF_16;
            default -> StandardCharsets.UTF_8;
        };
    }

    private static int firstTwoBytes(BufferedInputStream bytes) throws IOException {
        bytes.mark(2);
        int first = bytes.read();
        int second = bytes.read();
        bytes.reset();
        return first << Byte.SIZE | second;
    }

    /** The first key of the first event is a string in JSON, and a keyword in EDN. */
    private static boolean isJson(BufferedReader text) throws IOException {
        text.mark(BUFFER_SIZE);
        int next = text.read();
        for (int count = 1; count < BUFFER_SIZE && isBeforeFirstKey(next); count++) {
            next = text.read();
        }
        text.reset();
        return next == '"';
    }

    private static boolean isBeforeFirstKey(int character) {
        return character == '[' || character == '{' || Character.isWhitespace(character);
    }
}
