package workshop.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Reads lines that a node can influence, in bounded memory. */
public final class ShortLines {
    private static final int BUFFER_BYTES = 8 << 10;

    private ShortLines() {}

    /** Reads to the end of the stream, and gives the receiver the first {@code maxBytes} of each line. */
    public static void read(InputStream in, int maxBytes, Consumer<String> receiver) throws IOException {
        var line = new ByteArrayOutputStream();
        var buffer = new byte[BUFFER_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            for (int i = 0; i < count; i++) {
                if (buffer[i] == '\n') {
                    receiver.accept(line.toString(UTF_8));
                    line.reset();
                } else if (line.size() < maxBytes) {
                    line.write(buffer[i]);
                }
            }
        }
        if (line.size() > 0) {
            receiver.accept(line.toString(UTF_8));
        }
    }
}
