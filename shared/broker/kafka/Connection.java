package broker.kafka;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. Each request and each reply is a <i>frame</i>: a length of four bytes, and then that many
 * bytes. A client may send several requests ahead, but we serve one at a time, as Kafka does, which keeps their order.
 */
final class Connection {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** The JDK may keep a native buffer as large as the largest read. */
    private static final int READ_BYTES = 128 << 10;

    private final Socket socket;
    private final Dispatcher dispatcher;
    private final Semaphore freeBytes;
    private final LongSupplier nanoClock;
    private final Pipeline pipeline = new Pipeline();

    /** When the client's time is up. Empty while it is the broker's turn. */
    private volatile OptionalLong deadlineNanos = OptionalLong.empty();

    /** An earlier deadline, which applies while others wait for memory. Empty unless a transfer holds memory. */
    private volatile OptionalLong contendedDeadlineNanos = OptionalLong.empty();

    Connection(Socket socket, Dispatcher dispatcher, Semaphore freeBytes, LongSupplier nanoClock) {
        this.socket = socket;
        this.dispatcher = dispatcher;
        this.freeBytes = freeBytes;
        this.nanoClock = nanoClock;
    }

    /** Returns when the connection has ended. */
    void serve() {
        try {
            socket.setTcpNoDelay(true);
            var input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            var output = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            while (!socket.isClosed()) {
                try (var memory = new Reservation(freeBytes)) {
                    Optional<ByteBuffer> reply =
                            dispatcher.serve(receive(input, memory), memory, pipeline, socket.getInetAddress());
                    if (reply.isPresent()) {
                        send(reply.get(), output, memory);
                    }
                }
            }
        } catch (ProtocolException e) {
            refuse(e.getMessage());
        } catch (IOException | InterruptedException e) {
            LOG.debug("The Kafka client at {} has gone: {}", socket.getRemoteSocketAddress(), e.toString());
        } catch (RuntimeException e) {
            LOG.error("A request of the Kafka client at {} failed.", socket.getRemoteSocketAddress(), e);
        }
    }

    private ByteBuffer receive(DataInputStream input, Reservation memory) throws IOException, InterruptedException {
        allow(Limits.IDLE_TIMEOUT);
        int length = input.readInt();
        if (length <= 0 || length > Limits.MAX_FRAME_BYTES) {
            throw new ProtocolException("It announced a frame of " + length + " bytes, and the limit is "
                    + Limits.MAX_FRAME_BYTES + ". This port serves neither HTTP nor TLS.");
        }
        allow(Limits.TRANSFER_TIMEOUT);
        memory.add(length);
        beginTransfer(memory);
        byte[] frame = new byte[length];
        for (int start = 0; start < length; start += READ_BYTES) {
            input.readFully(frame, start, Math.min(READ_BYTES, length - start));
        }
        deadlineNanos = OptionalLong.empty();
        contendedDeadlineNanos = OptionalLong.empty();
        return ByteBuffer.wrap(frame);
    }

    private void send(ByteBuffer reply, DataOutputStream output, Reservation memory) throws IOException {
        memory.shrinkTo(reply.remaining());
        allow(Limits.TRANSFER_TIMEOUT);
        beginTransfer(memory);
        output.writeInt(reply.remaining());
        Utils.writeTo(output, reply, reply.remaining());
        output.flush();
        contendedDeadlineNanos = OptionalLong.empty();
    }

    private void beginTransfer(Reservation memory) {
        if (!memory.isEmpty()) {
            contendedDeadlineNanos =
                    OptionalLong.of(nanoClock.getAsLong() + Limits.CONTENDED_TRANSFER_TIMEOUT.toNanos());
        }
    }

    private void allow(Duration time) {
        deadlineNanos = OptionalLong.of(nanoClock.getAsLong() + time.toNanos());
    }

    /** A socket's own timeout covers neither writes, nor a client that sends a byte now and then. */
    void closeIfOverdue() {
        if (hasPassed(deadlineNanos)) {
            close();
        } else if (hasPassed(contendedDeadlineNanos) && freeBytes.hasQueuedThreads()) {
            refuse("Its transfer has stalled, and other clients need the memory.");
        }
    }

    private boolean hasPassed(OptionalLong deadline) {
        return deadline.isPresent() && nanoClock.getAsLong() - deadline.getAsLong() > 0;
    }

    /** The protocol has no reply to a request that cannot be read, so only the log can give the reason. */
    private void refuse(String reason) {
        LOG.warn("Disconnected the Kafka client at {}. {}", socket.getRemoteSocketAddress(), reason);
        close();
    }

    void close() {
        Utils.closeQuietly(socket, "a Kafka connection");
    }
}
