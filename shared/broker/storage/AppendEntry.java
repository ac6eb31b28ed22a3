package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.Batch;
import broker.api.ProducerIds;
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
 * entry  = retentionBytes:int64 -3:int32 incarnation:int32 timeMillis:int64 trimOffset:int64 append*
 *        | retentionBytes:int64 -2:int32 append*     (format version 2)
 *        | retentionBytes:int64 append*              (format version 1)
 * append = producerId:string sequence:int64 length:int32 batch
 * </pre>
 *
 * @param incarnation the topic's, for {@link ProducerIds#predates}
 * @param timeMillis from the leader's {@link EntryClock}, by which producers expire
 * @param trimOffset unless it is {@link #NO_TRIM}, the replica seals its segment and deletes the records before it
 */
public record AppendEntry(
        long retentionBytes, int incarnation, long timeMillis, long trimOffset, List<Append> appends) {
    /** The time of an entry from before format version 3. */
    public static final long NO_TIME = 0;

    public static final long NO_TRIM = -1;

    // To an older broker these are impossible lengths, so it stops instead of misreading the entry.
    private static final int VERSION_2 = -2;
    private static final int VERSION_3 = -3;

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
        int size = 3 * Long.BYTES
                + 2 * Integer.BYTES
                + appends.stream().mapToInt(Append::encodedSize).sum();
        ByteBuffer output = ByteBuffer.allocate(size)
                .putLong(retentionBytes)
                .putInt(VERSION_3)
                .putInt(incarnation)
                .putLong(timeMillis)
                .putLong(trimOffset);
        for (Append append : appends) {
            Encoding.putBytes(output, append.producerId());
            output.putLong(append.sequence().map(ProducerSequence::sequence).orElse(0L));
            Encoding.putBytes(output, append.batch().bytes());
        }
        return output.array();
    }

    public static AppendEntry decode(ByteBuffer input) {
        long retentionBytes = input.getLong();
        int version = input.getInt(input.position());
        if (version == VERSION_2 || version == VERSION_3) {
            input.getInt();
        }
        int incarnation = version == VERSION_3 ? input.getInt() : 0;
        long timeMillis = version == VERSION_3 ? input.getLong() : NO_TIME;
        long trimOffset = version == VERSION_3 ? input.getLong() : NO_TRIM;
        var appends = new ArrayList<Append>();
        while (input.hasRemaining()) {
            Optional<String> producerId = Optional.ofNullable(Encoding.getBytes(input))
                    .map(id -> UTF_8.decode(id).toString());
            long sequence = input.getLong();
            Batch batch = Encoding.batchOf(Encoding.getBytes(input));
            appends.add(new Append(producerId.map(id -> new ProducerSequence(id, sequence)), batch));
        }
        return new AppendEntry(retentionBytes, incarnation, timeMillis, trimOffset, appends);
    }
}
