package broker.kafka;

import java.net.ProtocolException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The share of {@link Limits#MAX_BYTES_IN_FLIGHT} that one request holds until its reply has been sent. */
final class Reservation implements AutoCloseable {
    /** Heartbeats and commits must get through while large requests wait. */
    private static final int EXEMPT_BYTES = 32 << 10;

    private static final int WAIT_SECONDS = 5;

    private final Semaphore freeBytes;
    private int held;

    Reservation(Semaphore freeBytes) {
        this.freeBytes = freeBytes;
    }

    void add(int bytes) throws ProtocolException, InterruptedException {
        if (bytes <= EXEMPT_BYTES) {
            return;
        }
        boolean isGranted = freeBytes.tryAcquire(bytes, WAIT_SECONDS, TimeUnit.SECONDS);
        if (!isGranted) {
            throw new ProtocolException("Too many large requests and replies are in flight.");
        }
        held += bytes;
    }

    /** Gives back what exceeds the reply's real size. */
    void shrinkTo(int bytes) {
        int kept = bytes <= EXEMPT_BYTES ? 0 : Math.min(bytes, held);
        freeBytes.release(held - kept);
        held = kept;
    }

    boolean isEmpty() {
        return held == 0;
    }

    @Override
    public void close() {
        freeBytes.release(held);
    }
}
