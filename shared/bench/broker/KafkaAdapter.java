package bench.broker;

import bench.broker.Api.Append;
import bench.broker.Api.CommittedOffset;
import bench.broker.Api.NewRecord;
import bench.broker.Api.StoredRecord;
import bench.checker.kafka.KafkaAction.Entry;
import bench.run.ExternalRun.BlockingCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import node.Json;
import node.Loop;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.core.JacksonException;

/**
 * Translates the four requests of stage 5 into HTTP requests to one broker. Each key is a topic with one partition. The
 * adapter never retries and remembers nothing, so the history shows exactly what the broker replied.
 */
final class KafkaAdapter extends Node {
    /** The workload's clients wait for 5 s. */
    private static final Duration TIMEOUT = Duration.ofMillis(4500);

    private static final String GROUP = "check";
    private static final int PARTITION = 0;
    private static final int NOT_FOUND = 404;

    private record Send(String key, long msg) implements Request<SendOk> {}

    private record SendOk(long offset) {}

    private record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    private record PollOk(Map<String, List<Entry>> msgs) {}

    private record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    private record CommitOffsetsOk() {}

    private record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    private record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private final BrokerClient broker;
    private final BlockingCalls calls;
    private final Replies replies;

    KafkaAdapter(BrokerProcess broker, BlockingCalls calls, Replies replies) {
        this.broker = broker.client().withTimeout(TIMEOUT);
        this.calls = calls;
        this.replies = replies;
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::listCommitted);
        initialise(broker.id(), List.of(broker.id()));
    }

    private SendOk append(Send send) {
        var append = new Append(List.of(NewRecord.to(PARTITION, Long.toString(send.msg()))), null, null);
        var position = start(() -> broker.append(send.key(), append).getFirst()).get();
        replies.acknowledged(send.key());
        return new SendOk(position.offset());
    }

    private PollOk poll(Poll poll) {
        var reads = new TreeMap<String, Loop.Await<List<Entry>>>();
        poll.offsets().forEach((key, offset) -> reads.put(key, start(() -> read(key, offset))));
        var messages = new TreeMap<String, List<Entry>>();
        reads.forEach((key, read) -> messages.put(key, read.get()));
        messages.values().removeIf(List::isEmpty);
        return new PollOk(messages);
    }

    private List<Entry> read(String topic, long offset) {
        try {
            return broker.read(topic, PARTITION, offset, Api.MAX_RECORDS).records().stream()
                    .map(KafkaAdapter::entry)
                    .toList();
        } catch (RequestException e) {
            if (e.status() == NOT_FOUND) {
                return List.of(); // nothing has been sent to this key yet
            }
            throw e;
        }
    }

    /** A damaged value stays a string, and the checker reports it as a message that no client sent. */
    private static Entry entry(StoredRecord stored) {
        try {
            return new Entry(stored.offset(), Json.MAPPER.readValue(stored.value(), Long.class));
        } catch (JacksonException e) {
            return new Entry(stored.offset(), stored.value());
        }
    }

    private CommitOffsetsOk commit(CommitOffsets commit) {
        var offsets = commit.offsets().entrySet().stream()
                .map(entry -> new CommittedOffset(entry.getKey(), PARTITION, entry.getValue()))
                .toList();
        try {
            return start(() -> {
                        broker.commit(GROUP, offsets);
                        return new CommitOffsetsOk();
                    })
                    .get();
        } catch (RpcError e) {
            // The commit is the second half of a poll, and the client has already moved past the polled messages. A
            // definite error would claim that none of this happened.
            throw e.isDefinite() ? new RpcError(RpcError.CRASH, e.getMessage()) : e;
        }
    }

    private ListCommittedOffsetsOk listCommitted(ListCommittedOffsets list) {
        var offsets = new TreeMap<String, Long>();
        for (var committed : start(() -> broker.committedOffsets(GROUP)).get()) {
            if (list.keys().contains(committed.topic())) {
                offsets.put(committed.topic(), committed.offset());
            }
        }
        return new ListCommittedOffsetsOk(offsets);
    }

    /** An error is definite only if the broker said so. The checker then fails the run if the write shows up. */
    private <T> Loop.Await<T> start(Supplier<T> request) {
        return calls.start(() -> {
            try {
                return request.get();
            } catch (RequestException e) {
                replies.failed(e);
                int code = e.mayHaveHappened() ? RpcError.CRASH : RpcError.TEMPORARILY_UNAVAILABLE;
                throw new RpcError(code, e.getMessage());
            }
        });
    }
}
