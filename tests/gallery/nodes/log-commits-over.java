///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import kv.Kv;

/** Writes the offset that was committed last over a later one in a store, where it counts all commits too. */
final class LogNode extends MemoryLogNode {
    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);
    private long commits;

    LogNode() {
        on(Send.class, m -> append(m.key(), m.msg()));
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(logs.getOrDefault(key, List.of()), offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            kv.write("commits", ++commits);
            m.offsets().forEach((key, offset) -> kv.write("committed-" + key, offset)); // blamed
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            var offsets = new HashMap<String, Long>();
            for (var key : m.keys()) kv.read("committed-" + key).ifPresent(offset -> offsets.put(key, offset));
            return new ListCommittedOffsetsOk(offsets);
        });
    }

    private static List<Entry> page(List<Entry> log, int offset) {
        return log.stream().skip(offset).limit(10).toList();
    }
}
