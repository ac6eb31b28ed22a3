package broker.kafka;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/** Feeds a request to Kafka's parser, and stops it after {@link Limits#MAX_FIELDS} fields. */
final class BoundedReader extends ByteBufferAccessor {
    private int fields;

    BoundedReader(ByteBuffer frame) {
        super(frame);
    }

    @Override
    public short readShort() {
        countField();
        return super.readShort();
    }

    @Override
    public int readInt() {
        countField();
        return super.readInt();
    }

    @Override
    public int readUnsignedVarint() {
        countField();
        return super.readUnsignedVarint();
    }

    private void countField() {
        fields++;
        if (fields > Limits.MAX_FIELDS) {
            throw new InvalidRequestException("it has more than " + Limits.MAX_FIELDS + " fields");
        }
    }
}
