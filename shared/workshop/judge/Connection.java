package workshop.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import workshop.sandbox.ShortLines;

/**
 * One end of the socket that carries the {@link WorkerProtocol}, as one line of JSON per message. A pipe
 * would not do: a node can print to its JVM's stdout, and can open any pipe of the JVM again through {@code /proc}.
 */
final class Connection {
    private static final int MAX_MESSAGE_BYTES = 16 << 20;
    private static final JsonMapper MAPPER = new JsonMapper();

    /** An interrupted thread would close the socket by writing to it, so only this one writes. */
    private final Executor writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("judge-connection").factory());

    private final CompletableFuture<SocketChannel> socket;

    interface Opener {
        SocketChannel open() throws IOException;
    }

    /** Returns at once. Messages wait until the socket is open. */
    Connection(Opener opener) {
        socket = CompletableFuture.supplyAsync(() -> open(opener), writer);
    }

    private static SocketChannel open(Opener opener) {
        try {
            return opener.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Queues a message. It is lost if the other end has gone, which {@link #receive} notices. */
    CompletableFuture<Void> send(Record message) {
        byte[] line = (MAPPER.writeValueAsString(message) + "\n").getBytes(UTF_8);
        return CompletableFuture.runAsync(() -> write(line), writer);
    }

    private void write(byte[] line) {
        try {
            Channels.newOutputStream(socket.join()).write(line);
        } catch (IOException _) {
            // The other end has gone.
        }
    }

    /** Passes each message to the receiver, and returns once the connection has ended or could not be opened. */
    <T> void receive(Class<T> type, Consumer<T> receiver) {
        try (SocketChannel open = socket.join()) {
            ShortLines.read(
                    Channels.newInputStream(open),
                    MAX_MESSAGE_BYTES,
                    line -> receiver.accept(MAPPER.readValue(line, type)));
        } catch (IOException | JacksonException | CompletionException _) {
            // The other process was killed, perhaps in the middle of a line.
        }
    }
}
