package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.Batch;
import broker.api.ProducerSequence;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One entry in a partition's Raft log: all the appends that were waiting at the leader. It carries the topic's
 * retention, so that a replica can apply it without asking the metadata group.
 *
 * <pre>
 * entry  = retentionBytes:int64 -2:int32 append*     (format version 1 lacks the -2)
 * append = producerId:string sequence:int64 length:int32 batch
 * </pre>
 */
public record AppendEntry(long retentionBytes, List<Append> appends) {
    /** To a broker of version 1 this is an impossible length, so it stops instead of misreading the batches. */
    private static final int VERSION_2 = -2;

    /** The records that one request sends to one partition. */
    public record Append(Optional<ProducerSequence> sequence, Batch batch) {
        public int encodedSize() {
            ByteBuffer id = producerId();
            return Integer.BYTES + (id == null ? 0 : id.remaining()) + Long.BYTES + Integer.BYTES + batch.size();
        }

        private ByteBuffer producerId() {
            return sequence.map(given -> UTF_8.encode(given.producerId())).orElse(null);
        }
    }

    public byte[] encode() {
        int size = Long.BYTES
                + Integer.BYTES
                + appends.stream().mapToInt(Append::encodedSize).sum();
        ByteBuffer output = ByteBuffer.allocate(size).putLong(retentionBytes).putInt(VERSION_2);
        for (Append append : appends) {
            Encoding.putBytes(output, append.producerId());
            output.putLong(append.sequence().map(ProducerSequence::sequence).orElse(0L));
            Encoding.putBytes(output, append.batch().bytes());
        }
        return output.array();
    }

    public static AppendEntry decode(ByteBuffer input) {
        long retentionBytes = input.getLong();
        if (input.getInt(input.position()) == VERSION_2) {
            input.getInt();
        }
        var appends = new ArrayList<Append>();
        while (input.hasRemaining()) {
            Optional<String> producerId = Optional.ofNullable(Encoding.getBytes(input))
                    .map(id -> UTF_8.decode(id).toString());
            long sequence = input.getLong();
            Batch batch = Encoding.batchOf(Encoding.getBytes(input));
            appends.add(new Append(producerId.map(id -> new ProducerSequence(id, sequence)), batch));
        }
        return new AppendEntry(retentionBytes, appends);
    }
}
