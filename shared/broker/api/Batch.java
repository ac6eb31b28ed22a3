package broker.api;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The records of one append. The same bytes go into the Raft log, over the network and into a segment. */
public interface Batch {
    /** Receives a record and its position in the batch, and returns whether it wants the next one. */
    @FunctionalInterface
    interface RecordVisitor {
        boolean visit(int index, LogRecord record) throws IOException;
    }

    /** Returns the stored form, as a view with its own position. */
    ByteBuffer bytes();

    default int size() {
        return bytes().remaining();
    }

    int count();

    /** Returns the highest timestamp of the records, or -1 if they have none. */
    long maxTimestamp();

    /** Decodes one record at a time, because a compressed batch can hold far more than its size suggests. */
    void forEach(RecordVisitor visitor) throws IOException;

    KafkaBatch toKafka();
}
