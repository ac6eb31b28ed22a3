package broker.core;

import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.ReadResult;
import broker.raft.CheckpointedStateMachine;
import broker.raft.Deadline;
import broker.storage.AppendEntry;
import broker.storage.AppendEntry.Append;
import broker.storage.PartitionLog;
import broker.storage.ProducerTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One replica of a partition. Raft delivers the same entries in the same order to every replica, so each assigns the
 * same offsets, recognizes the same retries, and seals and deletes the same segments.
 */
final class PartitionStateMachine extends CheckpointedStateMachine<PartitionStateMachine.State> {
    private static final long MAX_SEGMENT_BYTES = 8 << 20;
    private static final int MIN_SEGMENTS_PER_RETENTION = 4;

    /** Ratis keeps an index entry in memory for each entry that is not purged, however small the entry is. */
    private static final int MAX_ENTRIES_PER_SEGMENT = 10_000;

    record State(List<PartitionLog.Segment> segments, List<ProducerTable.Producer> producers) {
        static final State EMPTY = new State(List.of(), List.of());
    }

    private volatile PartitionLog log;
    private ProducerTable producers;
    private int entriesSinceCheckpoint;

    PartitionStateMachine(Listener listener) {
        super(State.class, listener);
    }

    @Override
    protected void restore(Path directory, Optional<State> checkpointed) throws IOException {
        State state = checkpointed.orElse(State.EMPTY);
        if (log != null) {
            log.close();
        }
        log = new PartitionLog(directory, state.segments());
        producers = new ProducerTable(state.producers());
        entriesSinceCheckpoint = 0;
    }

    /** Replies with one offset per append. */
    @Override
    protected byte[] apply(ByteBuffer bytes) throws IOException {
        AppendEntry entry = AppendEntry.decode(bytes);
        ByteBuffer offsets = ByteBuffer.allocate(Long.BYTES * entry.appends().size());
        for (Append append : entry.appends()) {
            offsets.putLong(appendOnce(append));
        }
        entriesSinceCheckpoint++;
        long segmentBytes = Math.min(MAX_SEGMENT_BYTES, entry.retentionBytes() / MIN_SEGMENTS_PER_RETENTION);
        if (log.activeBytes() >= segmentBytes || entriesSinceCheckpoint >= MAX_ENTRIES_PER_SEGMENT) {
            log.seal(entry.retentionBytes(), segments -> writeCheckpoint(new State(segments, producers.producers())));
            entriesSinceCheckpoint = 0;
        }
        return offsets.array();
    }

    // tag::apply[]
    /** Returns the offset of the first record. A retry gets its original offset. */
    private long appendOnce(Append append) throws IOException {
        if (append.sequence().isEmpty()) {
            return log.append(append.batch());
        }
        var sequence = append.sequence().get();
        OptionalLong earlier = producers.lookUp(sequence, append.batch());
        if (earlier.isPresent()) {
            return earlier.getAsLong();
        }
        long offset = log.append(append.batch());
        producers.remember(sequence, append.batch(), offset);
        return offset;
    }
    // end::apply[]

    @Override
    protected List<Path> filesOf(State state) {
        return state.segments().stream().map(log::pathOf).toList();
    }

    @Override
    protected void verifyFileOf(State state, Path file) throws IOException {
        for (PartitionLog.Segment segment : state.segments()) {
            if (log.pathOf(segment).equals(file)) {
                PartitionLog.readSealed(file.getParent(), segment, (_, _, _) -> {});
            }
        }
    }

    /** Waits for a record at {@code offset}, and reads. Returns nothing if this replica no longer leads by then. */
    synchronized Optional<ReadResult> read(long offset, int maxRecords, Deadline wait) throws BrokerException {
        wait.waitOn(this, () -> log.endOffset() > offset || !group().isLeader());
        if (!group().isLeader()) {
            return Optional.empty();
        }
        try {
            return Optional.of(log.read(offset, maxRecords));
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                listener().failed(e);
            }
            throw new BrokerException(BrokerException.Kind.UNAVAILABLE, "The leader cannot read from its disk.");
        }
    }

    BrokerStatus.Replica status() {
        return log.status();
    }

    @Override
    public synchronized void close() throws IOException {
        super.close();
        if (log != null) {
            log.close();
        }
    }
}
