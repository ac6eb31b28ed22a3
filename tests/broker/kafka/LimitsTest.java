package broker.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import broker.api.BrokerCore;
import broker.api.FetchResult;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on a Kafka client's bytes and time, each at the limit and just past it, without a broker. */
class LimitsTest {
    private static final int MIB = 1 << 20;
    private static final Compression GZIP = Compression.gzip().level(1).build();

    private final AtomicLong nanos = new AtomicLong();

    /** A client that sends some bytes and then neither sends nor receives. */
    private static final class StalledSocket extends Socket {
        private final byte[] sent;
        private Runnable whileStalled;

        StalledSocket(byte[] sent) {
            this.sent = sent;
        }

        @Override
        public InetAddress getInetAddress() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public InputStream getInputStream() {
            return new FilterInputStream(new ByteArrayInputStream(sent)) {
                @Override
                public int read(byte[] buffer, int start, int length) throws IOException {
                    if (available() == 0) {
                        throw stall();
                    }
                    return super.read(buffer, start, length);
                }
            };
        }

        @Override
        public OutputStream getOutputStream() {
            return new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    throw stall();
                }
            };
        }

        private IOException stall() {
            whileStalled.run();
            return new IOException("gone");
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "idle, '', 600",
        "sending a request of 100 MiB, 06400000, 30",
        "receiving the reply to ApiVersions, 0000000a00120000000000010000, 30"
    })
    void aStalledClientIsDisconnectedWhenItsTimeIsUp(String state, String sentHex, long seconds) {
        var socket = new StalledSocket(HexFormat.of().parseHex(sentHex));
        Connection connection = connectionTo(socket);
        var closed = new ArrayList<Boolean>();
        socket.whileStalled = () -> {
            for (long step : List.of(TimeUnit.SECONDS.toNanos(seconds), 1L)) {
                nanos.addAndGet(step);
                connection.closeIfOverdue();
                closed.add(socket.isClosed());
            }
        };
        connection.serve();

        assertEquals(List.of(false, true), closed, state);
    }

    @Test
    void aStalledTransferEndsSoonerIfOthersWaitForItsMemory() {
        var free = new Semaphore(MIB);
        var socket = new StalledSocket(HexFormat.of().parseHex("00100000"));
        var connection = new Connection(socket, null, free, nanos::get);
        var closed = new ArrayList<Boolean>();
        socket.whileStalled = () -> {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));
            connection.closeIfOverdue();
            closed.add(socket.isClosed());
            Thread.startVirtualThread(free::acquireUninterruptibly);
            while (!free.hasQueuedThreads()) {
                Thread.onSpinWait();
            }
            connection.closeIfOverdue();
            closed.add(socket.isClosed());
        };
        connection.serve();

        assertEquals(List.of(false, true), closed);
    }

    @Test
    void aReplyHoldsOnlyItsOwnSize() throws Exception {
        var free = new Semaphore(4 * MIB);
        var memory = new Reservation(free);
        memory.add(4 * MIB);
        memory.shrinkTo(MIB);
        assertEquals(3 * MIB, free.availablePermits());
    }

    @Test
    void aRequestAbove100MiBIsNotRead() {
        var socket = new StalledSocket(HexFormat.of().parseHex("06400001"));
        socket.whileStalled = () -> fail("the broker waits for the request");
        connectionTo(socket).serve();

        assertTrue(socket.isClosed());
    }

    private Connection connectionTo(Socket socket) {
        var withoutBroker = new Dispatcher(null, null, null, null);
        return new Connection(socket, withoutBroker, new Semaphore(Limits.MAX_BYTES_IN_FLIGHT), nanos::get);
    }

    @Test
    void aRequestHasAtMost16384Fields() {
        var reader = new BoundedReader(ByteBuffer.allocate(MIB));
        for (int i = 0; i < 16_384; i++) {
            reader.readShort();
        }
        assertThrows(InvalidRequestException.class, reader::readShort);
    }

    @Test
    void largeRequestsShare128MiBAndWaitFiveSecondsForIt() throws Exception {
        var free = new Semaphore(Limits.MAX_BYTES_IN_FLIGHT) {
            @Override
            public boolean tryAcquire(int permits, long timeout, TimeUnit unit) {
                assertEquals(5000, unit.toMillis(timeout));
                return tryAcquire(permits);
            }
        };
        try (var all = new Reservation(free)) {
            all.add(128 * MIB);
            new Reservation(free).add(32 << 10);
            assertThrows(ProtocolException.class, () -> new Reservation(free).add((32 << 10) + 1));
        }
        assertEquals(128 * MIB, free.availablePermits());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFetchWaitsAtMost30SecondsForAtMostOneMiB(int excess) throws Exception {
        var granted = new ArrayList<String>();
        InvocationHandler recorder = (_, method, arguments) -> {
            granted.add(method.getName() + " " + arguments[arguments.length - 1]);
            return new FetchResult(ByteBuffer.allocate(0), 0, 0);
        };
        var core = (BrokerCore)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {BrokerCore.class}, recorder);
        var topic = new FetchTopic().setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(MIB + excess)));
        var request = new FetchRequestData()
                .setMinBytes(1)
                .setMaxWaitMs(30_000 + excess)
                .setTopics(List.of(topic));
        var free = new Semaphore(4 * MIB);
        new FetchHandler(core).fetch(request, new Reservation(free));

        assertEquals(List.of("awaitRecords PT30S", "fetch " + MIB), granted);
        assertEquals(0, free.availablePermits());
    }

    /** A batch's header has 61 bytes. A large record has 3 for its length, and 8 or 9 more besides its value. */
    @Test
    void batchesAndRecordsAreLimited() {
        assertLimit(
                Errors.MESSAGE_TOO_LARGE,
                excess -> MemoryRecords.withRecords(Compression.NONE, record(1_048_588 - 61 - 11 + excess)));
        assertLimit(Errors.INVALID_RECORD, excess -> MemoryRecords.withRecords(GZIP, record(1_048_588 - 9 + excess)));
        assertLimit(Errors.MESSAGE_TOO_LARGE, excess -> {
            var records = new SimpleRecord[16];
            Arrays.fill(records, record(MIB - 11));
            records[0] = record(MIB - 11 + excess);
            return MemoryRecords.withRecords(GZIP, records);
        });
        assertLimit(Errors.INVALID_RECORD, excess -> {
            var headers = new RecordHeader[1000 + excess];
            Arrays.fill(headers, new RecordHeader("h", new byte[0]));
            return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, null, new byte[0], headers));
        });
    }

    private static SimpleRecord record(int valueBytes) {
        return new SimpleRecord(new byte[valueBytes]);
    }

    private static void assertLimit(Errors refusal, IntFunction<MemoryRecords> batchWithExcess) {
        var validator = new BatchValidator();
        validator.validate(batchWithExcess.apply(0), (short) 8);
        var thrown = assertThrows(ApiException.class, () -> validator.validate(batchWithExcess.apply(1), (short) 8));
        assertEquals(refusal, Errors.forException(thrown));
    }
}
