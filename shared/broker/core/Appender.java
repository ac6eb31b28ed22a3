package broker.core;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.CoreLimits;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.metadata.Peer;
import broker.raft.Deadline;
import broker.raft.Group;
import broker.storage.AppendEntry;
import broker.storage.AppendEntry.Append;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.protocol.RaftClientReply;

/**
 * Batches the appends to one partition. A Raft entry costs a round trip and an fsync on each replica, whatever its
 * size. So one entry is in flight at a time, and the appends that arrive meanwhile share the next one. A lone append
 * does not wait, and batches grow with the load.
 */
final class Appender {
    /** The result is the first offset, or empty if the append was not proposed. It fails if that is unknown. */
    private record Waiting(Append append, CompletableFuture<OptionalLong> result) {}

    private final PartitionId partition;
    private final Cluster cluster;
    private final Queue<Waiting> queue = new ArrayDeque<>();
    private final Lock inFlight = new ReentrantLock(true);
    private boolean isDraining;

    Appender(PartitionId partition, Cluster cluster) {
        this.partition = partition;
        this.cluster = cluster;
    }

    /** Returns the state machine's reply, or nothing if the append certainly did not happen. */
    OptionalLong append(Append append, Deadline deadline) throws BrokerException {
        var waiting = new Waiting(append, new CompletableFuture<>());
        enqueue(waiting);
        try {
            return deadline.get(waiting.result());
        } catch (ExecutionException | TimeoutException e) {
            if (withdraw(waiting)) {
                return OptionalLong.empty();
            }
            throw new BrokerException(
                    Kind.OUTCOME_UNKNOWN,
                    "A majority of the replicas of " + partition + " did not confirm the append. It may still happen."
                            + " A retry is safe only with the same producer id and sequence number.");
        }
    }

    private synchronized void enqueue(Waiting waiting) {
        queue.add(waiting);
        if (!isDraining) {
            isDraining = true;
            Thread.startVirtualThread(this::drain);
        }
    }

    private synchronized boolean withdraw(Waiting waiting) {
        return queue.removeIf(queued -> queued == waiting);
    }

    private void drain() {
        for (List<Waiting> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            inFlight.lock();
            try {
                replicate(batch);
            } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
                // Even "not the leader" is no proof of failure: the next leader may commit the entry.
                batch.forEach(waiting -> waiting.result().completeExceptionally(e));
            } finally {
                inFlight.unlock();
            }
        }
    }

    // tag::batch[]
    /** Takes all the waiting appends that fit into one Raft entry. */
    private synchronized List<Waiting> nextBatch() {
        var batch = new ArrayList<Waiting>();
        int bytes = 0;
        while (!queue.isEmpty()) {
            bytes += queue.peek().append().encodedSize();
            if (bytes > CoreLimits.MAX_APPEND_BYTES && !batch.isEmpty()) {
                break;
            }
            batch.add(queue.remove());
        }
        isDraining = !batch.isEmpty();
        return batch;
    }
    // end::batch[]

    private void replicate(List<Waiting> batch) throws IOException, ExecutionException, TimeoutException {
        Optional<Group> group = cluster.group(partition).filter(Group::isLeader);
        Optional<TopicSettings> topic = cluster.metadata().topic(partition.topic());
        if (group.isEmpty() || topic.isEmpty()) {
            batch.forEach(waiting -> waiting.result().complete(OptionalLong.empty()));
            return;
        }
        var entry = new AppendEntry(
                topic.get().retentionBytes(),
                System.currentTimeMillis(),
                AppendEntry.NO_TRIM,
                batch.stream().map(Waiting::append).toList());
        ByteBuffer offsets = commit(group.get(), entry);
        batch.forEach(waiting -> waiting.result().complete(OptionalLong.of(offsets.getLong())));
    }

    /** Makes every replica seal its active segment, and delete the records before {@code offset}. */
    void trim(Group group, long offset) throws BrokerException {
        long retentionBytes =
                Topics.settingsIn(cluster.metadata(), partition.topic()).retentionBytes();
        try {
            commit(group, new AppendEntry(retentionBytes, System.currentTimeMillis(), offset, List.of()));
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw new BrokerException(
                    Kind.OUTCOME_UNKNOWN,
                    "A majority of the replicas of " + partition + " did not confirm the deletion. A retry is safe.");
        }
    }

    private static ByteBuffer commit(Group group, AppendEntry entry)
            throws IOException, ExecutionException, TimeoutException {
        RaftClientReply reply = Deadline.after(Cluster.REQUEST_TIMEOUT).get(group.propose(entry.encode()));
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
        return reply.getMessage().getContent().asReadOnlyByteBuffer();
    }

    /**
     * Gives the leadership to the first other candidate that is online and up to date, and returns whether that worked.
     * It happens between two entries, so that no append is left with an unknown outcome.
     */
    boolean handOver(Group group, List<Peer> candidates) {
        Set<String> offline = cluster.metadata().offline();
        Optional<Peer> successor = candidates.stream()
                .filter(peer -> !offline.contains(peer.nodeId()) && group.isCaughtUp(peer))
                .findFirst();
        if (successor.isEmpty()) {
            return false;
        }
        inFlight.lock();
        try {
            return group.transferLeadership(successor.get());
        } finally {
            inFlight.unlock();
        }
    }
}
