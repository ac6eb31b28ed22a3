///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Right: a key has one owner, on which all agree, and all its messages stand there. */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    record Fetch(String key, int offset) implements Request<FetchOk> {}

    record FetchOk(List<Entry> entries) {}

    record Commit(String key, long offset) implements Request<CommitOk> {}

    record CommitOk() {}

    record Committed(String key) implements Request<CommittedOk> {}

    record CommittedOk(Optional<Long> offset) {}

    LogNode() {
        on(Send.class, m -> rpc(ownerOf(m.key()), new Append(m.key(), m.msg())));
        on(Append.class, m -> append(m.key(), m.msg()));
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets()
                    .forEach((key, offset) -> msgs.put(
                            key, rpc(ownerOf(key), new Fetch(key, offset)).entries()));
            msgs.values().removeIf(List::isEmpty);
            return new PollOk(msgs);
        });
        on(Fetch.class, m -> new FetchOk(from(m.key(), m.offset())));
        on(CommitOffsets.class, m -> {
            m.offsets().forEach((key, offset) -> rpc(ownerOf(key), new Commit(key, offset)));
            return new CommitOffsetsOk();
        });
        on(Commit.class, m -> {
            committed.merge(m.key(), m.offset(), Math::max);
            return new CommitOk();
        });
        on(ListCommittedOffsets.class, m -> {
            var offsets = new TreeMap<String, Long>();
            for (var key : m.keys())
                rpc(ownerOf(key), new Committed(key)).offset().ifPresent(at -> offsets.put(key, at));
            return new ListCommittedOffsetsOk(offsets);
        });
        on(Committed.class, m -> new CommittedOk(Optional.ofNullable(committed.get(m.key()))));
    }
}
