package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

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
 * entry  = retentionBytes:int64 append*
 * append = producerId:string sequence:int64 length:int32 batch
 * </pre>
 */
public record AppendEntry(long retentionBytes, List<Append> appends) {
    /** The records that one request sends to one partition. */
    public record Append(Optional<ProducerSequence> sequence, Batch batch) {
        public int encodedSize() {
            byte[] id = producerId();
            return Integer.BYTES + (id == null ? 0 : id.length) + Long.BYTES + Integer.BYTES + batch.size();
        }

        private byte[] producerId() {
            return sequence.map(given -> given.producerId().getBytes(UTF_8)).orElse(null);
        }
    }

    public byte[] encode() {
        int size = Long.BYTES + appends.stream().mapToInt(Append::encodedSize).sum();
        ByteBuffer output = ByteBuffer.allocate(size).putLong(retentionBytes);
        for (Append append : appends) {
            Batch.putString(output, append.producerId());
            output.putLong(append.sequence().map(ProducerSequence::sequence).orElse(0L));
            output.putInt(append.batch().size()).put(append.batch().bytes());
        }
        return output.array();
    }

    public static AppendEntry decode(ByteBuffer input) {
        long retentionBytes = input.getLong();
        var appends = new ArrayList<Append>();
        while (input.hasRemaining()) {
            Optional<String> producerId = Optional.ofNullable(Batch.getString(input));
            long sequence = input.getLong();
            int length = input.getInt();
            var batch = new Batch(input.slice(input.position(), length));
            input.position(input.position() + length);
            appends.add(new Append(producerId.map(id -> new ProducerSequence(id, sequence)), batch));
        }
        return new AppendEntry(retentionBytes, appends);
    }
}
