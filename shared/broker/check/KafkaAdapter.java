package broker.check;

import bench.checker.kafka.KafkaAction.Entry;
import bench.run.ExternalRun.BlockingCalls;
import broker.check.Api.StoredRecord;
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

/** Translates the four requests of stage 5 into calls of a {@link LogClient}. Each key is a topic. */
final class KafkaAdapter extends Node {
    private record Send(String key, long msg) implements Request<SendOk> {}

    private record SendOk(long offset) {}

    private record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    private record PollOk(Map<String, List<Entry>> msgs) {}

    private record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    private record CommitOffsetsOk() {}

    private record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    private record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private final LogClient client;
    private final BlockingCalls calls;
    private final Replies replies;

    KafkaAdapter(String id, LogClient client, BlockingCalls calls, Replies replies) {
        this.client = client;
        this.calls = calls;
        this.replies = replies;
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::listCommitted);
        initialise(id, List.of(id));
    }

    private SendOk append(Send send) {
        long offset = start(() -> client.append(send.key(), Long.toString(send.msg())))
                .get();
        replies.acknowledged(send.key());
        return new SendOk(offset);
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
        return client.read(topic, offset).stream().map(KafkaAdapter::entry).toList();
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
        try {
            return start(() -> {
                        client.commit(commit.offsets());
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
        return new ListCommittedOffsetsOk(
                start(() -> client.committed(list.keys())).get());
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
