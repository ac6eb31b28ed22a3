package bench.edn;

import bench.history.BadHistory;
import bench.history.History;
import bench.history.Position;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import text.Utf8;

/**
 * Reads a history in EDN or JSON, either as one array or as a sequence of events. The content decides the format, so
 * the name of the file does not matter. It may be compressed with gzip.
 */
public final class HistoryReader {
    private static final int BUFFER_SIZE = 1 << 16;
    private static final int GZIP_MAGIC = 0x1f8b;

    /** More than the search for the first key can read, together with the buffers of its reader. */
    private static final int MAX_LOOKAHEAD = 4 * BUFFER_SIZE;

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
            var bytes = decompressed(file);
            if (isJson(bytes)) {
                JsonEvents.read(bytes, builder::add);
            } else {
                readEdn(Utf8.reader(bytes), builder::add);
            }
        } catch (EOFException e) {
            throw new BadHistory("the compressed file is truncated" + builder.progress() + "; copy it again");
        } catch (ZipException e) {
            throw new BadHistory("the compressed file is damaged" + builder.progress() + ": " + e.getMessage());
        } catch (CharacterCodingException e) {
            throw new BadHistory(Utf8.OTHER_ENCODING);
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

    private static BufferedInputStream decompressed(InputStream file) throws IOException {
        var bytes = new BufferedInputStream(file, BUFFER_SIZE);
        return firstTwoBytes(bytes) == GZIP_MAGIC ? new BufferedInputStream(new GZIPInputStream(bytes)) : bytes;
    }

    private static int firstTwoBytes(BufferedInputStream bytes) throws IOException {
        bytes.mark(2);
        int first = bytes.read();
        int second = bytes.read();
        bytes.reset();
        return first << Byte.SIZE | second;
    }

    /** The first key of the first event is a string in JSON, and a keyword in EDN. */
    private static boolean isJson(BufferedInputStream bytes) throws IOException {
        bytes.mark(MAX_LOOKAHEAD);
        Reader text = Utf8.reader(bytes);
        int next = text.read();
        for (int count = 1; count < BUFFER_SIZE && isBeforeFirstKey(next); count++) {
            next = text.read();
        }
        bytes.reset();
        return next == '"';
    }

    private static boolean isBeforeFirstKey(int character) {
        return character == '[' || character == '{' || Character.isWhitespace(character);
    }
}
